import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { clamp } from '#base/clamp.ts';
import type { Timeline } from '../timeline.ts';
import { type DrawnMoment, isInstantDelivery } from './message-progress.ts';
import { getAllowedSpeed, listFlightLimits } from './speed-limits.ts';

/** A glide plays the way between two moments in little time. Most of it goes to messages, and little to waiting. */

/** Wall-clock ms for a way on which no message matters. */
const WAITING_MS = 450;
/** Wall-clock ms in which a script's overdue message travels the rest of its path. */
const INSTANT_DELIVERY_MS = 350;
const MAX_GLIDE_MS = 3000;
/** The way back takes this share of the time. */
const BACKWARD_SHARE = 0.6;
/** A way of more steps would be a blur. */
const MAX_GLIDE_STEPS = 600;
const RAMP_MS = 60;
const KEYFRAME_INTERVAL_MS = 20;

export interface Glide {
  readonly durationMs: number;
  /** Returns the moment to draw after some wall-clock time. */
  readonly momentAt: (elapsedMs: number) => DrawnMoment;
}

interface Keyframe extends DrawnMoment {
  readonly ms: number;
}

/**
 * Plans the way between two simulated moments, in either direction. Null if it is too long, or nothing moves on it.
 * With `fixedMs`, it takes that long.
 */
export function planGlide(timeline: Timeline, from: DrawnMoment, to: DrawnMoment, fixedMs?: number): Glide | null {
  if (Math.abs(to.step - from.step) > MAX_GLIDE_STEPS) return null;

  const isBackward = to.step < from.step || to.atUs < from.atUs;
  const keyframes = isBackward ? listKeyframes(timeline, to, from) : listKeyframes(timeline, from, to);
  const fullMs = keyframes.at(-1)?.ms ?? 0;
  if (fullMs === 0) return null;

  const durationMs = fixedMs ?? Math.min(fullMs, MAX_GLIDE_MS) * (isBackward ? BACKWARD_SHARE : 1);
  const momentAt = (elapsedMs: number): DrawnMoment => {
    if (elapsedMs <= 0) return from;
    if (elapsedMs >= durationMs) return to;
    const share = elapsedMs / durationMs;
    return interpolate(keyframes, fullMs * (isBackward ? 1 - share : share));
  };
  return { durationMs, momentAt };
}

/** Each step has a keyframe at its start and at its end, so time passes only between keyframes of the same step. */
function listKeyframes(timeline: Timeline, first: DrawnMoment, last: DrawnMoment): Keyframe[] {
  const limits = listFlightLimits(timeline, first.step + 1, last.step);
  const waitingSpeed = (last.atUs - first.atUs) / WAITING_MS;
  const keyframes: Keyframe[] = [];
  let { atUs } = first;
  let ms = 0;

  for (let step = first.step; step <= last.step; step++) {
    keyframes.push({ ms, step, atUs });

    const endUs = step === last.step ? last.atUs : timeline.index.atUs(step + 1);
    while (atUs < endUs) {
      const speed = Math.min(waitingSpeed, getAllowedSpeed(limits, atUs, RAMP_MS));
      const nextUs = Math.min(endUs, atUs + speed * KEYFRAME_INTERVAL_MS);
      ms += (nextUs - atUs) / speed;
      atUs = nextUs;
      keyframes.push({ ms, step, atUs });
    }

    if (step < last.step && isInstantDelivery(timeline, step + 1)) {
      ms += INSTANT_DELIVERY_MS;
      keyframes.push({ ms, step, atUs, towardsNext: 1 });
    }
  }
  return keyframes;
}

function interpolate(keyframes: readonly Keyframe[], ms: number): DrawnMoment {
  const next = lowerBound(1, keyframes.length - 1, (index) => at(keyframes, index).ms < ms);
  const before = at(keyframes, next - 1);
  const after = at(keyframes, next);
  const share = clamp((ms - before.ms) / (after.ms - before.ms), 0, 1);

  const atUs = Math.round(before.atUs + share * (after.atUs - before.atUs));
  return { step: before.step, atUs, towardsNext: share * (after.towardsNext ?? 0) };
}
