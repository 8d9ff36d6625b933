/** What a script needs in the page apart from the editor's pane, as one chunk. */

export { rearrangeLine, writeActionsAsLines, writeOverrideAsLine, writeSettingsAsLines } from './acting.ts';
export { editScript, openEditorWithLogs, returnToScript } from './editing.ts';
export { addQuestionLine, listLineCommands } from './inserting.ts';
export { showsLogAnswer } from './log-answer-state.ts';
export { openEditor, prepareOpening } from './opening.ts';
export { reportOutdatedScript } from './outdated.ts';
export { prepareDraft } from './script-drafts.ts';
export { stepByLine } from './stepping.ts';
export { getScriptStops } from './stops.ts';
