import * as fc from 'fast-check';
import { openOwnWork } from '#features/build-raft/state/session.ts';
import { tryOwnBug } from '#features/debugger/code/editing/edit-actions.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { typeIntoDraft } from '#features/debugger/code/editing/follow-program.ts';
import {
  addItem,
  addPlayedRun,
  addScript,
  addSlide,
  keepWhatIf,
  moveEntries,
  removeEntry,
  writeLectureTitle,
  writeSlide,
  writeWhatIf,
} from '#features/lecture/editor/item-edits.ts';
import { getEditedLecture } from '#features/lecture/editor/lecture-changes.ts';
import { deleteLecture, editCopy } from '#features/lecture/editor/lectures.ts';
import { openEntry } from '#features/lecture/editor/open-entry.ts';
import { getSceneState } from '#features/lecture/editor/open-scene.ts';
import { changeStop, openSceneEditor, writeSceneTitle } from '#features/lecture/editor/scene-edits.ts';
import { isEditorScreenShown } from '#features/lecture/editor-state.ts';
import { type LectureEntry, listOwnLectures, type SavedLecture, toLecture } from '#features/lecture/saved-lectures.ts';
import { openTaskByName } from '#features/practise/state/task-attempt.ts';
import { changeRule, closeEditor, openExercise, setSource } from '#features/rules/state/editor.ts';
import { getRuleEditor } from '#features/rules/state/editor-store.ts';
import { editScript, getExample, openText } from '#languages/script/page/editing.ts';
import { startNewCluster } from '#page/commands/improvise-commands.ts';
import { askWhyNot } from '#page/layout/panes.ts';
import { openSceneAside } from '#page/scene/interrupt-lecture.ts';
import { openLecture } from '#page/scene/playlist.ts';
import { startPresenting } from '#page/scene/presenting.ts';
import { NEW_CLUSTER, openTool } from '#page/scene/tools.ts';
import {
  findOwnNoteAtCursor,
  getChosenTitle,
  markDraftAsSent,
  writeNote,
  writeTitle,
} from '#page/sharing/share-draft.ts';
import { isShownToOthers } from '#page/store/current-run.ts';
import { getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { isEditorShown } from '#page/store/script/script.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import {
  chooseColumns,
  chooseTimestamps,
  editCommandDraft,
  showContents,
  showEveryEvent,
  unfoldTable,
} from '#page/store/view/view-actions.ts';
import { takeWayBack } from '#page/store/ways-back.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { getStops, type StopJson } from '#scenario/types.ts';
import { app } from '../page.tsx';
import { choose } from './inputs.ts';

/** The tools, the choices of view and the fields for work that `inputs.ts` lacks. One that is not on offer does nothing. */

/** These open a run that does not depend on the one before. */
export const OPENERS = {
  scene: () => openSceneAside({ id: 'split-vote', variant: null }),
  task: () => openTaskByName('two-leaders'),
  exampleScript: () => (isEditorShown(app()) ? openText(getExample('logs')) : undefined),
} as const;

const LECTURE = {
  title: 'A lecture',
  list: [
    { id: 'split-vote', variant: null, selection: { from: 2, to: 4 } },
    { slide: { title: '', text: '', markdown: '' } },
  ],
};

/** Returns the lecture and its open entry if the editor shows them. */
function findEdited(): { lecture: SavedLecture; entry: LectureEntry } | undefined {
  const lecture = isEditorScreenShown(app()) ? getEditedLecture() : undefined;
  const entry = lecture?.entries.find(({ key }) => key === app().sceneEditor?.itemKey);
  return lecture && entry && { lecture, entry };
}

/** A tool of the editor, which first opens the user's lecture if it is not there. */
function inEditor(action: (lecture: SavedLecture, entry: LectureEntry) => unknown): () => unknown {
  return () => {
    const edited = findEdited();
    if (edited !== undefined) return action(edited.lecture, edited.entry);
    const [own] = listOwnLectures();
    return own === undefined || own.entries.length === 0 ? editCopy(LECTURE) : openEntry(own.id);
  };
}

