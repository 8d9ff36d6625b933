import { findStopByIndex, getRunStops, getStopFinder } from '../store/scene-stops.ts';
import { chooseScriptLine, getStepAfterLine, getSteppedLine } from '../store/script.ts';
import { appStore, currentTimeline, seekToCursor } from '../store/store.ts';
import { pauseAfterLine } from './playback.ts';

/** Moves through a script by its lines while it is edited. */

export function goToLine(line: number): void {
  const state = appStore.getState();
  chooseScriptLine(line);
  state.openAt(getStepAfterLine(state, line), 0);

  // The editor can be open during a presentation, where the position is a stop.
  const stopIndex = getRunStops(state).findLastIndex((stop) => (stop.line ?? Infinity) <= line);
  const stop = findStopByIndex(getStopFinder(state), stopIndex);
  if (stop !== null) seekToCursor(stop);
}

export function playLines(first: number, last: number): void {
  const state = appStore.getState();
  const { index } = currentTimeline(state);
  const from = getStepAfterLine(state, first - 1);
  goToLine(last);
  if (appStore.playhead.reducedMotion() || index.atUs(from) === appStore.getState().cursor.atUs) return;

  state.openAt(from, 0);
  state.play();
  pauseAfterLine(state, last);
}

export function stepByLine(direction: 1 | -1): void {
  const state = appStore.getState();
  const current = getSteppedLine(state);
  if (current === null) return;

  const lines = currentTimeline(state).spec.script?.lines.map(({ line }) => line) ?? [];
  if (direction === 1) {
    const isUnderWay = state.cursor.step < getStepAfterLine(state, current);
    const next = isUnderWay ? current : lines.find((line) => line > current);
    if (next !== undefined) goToLine(next);
    return;
  }

  const played = lines.findLast((line) => line <= current);
  if (played !== undefined) goToLine(lines.findLast((line) => line < played) ?? played - 1);
}
