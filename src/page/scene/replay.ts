import { toCursor } from '#timeline/stop-finder.ts';
import { getOpenSlide, hasStops } from '../store/current-run.ts';
import { replayUntil } from '../store/scene/scene-actions.ts';
import { getStopFinder } from '../store/scene/scene-stops.ts';
import { withAllStops } from '../store/scene/stop-selection.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import type { AppState } from '../store/types.ts';

/** *Again*: shows an audience once more how the run has come to this stop. */

export function canReplay(state: AppState): boolean {
  return hasStops(state) && getOpenSlide(state) === null && !state.isAtClosingScreen && state.cursor.atUs > 0;
}

/** Plays from the latest earlier stop to the cursor, at half the speed. During a replay, starts that one over. */
export function replayWayToStop(): void {
  const state = appStore.getState();
  const runningGoal = state.playing && state.isReplaying ? state.playUntil : null;
  const goal = runningGoal ?? appStore.playhead.settle();

  // The way to a range's first stop begins at a stop that the range leaves out. Stops at the same time have no way between them.
  const stops = getStopFinder(withAllStops(state)).all();
  const start = stops.findLast(({ atUs }) => atUs < goal.atUs) ?? { step: 0, atUs: 0 };

  seekToCursor(start);
  replayUntil(toCursor(goal));
}
