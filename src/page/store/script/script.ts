import { findScriptLine } from '#timeline/source-map.ts';
import { getCurrentRun, getRunRules, hasStops } from '../current-run.ts';
import { getLastReachedStop, getRunningLineStop } from '../scene/scene-stops.ts';
import { currentTimeline, isEmbedded, isPresentationMode, isProjectorWindow } from '../selectors.ts';
import { appStore } from '../store.ts';
import type { AppState } from '../types.ts';
import { isDebuggerShown } from '../view/pane-choice.ts';

/** The text in the script editor, and the line that the cursor is at. */

/** Opens the editor with this text. An embed has no editor. */
export function showScriptDraft(scriptDraft: string): void {
  if (!isEmbedded(appStore.getState())) appStore.setState({ scriptDraft });
}

export function closeScriptEditor(): void {
  appStore.setState({ scriptDraft: null });
}

export function chooseScriptLine(line: number): void {
  appStore.setState({ chosenLine: { line } });
}

/** Returns the step at which a line and all before it have happened. */
export function getStepAfterLine(state: AppState, line: number): number {
  return currentTimeline(state).spec.script?.lines.findLast((other) => other.line <= line)?.lastStep ?? 0;
}

/** Returns the line at the cursor. Null unless the page shows a script's lines, and in its what-ifs. */
export function getScriptLine(state: AppState): number | null {
  if (hasStops(state) && state.scenario.script !== undefined)
    return (getRunningLineStop(state) ?? getLastReachedStop(state))?.line ?? (state.cursor.step === 0 ? 0 : null);
  return state.scriptDraft === null ? null : findLineAtCursor(state);
}

/** Returns the line at the cursor if changes to the run go into its text. */
export function findEditableLine(state: AppState): number | null {
  return getRunRules(state).action === 'line' ? findLineAtCursor(state) : null;
}

/** Returns the line of a step, if that line can be moved. */
export function findMovableLine(state: AppState, step: number): number | null {
  return getRunRules(state).action === 'line' ? findScriptLine(currentTimeline(state).spec, step) : null;
}

export function isScriptPresented(state: AppState): boolean {
  return isPresentationMode(state) && getCurrentRun(state).base === 'script';
}

export function isEditorShown(state: AppState): boolean {
  if (state.scriptDraft === null || isProjectorWindow(state)) return false;
  return !isPresentationMode(state) || state.overlay.showsEditor === true;
}

function findLineAtCursor(state: AppState): number | null {
  const { cursor, chosenLine: chosen, playing, playUntil } = state;
  const { script } = currentTimeline(state).spec;
  if (script === undefined || getCurrentRun(state).kind !== 'script') return null;

  // Questions, comments and empty lines share their step with the line before them.
  const goal = playing ? playUntil?.step : cursor.step;
  if (chosen !== null && getStepAfterLine(state, chosen.line) === goal) return chosen.line;
  if (cursor.step === 0) return Math.max(0, (script.lines[0]?.line ?? 1) - 1);
  return script.lines.find(({ lastStep }) => lastStep >= cursor.step)?.line ?? null;
}

/** Returns the current line if stepping goes by lines. The debugger steps by events. */
export function getSteppedLine(state: AppState): number | null {
  const isDebugging = isDebuggerShown(state);
  return isDebugging || hasStops(state) ? null : getScriptLine(state);
}

export function countScriptLines({ scriptDraft, scenario }: AppState): number {
  return (scriptDraft ?? scenario.script?.text ?? '').trimEnd().split('\n').length;
}

/** Returns the stepped line, but none after the last that was run: a refused line stops the script. */
export function getReachedLine(state: AppState): number | null {
  const line = getSteppedLine(state);
  if (line === null) return null;

  const lastLine = currentTimeline(state).spec.script?.lines.at(-1)?.line ?? line;
  return Math.min(line, lastLine);
}