/** These change the stored lecture too, so their undo is more than a place. */
export const LECTURE_EDITS = {
  addRange: inEditor(() => addItem({ id: 'first-election', variant: null, selection: { from: 2, to: 4 } }, 0)),
  addSlide: inEditor(addSlide),
  addScript: inEditor(addScript),
  addPlayedRun: inEditor(addPlayedRun),
  moveItem: inEditor(({ entries }, { key }) => moveEntries([key], entries.length - 1)),
  removeItem: inEditor((_, { key }) => removeEntry(key, '')),
  keepWhatIf: inEditor((_, entry) => entry.waiting[0] && keepWhatIf(entry, entry.waiting[0])),
};

export const TOOLS = {
  ...OPENERS,
  ...LECTURE_EDITS,
  nextItem: inEditor(({ id, entries }, entry) => openEntry(id, entries[entries.indexOf(entry) + 1]?.key)),
  presentLecture: () => {
    const [own] = listOwnLectures();
    return openLecture(own === undefined ? LECTURE : toLecture(own), 0, () => startPresenting('presentation'));
  },
  contents: () => showContents(!app().areContentsOpen),
  deleteLecture: () => {
    const other = listOwnLectures().find(
      ({ id, entries }) => id !== app().sceneEditor?.lectureId && entries.length > 0,
    );
    if (other !== undefined) deleteLecture(other);
  },
  lab: () => openOwnWork(1),
  codeEditor: () => tryOwnBug(),
  newScene: () => openSceneEditor(),
  newCluster: () => startNewCluster({ ...defaultScenario, servers: 3 }, 'three servers', false),
  ruleExercise: () => openExercise('win'),
  ruleEditor: () => changeRule('win'),
  closeRuleEditor: () => (getRuleEditor(app()) === undefined ? undefined : closeEditor()),
  resumeLecture: () => (isPresentationMode(app()) ? takeWayBack('lecture') : undefined),
  select: () => app().select({ kind: 'server', id: 2 }),
  askWhyNot: () => askWhyNot({ kind: 'anyLeader' }),
  chooseColumns: () => chooseColumns({ votedFor: true }),
  showEveryEvent: () => showEveryEvent(true),
  showTimestamps: () => chooseTimestamps('lamport'),
  unfoldTable,
  copyLink: () => (isShownToOthers(app()) ? undefined : markDraftAsSent()),
  removeWhatIf: () => app().removeBranch(app().branches.find(({ parent }) => parent !== null)?.id ?? app().branchId),
} as const satisfies Record<string, () => unknown>;

function typeIntoSlide(member: 'title' | 'markdown', text: string): boolean {
  const entry = findEdited()?.entry;
  if (entry?.item.slide === undefined) return false;
  writeSlide(entry.key, member, `${entry.item.slide[member] ?? ''} ${text}`);
  return true;
}

const showsScene = (): boolean => isEditorScreenShown(app()) && getSceneState(app()).source.kind !== 'slide';

function typeIntoStop(member: 'text' | 'notes', text: string): boolean {
  const stop = showsScene() ? getStopAtCursor(app()) : null;
  const index = stop === null ? -1 : getStops(app().scenario).indexOf(stop);
  if (stop === null || index < 0) return false;
  const edited: StopJson = { ...stop, [member]: { en: `${stop[member]?.en ?? ''} ${text}` } };
  changeStop(index, edited, member);
  return true;
}

function typeIntoNote(text: string): boolean {
  if (isShownToOthers(app())) return false;
  app().pause();
  writeNote(`${findOwnNoteAtCursor(app())?.text ?? ''} ${text}`);
  return true;
}

