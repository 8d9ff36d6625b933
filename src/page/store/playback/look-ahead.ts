import type { Job } from '#base/job.ts';
import { US_PER_SECOND } from '#base/time.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { STEPS_PER_BUDGET_CHECK } from './playhead.ts';
import { precomputeStepData } from './step-data.ts';

/** Seeks up to this many steps run synchronously; longer ones are time-sliced and show progress. */
export const MAX_SYNC_SEEK_STEPS = 2_000;

/** A forward search gives up after `maxUs` of virtual time, and runs `syncSteps` steps before it first yields. */
export const EVENT_SEARCH_LIMIT = { maxUs: 10 * US_PER_SECOND, syncSteps: 200 };
export const STOP_SEARCH_LIMIT = { maxUs: 60 * US_PER_SECOND, syncSteps: 1_500 };
/** Maximum number of steps that a search simulates, however little virtual time they cover. */
const MAX_SEARCH_STEPS = 50_000;

/** Extends the run until `find` returns a result. After `syncSteps` steps, it yields its progress from 0 to 1. */
export function* simulateUntilFound<T>(
  timeline: Timeline,
  find: (lastChecked: number) => T | null,
  { maxUs, syncSteps } = STOP_SEARCH_LIMIT,
  lastChecked = 0,
): Job<T | null, number> {
  const { steps: first, endUs } = timeline;
  const limit = { atUs: endUs + maxUs, steps: first + MAX_SEARCH_STEPS, maxSteps: STEPS_PER_BUDGET_CHECK };

  let found = find(lastChecked);
  for (let before = first; found === null && timeline.extendTo(limit) > 0; before = timeline.steps) {
    found = find(before);
    if (found !== null || timeline.steps <= first + syncSteps) continue;
    precomputeStepData(timeline);
    yield Math.max((timeline.steps - first) / MAX_SEARCH_STEPS, (timeline.endUs - endUs) / maxUs);
  }
  return found;
}
