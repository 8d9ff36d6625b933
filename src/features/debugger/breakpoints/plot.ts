import { curveStepAfter, line, scaleLinear } from 'd3';
import type { Size } from '#picture/layout/point.ts';

/** A value that holds from `atUs` until the next point. */
export interface PlotPoint {
  readonly atUs: number;
  readonly value: number | string | boolean | null | undefined;
}

const PADDING = 3;

/** Maps a time to its x in a plot of a run that ends at `endUs`. */
export function timeToPlotX({ width }: Size, endUs: number, atUs: number): number {
  return scaleLinear([0, Math.max(1, endUs)], [0, width])(atUs);
}

/**
 * Returns the SVG path of a step plot. Numbers and booleans are plotted by value. Any other value, such as `none`, gets
 * its own level below them, in order of appearance. Points within half a pixel of each other are merged.
 */
export function buildStepPlotPath(points: readonly PlotPoint[], size: Size, endUs: number): string {
  const levels = createLevelScale(points);
  const heights = points.map(({ value }) => levels(value));
  const low = Math.min(...heights);
  const y = scaleLinear([low, Math.max(low + 1, ...heights)], [size.height - PADDING, PADDING]);
  const byHalfPixel = new Map<number, [number, number]>();
  points.forEach(({ atUs }, index) => {
    const x = timeToPlotX(size, endUs, atUs);
    byHalfPixel.set(Math.floor(2 * x), [x, y(heights[index] ?? low)]);
  });
  const path = [...byHalfPixel.values()];
  const last = path.at(-1);
  return line().curve(curveStepAfter)(last === undefined ? path : [...path, [size.width, last[1]]]) ?? '';
}

function createLevelScale(points: readonly PlotPoint[]): (value: PlotPoint['value']) => number {
  const values = [...new Set(points.map(({ value }) => value))];
  const numbers = values.filter(isNumeric).map(Number);
  const others = values.filter((value) => !isNumeric(value));

  const lowestNumber = numbers.length === 0 ? 0 : Math.min(...numbers);
  const lowestLevel = lowestNumber - others.length;
  return (value) => (isNumeric(value) ? Number(value) : lowestLevel + others.indexOf(value));
}

function isNumeric(value: PlotPoint['value']): boolean {
  return typeof value === 'number' || typeof value === 'boolean';
}
