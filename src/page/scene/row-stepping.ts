import { US_PER_SECOND } from '#base/time.ts';
import { findAdjacentRowStep } from '#story/navigation.ts';
import { simulateAhead } from '#timeline/playback/look-ahead.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { playNextEvent, playStep } from './played-step.ts';

/** Goes to the next or previous row of the story. Without one, it goes on by events or back to the start. */
export function goToAdjacentRow(direction: 1 | -1): void {
  const { step } = appStore.playhead.settle();
  const state = appStore.getState();
  const found = findAdjacentRowStep(currentTimeline(state), step, direction);
  if (found === null && direction === 1) playNextEvent();
  else playStep(() => state.openAt(found ?? 0, 0));
}

/** Enough for a few elections. A cluster without a majority would go on for ever. */
const MAX_WHAT_IF_US = US_PER_SECOND;

/** Goes to a what-if's next row. Returns false if there is none. */
export function advanceWhatIf(): boolean {
  appStore.playhead.settle();
  const next = findNextWhatIfStep(appStore.getState());
  if (next !== null) playStep(() => appStore.getState().openAt(next, 0));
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
