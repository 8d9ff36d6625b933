import { US_PER_SECOND } from '#base/time.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { findAdjacentRowStep } from '#story/navigation.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import type { AppState, RunCursor } from '../store/types.ts';
import { playNextEvent, playStep } from './played-step.ts';

interface ForwardMove {
  readonly timeline: Timeline;
  readonly from: RunCursor;
  readonly toStep: number;
}

/**
 * The latest unbroken series of forward moves, which backward moves retrace. The rows alone would not do: where none is
 * in sight a move takes one event, and from any other moment the way back has to skip those heartbeats.
 */
const forwardMoves = pageState((): ForwardMove[] => []);

/** Returns the series of forward moves that has led to the cursor, and forgets any other. */
function getMovesToCursor(): ForwardMove[] {
  const state = appStore.getState();
  const moves = forwardMoves();
  const last = moves.at(-1);
  if (last?.timeline !== currentTimeline(state) || last.toStep !== state.cursor.step) moves.length = 0;
  return moves;
}

/** Goes to a later step, or to the next event if that is null. */
function moveForward(step: number | null): void {
  const from = appStore.playhead.settle();
  const timeline = currentTimeline(appStore.getState());
  const moves = getMovesToCursor();

  if (step === null) playNextEvent();
  else playStep(() => appStore.getState().openAt(step, 0));

  // A distant step is reached in time slices, so the cursor may not be there yet.
  const toStep = step ?? appStore.getState().cursor.step;
  if (toStep > from.step) moves.push({ timeline, from, toStep });
}

/** Goes to the next or previous row of the story. Without one, it goes on by events or back to the start. */
export function goToAdjacentRow(direction: 1 | -1): void {
  const { step } = appStore.playhead.settle();
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (direction === 1) return moveForward(findAdjacentRowStep(timeline, step, 1));

  const undone = getMovesToCursor().pop()?.from;
  if (undone === undefined) playStep(() => state.openAt(findAdjacentRowStep(timeline, step, -1) ?? 0, 0));
  else playStep(() => state.openAt(undone.step, undone.atUs - timeline.index.atUs(undone.step)));
}

/** Enough for a few elections. A cluster without a majority would go on for ever. */
const MAX_WHAT_IF_US = US_PER_SECOND;

/** Goes to a what-if's next row. Returns false if there is none. */
export function advanceWhatIf(): boolean {
  appStore.playhead.settle();
  const next = findNextWhatIfStep(appStore.getState());
  if (next !== null) moveForward(next);
  return next !== null;
}

/** Null if the what-if has settled: no row follows soon after the user's latest change. Leaves the run as it is. */
export function findNextWhatIfStep(state: AppState): number | null {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  // A small protocol has no story, so each of its events is a row.
  const next = state.scenario.lesson === undefined ? findAdjacentRowStep(timeline, step, 1) : step + 1;
  if (next === null) return null;

  const endUs = getLatestChangeUs(state) + MAX_WHAT_IF_US;
  const run = next > timeline.steps ? simulateAhead(timeline, endUs) : timeline;
  return next <= run.steps && run.index.atUs(next) <= endUs ? next : null;
}

/** Returns the time of the latest action that does not repeat, or that at which the original was left. */
function getLatestChangeUs(state: AppState): number {
  const { step } = state.cursor;
  const timeline = currentTimeline(state);
  const single = timeline.actionsUntil(step).filter(({ place }) => !('repeat' in place));
  const actions = new Set(single.map(({ action }) => action));

  const latest = timeline.appliedActions.findLast((applied) => applied.step <= step && actions.has(applied.action));
  const leftUs = getCurrentRun(state).original?.cursor.atUs ?? 0;
  return Math.max(timeline.index.atUs(latest?.step ?? 0), leftUs);
}
