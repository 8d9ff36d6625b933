import { playStep } from '#page/scene/played-step.ts';
import { findStopByIndex, getRunStops, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { chooseScriptLine, getStepAfterLine, getSteppedLine } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, seekToCursor } from '#page/store/store.ts';

/** Moves through a script by its lines while it is edited. */

export function goToLine(line: number): void {
  const state = appStore.getState();
  chooseScriptLine(line);
  state.openAt(getStepAfterLine(state, line), 0);

  // The editor can be open during a presentation, where the position is a stop.
  const stopIndex = getRunStops(state).findLastIndex(
    (stop) => stop.isResult !== true && (stop.line ?? Infinity) <= line,
  );
  const stop = findStopByIndex(getStopFinder(state), stopIndex);
  if (stop !== null) seekToCursor(stop);
}

export function playLines(first: number, last: number): void {
  goToLine(first - 1);
  playStep(() => goToLine(last));
}

export function stepByLine(direction: 1 | -1): void {
  const state = appStore.getState();
  const current = getSteppedLine(state);
  if (current === null) return;

  const lines = currentTimeline(state).spec.script?.lines.map(({ line }) => line) ?? [];
  if (direction === 1) {
    const isUnderWay = state.cursor.step < getStepAfterLine(state, current);
    const next = isUnderWay ? current : lines.find((line) => line > current);
    if (next !== undefined) playStep(() => goToLine(next));
    return;
  }

  const played = lines.findLast((line) => line <= current);
  if (played !== undefined) playStep(() => goToLine(lines.findLast((line) => line < played) ?? played - 1));
}

/** Whether at most one line that changes the run lies between the cursor and the end of a line. */
export function isNeighbouringLine(line: number): boolean {
  const state = appStore.getState();
  const ends = [state.cursor.step, getStepAfterLine(state, line)];
  const lines = currentTimeline(state).spec.script?.lines ?? [];
  return !lines.some(({ lastStep }) => Math.min(...ends) < lastStep && lastStep < Math.max(...ends));
}
