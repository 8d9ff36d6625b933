import { scaleLinear, scaleLog } from 'd3';

/** Numbers along an edge of a plot. */
export interface PlotAxis {
  /** Where a value lies, in pixels. */
  readonly toPixel: (value: number) => number;
  readonly ticks: readonly Tick[];
}

interface Tick {
  readonly at: number;
  readonly text: string;
}

/** From this ratio of the largest to the smallest value on, an axis counts powers of ten. */
const LOG_SCALE_RATIO = 30;

/** An axis for these values between two edges. `most` ticks fit beside each other. */
export function createNumericAxis(
  values: readonly number[],
  [from, to]: readonly [number, number],
  maxTicks: number,
): PlotAxis {
  const found = values.filter((value) => Number.isFinite(value));
  const [low, high] = [Math.min(...found), Math.max(...found)];
  if (low > 0 && high / low >= LOG_SCALE_RATIO) {
    const scale = scaleLog([low, high], [from, to]);
    const format = scale.tickFormat(maxTicks, ',~r');
    const ticks = scale
      .ticks(maxTicks)
      .flatMap((value) => (format(value) === '' ? [] : [{ at: scale(value), text: format(value) }]));
    return { toPixel: (value) => scale(Math.max(value, scale.domain()[0] ?? low)), ticks };
  }
  const scale = scaleLinear([low > 0 && low < high / 2 ? 0 : low, high === low ? low + 1 : high], [from, to]).nice(
    maxTicks,
  );
  const format = scale.tickFormat(maxTicks);
  return { toPixel: scale, ticks: scale.ticks(maxTicks).map((value) => ({ at: scale(value), text: format(value) })) };
}

/** An axis that names just these values: those that somebody has chosen. */
export function createAxisWithTicksAt(
  values: readonly number[],
  edges: readonly [number, number],
  logScaleRatio = LOG_SCALE_RATIO,
): PlotAxis {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const isWide = low > 0 && high / low >= logScaleRatio;
  const scale = (isWide ? scaleLog : scaleLinear)([low, high === low ? low + 1 : high], edges);
  return { toPixel: scale, ticks: values.map((value) => ({ at: scale(value), text: String(value) })) };
}

/** An axis for values that are no numbers: each has a place of its own, by its place in the list. */
export function createCategoryAxis(names: readonly string[], [from, to]: readonly [number, number]): PlotAxis {
  const scale = scaleLinear([-0.5, names.length - 0.5], [from, to]);
  return { toPixel: scale, ticks: names.map((text, index) => ({ at: scale(index), text })) };
}
