import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { NetworkFault } from '#analysis/questions/message-fates.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { findEditableLine, findMovableLine } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { type Scenario, serverCount } from '#scenario/types.ts';
import type { StepDecision } from '#timeline/decisions.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { type LineEdit, moveLine, removeLine } from '../model/writing/edit-lines.ts';
import { formatLine } from '../model/writing/format-instructions.ts';
import { NETWORK_FAULTS, writeActions } from '../model/writing/from-run.ts';
import { writeMessageFate } from '../model/writing/message-fate.ts';
import { writeOverride } from '../model/writing/override.ts';
import { resizeCluster, rewriteRuleLines } from '../model/writing/rule-lines.ts';
import { editLines, editScript, getScriptText } from './editing.ts';
import { findInsertion, getMoment, insertLines } from './inserting.ts';
import { getDraft } from './script-drafts.ts';
import { finishPendingEdit } from './typing.ts';

/** Turns what the user does to the run of a script into edits of its text. */

const FAULTS: Partial<Record<ClusterAction['do'], NetworkFault>> = NETWORK_FAULTS;

/** Returns false if the run is no script, or no line can say the same. */
export function writeActionsAsLines(actions: readonly ClusterAction[]): boolean {
  finishPendingEdit();
  const state = appStore.getState();
  const current = findEditableLine(state);
  if (current === null) return false;

  const edit = writeFate(state, actions);
  if (edit !== null) {
    editLines(edit);
    return true;
  }

  // An action does not say "instead", so it leaves a refused line in the text.
  const text = getScriptText(state);
  const { position } = findInsertion(text, current);
  const lines = writeActions(actions, getMoment(text, position));
  if (lines !== null) insertLines(text, { position, isInstead: false }, lines);
  return lines !== null;
}

/** Adds a line after the current one. */
export function writeInstruction(instruction: PlannedInstruction): void {
  finishPendingEdit();
  const state = appStore.getState();
  const text = getScriptText(state);
  const { position } = findInsertion(text, findEditableLine(state) ?? Infinity);

  const { writtenNames } = getMoment(text, position);
  const line = formatLine([instruction], (server) => writtenNames[server - 1] ?? formatAddress(server));
  insertLines(text, { position, isInstead: false }, line);
}

function writeFate(state: AppState, [action, ...others]: readonly ClusterAction[]): LineEdit | null {
  if (action === undefined || others.length > 0 || !('message' in action)) return null;

  const fault = FAULTS[action.do];
  const envelope = messagesInFlight(getWorldAtCursor(state)).find((other) => isSameMessage(other, action.message));
  const script = getDraft(getScriptText(state)).script?.compiled;
  return fault === undefined || envelope === undefined || script === undefined
    ? null
    : writeMessageFate(script, envelope, fault);
}

/** Returns false if no line forces this decision. */
export function writeOverrideAsLine(step: number, check: StepDecision): boolean {
  finishPendingEdit();
  const state = appStore.getState();
  const script = getDraft(getScriptText(state)).script?.compiled;
  if (script === undefined || findMovableLine(state, step) === null) return false;

  const edit = writeOverride(script, step, findReceivedAt(currentTimeline(state), step) ?? null, check);
  if (edit !== null) editLines(edit);
  return edit !== null;
}

/** Writes the rules and the number of servers into the script, and keeps the cursor on the same step. */
export function writeSettingsAsLines(changed: Scenario): void {
  finishPendingEdit();
  const state = appStore.getState();
  const before = getScriptText(state);

  let text = rewriteRuleLines(before, state.scenario, changed);
  if (serverCount(changed) !== serverCount(state.scenario))
    text = resizeCluster(text, getDraft(before).script?.compiled ?? null, serverCount(changed));
  if (text === before) return;

  const lineCount = text.split('\n').length;
  const current = findEditableLine(state);
  const line = current === null ? lineCount : current + lineCount - before.split('\n').length;
  editScript({ text, line: Math.max(1, line) });
}

/** Moves a script line to line `to`, or deletes it if `to` is null. */
export function rearrangeLine(line: number, to: number | null): void {
  finishPendingEdit();
  const text = getScriptText(appStore.getState());
  editLines(to === null ? removeLine(text, line) : moveLine(text, line, to));
}
