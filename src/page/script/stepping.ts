import { getAdjacentScene } from '../scene/playlist.ts';
import { advanceScene, rewindToPreviousStop } from '../scene/presenting.ts';
import { chooseScriptLine, getStepAfterLine, getSteppedLine, isScriptLineAsked } from '../store/script.ts';
import { appStore, currentTimeline, isPresentationMode } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { getRunScript } from './log-answer-state.ts';
import { pauseAfterLine } from './playback.ts';

/** Moves through a script by its lines. */

export function goToLine(line: number, isAsked = false): void {
  const state = appStore.getState();
  chooseScriptLine(line, isAsked);
  state.openAt(getStepAfterLine(state, isAsked ? line - 1 : line), 0);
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

/** The room sees a line before its outcome if there is something to predict. */
function isAskedFirst(state: AppState, line: number): boolean {
  const played = isPresentationMode(state)
    ? getRunScript(state)?.lines.find((other) => other.line === line)
    : undefined;
  return played?.invitesPrediction === true;
}

export function stepByLine(direction: 1 | -1): void {
  const state = appStore.getState();
  const current = getSteppedLine(state);
  if (current === null) return;

  const lines = currentTimeline(state).spec.script?.lines.map(({ line }) => line) ?? [];
  if (direction === 1) stepForward(state, current, lines);
  else stepBack(state, current, lines);
}

function stepForward(state: AppState, current: number, lines: readonly number[]): void {
  const next = lines.find((line) => line > current);
  // A press during playback moves on, unless the room has yet to see the verdict.
  const mayMoveOn = state.playing && isPresentationMode(state) && next !== undefined && !isAskedFirst(state, current);
  if (isScriptLineAsked(state)) playLines(current, current);
  else if (state.cursor.step < getStepAfterLine(state, current) && !mayMoveOn) goToLine(current);
  else if (next !== undefined) enterLine(state, next);
  else if (getAdjacentScene(state, 1) !== null) void advanceScene();
}

function enterLine(state: AppState, line: number): void {
  if (isAskedFirst(state, line)) goToLine(line, true);
  else if (isPresentationMode(state)) playLines(line, line);
  else goToLine(line);
}

function stepBack(state: AppState, current: number, lines: readonly number[]): void {
  const played = lines.findLast((line) => line <= current);
  if (played === undefined) void rewindToPreviousStop();
  else if (isAskedFirst(state, played) && !isScriptLineAsked(state)) goToLine(played, true);
  else goToLine(lines.findLast((line) => line < played) ?? played - 1);
}
