import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { createWeakCache } from '#base/memoize.ts';
import { findLastScriptedStep, findScriptLine, isScriptScaffolding } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Maps virtual time to the axis of a diagram, and back. Both are in microseconds. */
export interface TimeScale {
  readonly toAxis: (atUs: number) => number;
  readonly toTime: (axisUs: number) => number;
  /** When each line of a script begins. Such an axis is labelled with lines. */
  readonly lineStarts?: readonly { readonly line: number; readonly atUs: number }[];
}

export const LINEAR_SCALE: TimeScale = { toAxis: (atUs) => atUs, toTime: (axisUs) => axisUs };

/** As long as a message of a script takes. */
const MAX_GAP_US = 2000;

const scriptScales = createWeakCache<Timeline, TimeScale>();

/** Returns a scale without the pauses in which a script waits for a timer. They would fill nearly the whole axis. */
export function getScriptScale(timeline: Timeline): TimeScale {
  const lastStep = Math.min(timeline.steps, findLastScriptedStep(timeline.spec));
  return scriptScales(timeline, [lastStep], () => createScriptScale(timeline, lastStep));
}

function createScriptScale({ spec, index }: Timeline, lastStep: number): TimeScale {
  const timesUs = [0];
  const positionsUs = [0];
  const lineStarts: { line: number; atUs: number }[] = [];

  for (let step = 1; step <= lastStep; step++) {
    const atUs = index.atUs(step);
    const gapUs = atUs - at(timesUs, timesUs.length - 1);
    if (gapUs > 0) {
      timesUs.push(atUs);
      positionsUs.push(at(positionsUs, positionsUs.length - 1) + Math.min(gapUs, MAX_GAP_US));
    }

    const line = findScriptLine(spec, step);
    if (line !== null && line !== lineStarts.at(-1)?.line && !isScriptScaffolding(spec, step))
      lineStarts.push({ line, atUs });
  }

  return {
    toAxis: (atUs) => interpolate(timesUs, positionsUs, atUs),
    toTime: (axisUs) => interpolate(positionsUs, timesUs, axisUs),
    lineStarts,
  };
}

/** Interpolates linearly between ascending points, and extrapolates with slope 1. */
function interpolate(inputs: readonly number[], outputs: readonly number[], input: number): number {
  const next = lowerBound(0, inputs.length, (position) => at(inputs, position) < input);
  const previous = Math.max(0, next - 1);
  const offset = input - at(inputs, previous);
  if (next === 0 || next === inputs.length) return at(outputs, previous) + offset;

  const slope = (at(outputs, next) - at(outputs, previous)) / (at(inputs, next) - at(inputs, previous));
  return at(outputs, previous) + offset * slope;
}
