import { US_PER_MS } from '#base/time.ts';
import type { LinkMoment } from '#scenario/links/handwritten-link.ts';
import type { LinkPosition } from '#scenario/links/scene-link.ts';
import { findLastScriptedStep } from '#timeline/source-map.ts';
import { toCursor } from '#timeline/stop-finder.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import { MAX_SYNC_SEEK_STEPS, simulateUntilFound } from '../store/playback/look-ahead.ts';
import { clampCursorToRun } from '../store/playback/playhead.ts';
import { findSettledStop } from '../store/scene/scene-stops.ts';
import type { AppState, RunCursor } from '../store/types.ts';

/** Where a link opens its run, as a generated or a handwritten link says it. */
export type LinkGoal = LinkPosition | LinkMoment;

/** Simulates the run up to the goal, and returns the cursor there. Null if that is too far to wait for. */
export function findNearbyCursor(state: AppState, goal: LinkGoal): RunCursor | null {
  const { timeline } = getCurrentBranch(state);
  // A script opens whole in any case.
  if (state.scenario.script !== undefined) timeline.extendTo({ steps: findLastScriptedStep(timeline.spec) });

  if ('stop' in goal) {
    const search = simulateUntilFound(timeline, () => findSettledStop(state, goal.stop - 1)).next();
    return search.done === true && search.value !== null ? toCursor(search.value) : null;
  }

  if ('atMs' in goal) {
    const atUs = Math.round(goal.atMs * US_PER_MS);
    timeline.extendTo({ atUs, maxSteps: MAX_SYNC_SEEK_STEPS });
    const isReached = timeline.nextAtUs > atUs || timeline.isFull;
    return isReached ? clampCursorToRun(timeline, { step: timeline.index.stepAt(atUs), atUs }) : null;
  }

  const { step, offsetUs } = 'event' in goal ? { step: goal.event, offsetUs: 0 } : goal;
  if (step > timeline.steps + MAX_SYNC_SEEK_STEPS) return null;
  timeline.extendTo({ steps: step });
  return clampCursorToRun(timeline, { step, atUs: timeline.index.atUs(Math.min(step, timeline.steps)) + offsetUs });
}
