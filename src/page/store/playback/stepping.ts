import { clamp } from '#base/clamp.ts';
import { isStepAmong } from '#timeline/playback/following.ts';
import { skipScaffolding } from '#timeline/scaffolding.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentRun } from '../current-run.ts';
import { currentTimeline, isPresentationMode } from '../selectors.ts';
import type { AppState, RunCursor } from '../types.ts';
import { isDebuggerShown } from '../view/pane-choice.ts';

/** Which steps the user stops at. */

export function showsEveryEvent({ everyEvent, linkOptions }: AppState): boolean {
  return everyEvent ?? linkOptions.panels?.includes('events') === true;
}

/** Returns the nearest step in a direction that the user gets to see. That skips scaffolding. */
export function findVisibleStep(state: AppState, step: number, direction: 1 | -1): number {
  return showsEveryEvent(state) ? step : skipScaffolding(currentTimeline(state), step, direction);
}

/** Whether stepping keeps to the followed servers. It does only while the control for that is in sight. */
export function isFollowing(state: AppState): boolean {
  return state.followedServers.length > 0 && isDebuggerShown(state) && !isPresentationMode(state);
}

/** Stepping skips at most this many events of servers that are not followed. */
const MAX_SKIPPED_STEPS = 2000;

/** Returns the nearest step that stepping stops at, which may lie beyond the run's end. Null if none is near. */
export function findFollowedStep(state: AppState, from: number, direction: 1 | -1): number | null {
  const { followedServers } = state;
  const timeline = currentTimeline(state);
  let step = findVisibleStep(state, from, direction);
  if (!isFollowing(state)) return step;

  for (let skipped = 0; skipped < MAX_SKIPPED_STEPS; skipped++) {
    if (step === 0 || (direction === 1 && step > findSteppingLimit(state))) return step;
    timeline.extendTo({ steps: step });
    if (step > timeline.steps || isStepAmong(timeline.index, step, followedServers)) return step;
    step = findVisibleStep(state, step + direction, direction);
  }
  return null;
}

/** Returns the last step that stepping and breakpoints may reach. Only playback goes past a script's end. */
export function findSteppingLimit(state: AppState): number {
  if (showsEveryEvent(state) || getCurrentRun(state).kind !== 'script') return Infinity;
  const end = findLastScriptedStep(currentTimeline(state).spec);
  return state.cursor.step <= end ? end : Infinity;
}

/** Returns the cursor right after `step`, or at the end of the run if that is shorter. */
export function cursorAt(timeline: Timeline, step: number): RunCursor {
  const reached = clamp(step, 0, timeline.steps);
  return { step: reached, atUs: timeline.index.atUs(reached) };
}
