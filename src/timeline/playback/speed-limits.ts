import { isWithinScript } from '../source-map.ts';
import { isQuietStep } from '../step-index.ts';
import type { Timeline } from '../timeline.ts';

/** Gives the speed of playback at a virtual time, in virtual µs per wall-clock ms. */
export type Pace = (atUs: number) => number;

/** The speed of playback changes by at most a factor of e in this many wall-clock ms. */
export const RAMP_MS = 200;

/** A stretch of virtual time that is played no faster than `usPerMs`. */
export interface SpeedLimit {
  readonly fromUs: number;
  readonly toUs: number;
  readonly usPerMs: number;
}

/** Returns the limit under which a stretch lasts for `ms` on the wall clock. An instant has none. */
export function stretchTo(ms: number, fromUs: number, toUs: number): SpeedLimit[] {
  return toUs > fromUs ? [{ fromUs, toUs, usPerMs: (toUs - fromUs) / ms }] : [];
}

/** Wall-clock ms for which a message that has an effect flies at least. That is enough to read its name. */
export const MIN_FLIGHT_MS = 650;

/** Returns a limit for each message that arrives in these steps and is more than a heartbeat. */
export function listFlightLimits(timeline: Timeline, firstStep: number, lastStep: number): SpeedLimit[] {
  const { index, spec } = timeline;
  const limits: SpeedLimit[] = [];

  for (let step = firstStep; step <= lastStep; step++) {
    const sendStep = index.sendStep(step);
    if (sendStep === null || isQuietStep(timeline, step)) continue;
    // A script's message waits until it is its turn.
    const startStep = isWithinScript(spec, step) ? step - 1 : sendStep;
    limits.push(...stretchTo(MIN_FLIGHT_MS, index.atUs(startStep), index.atUs(step)));
  }
  return limits;
}

/**
 * Returns the highest speed that the limits allow at a time. Outside its stretch, a limit rises with the distance. So
 * playback brakes and accelerates gradually, by a factor of e in `rampMs`, and no shorter frame can skip a stretch.
 */
export function getAllowedSpeed(limits: readonly SpeedLimit[], atUs: number, rampMs = RAMP_MS): number {
  let allowed = Infinity;
  for (const { fromUs, toUs, usPerMs } of limits) {
    const distanceUs = Math.max(0, fromUs - atUs, atUs - toUs);
    allowed = Math.min(allowed, usPerMs + distanceUs / rampMs);
  }
  return allowed;
}
