/** The editor's actions that the rest of the page can start. Loading them also starts saving the open scene. */

export { openWhatIf } from '../what-ifs/detours.ts';
export {
  addToLecture,
  deleteLecture,
  editCopy,
  editFormerLecture,
  shareActiveLecture,
  startLecture,
  toOwnItem,
} from './lectures.ts';
export { openEntry } from './open-entry.ts';
export { checkBeforePresenting } from './presenting.ts';
export { addStopAtCursor, editSavedScene, openSceneEditor } from './scene-edits.ts';