/** Each adds a text to a field that holds work, and returns whether that field was on the screen. */
export const WORK_FIELDS = {
  script: (text: string): boolean => {
    if (!isEditorShown(app())) return false;
    const edited = `${app().scriptDraft ?? ''}\n# ${text}`;
    editScript({ text: edited, line: edited.split('\n').length });
    return true;
  },
  code: (text: string): boolean => {
    const draft = findDraft();
    if (draft?.isOpen !== true) return false;
    typeIntoDraft(`${draft.text}\n# ${text}`, 1);
    return true;
  },
  rule: (text: string): boolean => {
    const editor = getRuleEditor(app());
    if (editor !== undefined) setSource(`${editor.source} ${text}`);
    return editor !== undefined;
  },
  stop: (text: string): boolean => typeIntoStop('text', text),
  speakerNote: (text: string): boolean => typeIntoStop('notes', text),
  sceneTitle: (text: string): boolean => {
    const title = `${getSceneState(app()).scenario.title ?? ''} ${text}`;
    const isTyped = showsScene() && title.length <= 200;
    if (isTyped) writeSceneTitle(title);
    return isTyped;
  },
  lectureTitle: (text: string): boolean => {
    const title = findEdited()?.lecture.title;
    const isTyped = title !== undefined && title.length < 180;
    if (isTyped) writeLectureTitle(`${title} ${text}`);
    return isTyped;
  },
  classWhatIf: (text: string): boolean => {
    const entry = findEdited()?.entry;
    const whatIf = entry?.item.whatIfs?.[0];
    if (entry !== undefined && whatIf !== undefined)
      writeWhatIf(entry.key, whatIf.id, 'outcome', `${text} ${whatIf.outcome}`);
    return whatIf !== undefined;
  },
  note: typeIntoNote,
  earlierNote: (text: string): boolean => {
    if (!isShownToOthers(app())) app().stepBack();
    return typeIntoNote(text);
  },
  title: (text: string): boolean => {
    if (isShownToOthers(app())) return false;
    writeTitle(`${getChosenTitle(app()) ?? ''} ${text}`);
    return true;
  },
  slideTitle: (text: string): boolean => typeIntoSlide('title', text),
  slideText: (text: string): boolean => typeIntoSlide('markdown', text),
  whatIfName: (text: string): boolean => {
    const { id = 0, name = '' } = choose(app().branches, text.length) ?? {};
    app().renameBranch(id, `${name} ${text}`, 'push');
    return true;
  },
  command: (text: string): boolean => {
    editCommandDraft(`${app().commandDraft ?? ''} ${text}`);
    return true;
  },
} as const;

/** Texts that are prefixes of each other, or blank. Drawn twice, one is equal to another. */
const ALIKE_TEXTS = ['', ' ', 'Why', 'Why?', 'Why? 7'];

/** Each opens a new piece of work, and returns the function that replaces its text. */
export const NEW_WORK = {
  note: () => {
    openTool('scene', NEW_CLUSTER);
    return writeNote;
  },
  script: () => {
    openText('');
    return (text: string) => editScript({ text, line: 1, isTyping: true });
  },
  scene: () => {
    openTool('sceneEditor', NEW_CLUSTER);
    return writeSceneTitle;
  },
  rule: () => {
    changeRule('win');
    return setSource;
  },
} as const;

export type ToolInput =
  /** Types a text key by key into a new piece of work. */
  | { readonly kind: 'writeAlike'; readonly work: keyof typeof NEW_WORK; readonly text: string }
  | { readonly kind: 'tool'; readonly name: keyof typeof TOOLS }
  /** Types into every field that is on the screen. */
  | { readonly kind: 'write' };

export const TOOL_INPUT: fc.Arbitrary<ToolInput> = fc
  .constantFrom(...(Object.keys(TOOLS) as (keyof typeof TOOLS)[]))
  .map((name) => ({ kind: 'tool', name }));

export const ALIKE_INPUT: fc.Arbitrary<ToolInput> = fc.record({
  kind: fc.constant('writeAlike'),
  work: fc.constantFrom(...(Object.keys(NEW_WORK) as (keyof typeof NEW_WORK)[])),
  text: fc.constantFrom(...ALIKE_TEXTS),
});
