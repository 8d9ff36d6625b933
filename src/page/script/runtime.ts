/** What a script needs in the page apart from the editor's pane, as one chunk. */

export { openEditorWithLogs } from './editing.ts';
export { getScriptHeadline, getScriptPreview } from './headline.ts';
export { listLineCommands } from './inserting.ts';
export { showsLogAnswer } from './log-answer-state.ts';

import { appStore } from '../store/store.ts';
import { announceWhatIf } from './acting.ts';
import { followScenarioText } from './editing.ts';
import { followPlayback } from './stepping.ts';

export { rearrangeLine, writeActionsAsLines, writeRulesAsLines } from './acting.ts';
export { openEditor, prepareOpening } from './opening.ts';
export { stepByLine } from './stepping.ts';

for (const listener of [followScenarioText, followPlayback, announceWhatIf]) appStore.subscribe(listener);
