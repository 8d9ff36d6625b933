import { weakMemoize } from '#base/memoize.ts';
import type { Timeline } from '../timeline.ts';

/** The consequences of an action have played out after this many of the longest election timeout. */
const SETTLING_TIMEOUTS = 2;
/** A forecast is computed at once, so it is at most this many steps longer than its run. */
const MAX_FORECAST_STEPS = 2000;

/** Returns the time by which a run has applied all actions that have a time, and has settled after `fromUs` too. */
export function getSettledUs({ spec, appliedActions, index }: Timeline, fromUs = 0): number {
  const appliedUs = index.atUs(appliedActions.at(-1)?.step ?? 0);
  const lastUs = spec.actions.reduce(
    (latest, { place, off }) =>
      off === true || !('atUs' in place) ? latest : Math.max(latest, place.repeat?.untilUs ?? place.atUs),
    Math.max(fromUs, appliedUs),
  );
  return lastUs + SETTLING_TIMEOUTS * spec.electionTimeout.highUs;
}

function needsCopy(timeline: Timeline, atUs: number): boolean {
  return timeline.nextAtUs <= atUs && !timeline.isFull && timeline.spec.recorded === undefined;
}

function copyRun(timeline: Timeline): Timeline {
  return timeline.branchWithActionList(timeline.steps, timeline.spec.actions);
}

export interface LookAhead {
  readonly run: Timeline;
  /** Where the request ends. A copy is kept for the next request, so an earlier one may have made it longer. */
  readonly lastStep: number;
}

const copies = new WeakMap<Timeline, Timeline>();

/**
 * Returns a copy of a run that is simulated up to a time, or the run itself if it is already that long. The run does not
 * grow, because acting before its end starts a what-if. By determinism, it will take the same steps as the copy.
 */
export function simulateAhead(timeline: Timeline, atUs: number): LookAhead {
  if (!needsCopy(timeline, atUs)) return { run: timeline, lastStep: timeline.steps };

  const kept = copies.get(timeline);
  const copy = kept !== undefined && kept.steps >= timeline.steps ? kept : copyRun(timeline);
  copies.set(timeline, copy);

  copy.extendTo({ atUs, steps: timeline.steps + MAX_FORECAST_STEPS });
  return { run: copy, lastStep: copy.index.stepAt(atUs) };
}

/** A forecast never grows, so that the story which shows it stays as it is while the user steps. */
const getCachedForecast = weakMemoize((timeline: Timeline): Timeline => {
  const atUs = getSettledUs(timeline);
  if (!needsCopy(timeline, atUs)) return timeline;

  const copy = copyRun(timeline);
  copy.extendTo({ atUs, maxSteps: MAX_FORECAST_STEPS });
  return copy;
});

/** Returns the run as far as the consequences of its last action. */
export function getRunAhead(timeline: Timeline): Timeline {
  const forecast = getCachedForecast(timeline);
  return forecast.steps > timeline.steps ? forecast : timeline;
}
