import type { ScriptRuntime } from '#page/store/ports.ts';
import { formatScriptAsMarkdown } from '../describe/script-draft.ts';
import { keepPublicLines, withoutNoteLines } from '../model/writing/private-lines.ts';
import { getScriptTexts } from '../texts/index.ts';
import {
  rearrangeLine,
  writeActionsAsLines,
  writeInstruction,
  writeOverrideAsLine,
  writeSettingsAsLines,
} from './acting.ts';
import { editScript, moveToLine, returnToScript } from './editing.ts';
import { addQuestionLine, listLineCommands } from './inserting.ts';
import { leaveEditor } from './leaving.ts';
import { showsLogAnswer } from './log-answer-state.ts';
import { prepareEditor } from './opening.ts';
import { reportOutdatedScript } from './outdated.ts';
import { getDraft, prepareDraft } from './script-drafts.ts';
import { stepByLine } from './stepping.ts';
import { getScriptStops } from './stops.ts';

/** What a script needs in the page apart from the editor's pane, as one chunk. */
export const scriptRuntime: ScriptRuntime = {
  prepareEditor,
  leaveEditor,
  prepareDraft,
  compileScript: (text, under) => getDraft(text, undefined, under).scenario,
  getScriptStops,
  reportOutdatedScript,
  writeActionsAsLines,
  writeOverrideAsLine,
  writeSettingsAsLines,
  rearrangeLine,
  editScript,
  addQuestionLine,
  writeInstruction,
  stepByLine,
  moveToLine,
  returnToScript,
  listLineCommands,
  showsLogAnswer,
  withoutNoteLines,
  keepPublicLines,
  formatAsMarkdown: (text, language) => formatScriptAsMarkdown(getDraft(text), getScriptTexts(language)),
};
