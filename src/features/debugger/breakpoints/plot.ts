import { curveStepAfter, line, scaleLinear } from 'd3';
import type { HistoryCall } from '#engine/safety/history.ts';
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

/** The bar for one operation, from call to return. `start` and `end` are fractions of the width. */
interface Span {
  readonly call: HistoryCall;
  readonly lane: number;
  readonly start: number;
  readonly end: number;
  /** True if the operation has not returned or its outcome is unknown, so that it may take effect at any later time. */
  readonly isOpen: boolean;
}

export interface OperationHistoryLayout {
  /** The clients, one per lane. */
  readonly clients: readonly number[];
  readonly spans: readonly Span[];
}

/** Lays out the latest operations as bars from the first of their calls until now, with one lane per client. */
export function layOutOperationHistory(
  history: readonly HistoryCall[],
  nowUs: number,
  maxSpans: number,
): OperationHistoryLayout {
  const sorted = [...history].sort(
    (a, b) => a.calledAtUs - b.calledAtUs || a.client - b.client || a.request - b.request,
  );
  const shown = sorted.slice(-maxSpans);

  const fromUs = shown[0]?.calledAtUs ?? 0;
  const lengthUs = Math.max(1, nowUs - fromUs);
  const clients = [...new Set(shown.map(({ client }) => client))].sort((a, b) => a - b);
  const spans = shown.map((call) => ({
    call,
    lane: clients.indexOf(call.client),
    start: (call.calledAtUs - fromUs) / lengthUs,
    end: Math.min(1, (call.returnedAtUs - fromUs) / lengthUs),
    isOpen: call.returnedAtUs === Infinity,
  }));
  return { clients, spans };
}
