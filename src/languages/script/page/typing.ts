import { playStep } from '#page/scene/played-step.ts';
import { appStore } from '#page/store/store.ts';
import { pageState, requestPageFrame } from '#scheduler/page-lifetime.ts';
import { delay } from '#scheduler/run-job.ts';
import { applyEdit, moveToLine, type ScriptEdit } from './editing.ts';
import { prepareDraft, tryGetDraft } from './script-drafts.ts';
import { isNeighbouringLine } from './stepping.ts';

/** Typing never waits for the run: the editor paints its text first, and the store follows once that is compiled. */

interface PendingEdit {
  edit: ScriptEdit;
  /** The store's text when the edit was made. If that has changed, something else has replaced the script. */
  readonly base: string | null;
  readonly controller: AbortController;
}

const typing = pageState<{ pending: PendingEdit | null }>(() => ({ pending: null }));

/** Returns the edit that the editor shows and the store does not have yet. */
function getPending(): PendingEdit | null {
  return typing().pending?.base === appStore.getState().scriptDraft ? typing().pending : null;
}

export function hasPendingEdit(): boolean {
  return getPending() !== null;
}

export async function waitForPaint(): Promise<void> {
  await new Promise(requestPageFrame);
  await delay();
}

/** Replaces any earlier edit that is still waiting or being compiled. */
export async function scheduleEdit(edit: ScriptEdit): Promise<void> {
  // A half-typed line may leave the run alone, but not if an earlier edit of other lines has not reached it.
  const isTyping = edit.isTyping === true && getPending()?.edit.isTyping !== false;
  typing().pending?.controller.abort();
  const controller = new AbortController();
  typing().pending = { edit: { ...edit, isTyping }, base: appStore.getState().scriptDraft, controller };
  // A reload keeps what the store has at `pagehide`. Chromium runs the listeners of that event in the order in which
  // they were added, even those that capture, and an iPhone sends no `beforeunload`.
  for (const type of ['beforeunload', 'pagehide'])
    addEventListener(type, () => finishPendingEdit(), { capture: true, signal: controller.signal });

  await waitForPaint();
  if (!controller.signal.aborted) await prepareDraft(edit.text, controller.signal);
  if (!controller.signal.aborted) finishPendingEdit();
}

/** Applies the pending edit at once, unless compiling it takes longer than `maxMs`. */
export function finishPendingEdit(maxMs = Infinity): void {
  const edit = getPending()?.edit;
  if (edit !== undefined && tryGetDraft(edit.text, maxMs) === null) return;

  typing().pending?.controller.abort();
  typing().pending = null;
  if (edit !== undefined) applyEdit(edit);
}

export function followCaret(line: number): void {
  const waiting = getPending();
  if (waiting !== null) waiting.edit = { text: waiting.edit.text, line, isTyping: false };
  else if (isNeighbouringLine(line)) playStep(() => moveToLine(line));
  else moveToLine(line);
}
