import { assert } from '#base/assert.ts';
import { createCommand, type UiCommand } from '#page/store/command.ts';
import { findEditableLine, getScriptLine, showScriptDraft } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import { parseSetupLine } from '../model/setup/lines.ts';
import { splitLines } from '../model/source-lines.ts';
import { replaceLine } from '../model/writing/edit-lines.ts';
import { getMomentAfterLine, listServerLines, type ScriptMoment } from '../model/writing/next-lines.ts';
import { editLines, getScriptText } from './editing.ts';
import { getDraft } from './script-drafts.ts';
import { finishPendingEdit, hasPendingEdit } from './typing.ts';

/** Lets buttons and menus write lines. */

interface Insertion {
  /** The number of lines before the new one. */
  readonly position: number;
  /** Whether the new line takes the place of a refused or mistyped one. */
  readonly isInstead: boolean;
}

/** A new line follows the current one, but stays behind the set-up and before the line at which the script stops. */
export function findInsertion(text: string, current: number): Insertion {
  const { script, problems } = getDraft(text);
  const played = script?.lines ?? [];
  const last = played.at(-1);
  if (last?.status === 'refused' && current >= last.line) return { position: last.line - 1, isInstead: true };

  const mistake = problems[0]?.line;
  if (mistake !== undefined && current >= mistake && isStepLine(text, mistake))
    return { position: mistake - 1, isInstead: true };

  const afterSetup = Math.max(current, (played[0]?.line ?? Infinity) - 1);
  const end = Math.min(afterSetup, (problems[0]?.line ?? Infinity) - 1);
  const position = text.split('\n').findLastIndex((line, index) => index < end && line.trim() !== '') + 1;
  return { position, isInstead: false };
}

/** A step is no replacement for a line of the setup, or for a line that the setup follows. */
function isStepLine(text: string, line: number): boolean {
  return splitLines(text).lines.every((source) => source.line < line || parseSetupLine(source) === null);
}

/** Returns the script as it stands after a line. Without any line, a script has the servers S1 to S3. */
export function getMoment(text: string, line: number): ScriptMoment {
  const script = getDraft(text).script ?? getDraft('servers: 3').script;
  assert(script !== null, 'the default setup compiles');
  return getMomentAfterLine(script.compiled, line);
}

export function insertAtCurrentLine(written: string): void {
  finishPendingEdit();
  const state = appStore.getState();
  const text = state.scriptDraft ?? '';
  insertLines(text, findInsertion(text, getScriptLine(state) ?? Infinity), written);
}

/** Adds the question that fits any moment. The editor suggests others below the text. */
export function addQuestionLine(): void {
  showScriptDraft(getScriptText(appStore.getState()));
  insertAtCurrentLine('who can win?');
}

export function insertLines(text: string, { position, isInstead }: Insertion, written: string): void {
  if (isInstead) return editLines(replaceLine(text, position + 1, written.split('\n')));

  const edited = text.split('\n').toSpliced(position, 0, written);
  editLines({ text: edited.join('\n'), firstLine: position + 1, lastLine: position + written.split('\n').length });
}

/** Null while the editor is closed, and wherever an action is no line. */
export function listLineCommands(server: number): UiCommand[] | null {
  const state = appStore.getState();
  const text = state.scriptDraft;
  const current = findEditableLine(state);
  if (text === null || current === null || hasPendingEdit()) return null;

  // A menu does not say "instead", so it leaves a refused line in the text.
  const { position } = findInsertion(text, current);
  return listServerLines(getMoment(text, position), server).map((line) =>
    createCommand(`line.${line}`, line, () => insertLines(text, { position, isInstead: false }, line), {
      contextMenu: 'compact',
    }),
  );
}
