import { scaleLinear, scaleLog } from 'd3';
import type { Figure, Ink, Look, Mark, TextMark } from '../../picture/figure/mark.ts';
import { widthOf } from '../../picture/figure/subject.ts';
import type { Point, Size } from '../../picture/layout/point.ts';
import type { Messages } from '../../texts/index.ts';
import type { Experiment } from './model/experiment.ts';
import type { PublishedPoint } from './model/figures.ts';
import { isSpread, MEASURES } from './model/measures.ts';
import { quantile, summaryOf } from './model/results.ts';
import { type SettingValue, valueText } from './model/settings.ts';
import { curveText, legendText, settingText } from './say.ts';

/** Numbers as curves. */
export interface Plot {
  readonly title: string;
  /** What the names of the curves are about. */
  readonly legend?: string | undefined;
  readonly x: string;
  readonly y: string;
  /** The values that somebody has chosen for the bottom. */
  readonly values?: readonly number[] | undefined;
  /** What stands at 0, 1 and so on, if they are no numbers. */
  readonly names?: readonly string[] | undefined;
  readonly curves: readonly Curve[];
  /** What else there is to know about the curves. */
  readonly note?: string | undefined;
  /** A value of `x` that is to be seen, and what the legend says of it. */
  readonly marked?: { readonly value: number; readonly label: string } | undefined;
}

interface Curve {
  readonly label: string;
  readonly points: readonly Point[];
  /** What others have found, drawn as circles. */
  readonly published: readonly Point[];
}

/** Each curve has an ink and a dash of its own, so that it can be told from the others in grey, too. */
const STYLES: readonly { readonly stroke: Ink; readonly dash?: readonly number[] }[] = [
  { stroke: 'term-2' },
  { stroke: 'term-6', dash: [10, 4] },
  { stroke: 'term-4', dash: [3, 4] },
  { stroke: 'term-7', dash: [12, 4, 3, 4] },
  { stroke: 'text', dash: [6, 3] },
  { stroke: 'text-3' },
];
const MARKED = { stroke: 'text', thickness: 2, dash: [2, 5] } as const;
const TEXT = 14;
const LINE = 20;
const SAMPLE = 34;
const EDGE = 16;

export function plotFigure(plot: Plot, { width, height }: Size): Figure {
  const legend = legendOf(plot, width);
  const top = legend.height + LINE + 6;
  const bottom = height - 2 * LINE - 8;
  const points = plot.curves.flatMap((curve) => [...curve.points, ...curve.published]);
  const y = axisFor(
    points.map((point) => point.y),
    [bottom, top],
    5,
  );
  const left = EDGE + 6 + Math.max(...y.ticks.map(({ text }) => widthOf(text, TEXT)));
  const edges = [left, width - 2 * EDGE] as const;
  const most = Math.max(2, Math.floor(width / 90));
  const x = plot.names
    ? axisOfNames(plot.names, edges)
    : plot.values
      ? axisOfValues(plot.values, edges)
      : axisFor(
          points.map((point) => point.x),
          edges,
          most,
        );
  const marks: Mark[] = [
    ...legend.marks,
    text({ x: EDGE, y: top - 12 }, plot.y, 'start', 'text-2'),
    text({ x: edges[1], y: height - 6 }, plot.x, 'end', 'text-2'),
    ...grid(x, y, edges, [top, bottom]),
    ...markedLine(plot, x, [top, bottom]),
    ...plot.curves.flatMap((curve, nth) => curveMarks(curve, nth, x, y)),
  ];
  return { title: plot.title, width, height, marks };
}

/** The same plot with larger letters and lines, for a room or a slide. */
export function enlarged(plot: Plot, { width, height }: Size, factor: number): Figure {
  const { title, marks } = plotFigure(plot, { width: width / factor, height: height / factor });
  return { title, width, height, marks: [{ kind: 'group', x: 0, y: 0, scale: factor, marks }] };
}

function text(at: Point, words: string, anchor: NonNullable<TextMark['anchor']>, ink: Ink = 'text'): TextMark {
  return { kind: 'text', ...at, text: words, size: TEXT, anchor, ink };
}

function line(from: readonly [x: number, y: number], to: readonly [x: number, y: number], look: Look): Mark {
  return { kind: 'line', points: [from, to].map(([x, y]) => ({ x, y })), ...look };
}

function grid(
  x: Axis,
  y: Axis,
  [left, right]: readonly [number, number],
  [top, bottom]: readonly [number, number],
): Mark[] {
  const rows = y.ticks.flatMap(({ at, text: label }): Mark[] => [
    ...(at >= top - 1 ? [line([left, at], [right, at], { stroke: 'line' })] : []),
    text({ x: left - 6, y: at + 5 }, label, 'end'),
  ]);
  let free = -Infinity;
  const columns = x.ticks.flatMap(({ at, text: label }): Mark[] => {
    const half = widthOf(label, TEXT) / 2;
    const tick = line([at, bottom], [at, bottom + 5], { stroke: 'line-strong' });
    if (at - half < free) return [tick];
    free = at + half + 8;
    return [tick, text({ x: at, y: bottom + LINE }, label, 'middle')];
  });
  return [...rows, ...columns, line([left, bottom], [right, bottom], { stroke: 'line-strong' })];
}

function markedLine({ marked }: Plot, x: Axis, [top, bottom]: readonly [number, number]): Mark[] {
  if (marked === undefined) return [];
  const at = x.place(marked.value);
  return [line([at, top], [at, bottom], MARKED)];
}

function curveMarks({ points, published }: Curve, nth: number, x: Axis, y: Axis): Mark[] {
  const style = STYLES[nth % STYLES.length];
  const placed = (point: Point): Point => ({ x: x.place(point.x), y: y.place(point.y) });
  const shown = points.filter((point) => Number.isFinite(point.x) && Number.isFinite(point.y)).map(placed);
  const circles = published.map(
    (point): Mark => ({
      kind: 'circle',
      ...placed(point),
      radius: 4,
      fill: 'paper',
      stroke: style?.stroke ?? 'text',
      thickness: 2,
    }),
  );
  return [{ kind: 'line', points: shown, ...style, thickness: 3 }, ...circles];
}

/** A sample of each curve with its name, as many in a line as fit. */
function legendOf(
  { legend, curves, marked, note }: Plot,
  width: number,
): { readonly height: number; readonly marks: readonly Mark[] } {
  const marks: Mark[] = [];
  let [x, y] = [EDGE, LINE];
  if (legend !== undefined) {
    marks.push(text({ x, y }, legend, 'start', 'text-2'));
    x += widthOf(legend, TEXT) + 12;
  }
  const samples = [
    ...curves.map(({ label }, nth) => ({ label, ...STYLES[nth % STYLES.length], thickness: 3 })),
    ...(marked === undefined ? [] : [{ label: marked.label, ...MARKED }]),
  ];
  for (const { label, ...style } of samples) {
    const wide = SAMPLE + 6 + widthOf(label, TEXT) + 18;
    if (x > EDGE && x + wide > width) [x, y] = [EDGE, y + LINE];
    marks.push(line([x, y - 5], [x + SAMPLE, y - 5], style));
    marks.push(text({ x: x + SAMPLE + 6, y }, label, 'start'));
    x += wide;
  }
  if (note !== undefined) {
    if (x + widthOf(note, TEXT) > width) [x, y] = [EDGE, y + LINE];
    marks.push(text({ x, y }, note, 'start', 'text-2'));
  }
  return { height: y + 8, marks };
}

/** Numbers along an edge of a plot. */
interface Axis {
  /** Where a value lies, in pixels. */
  readonly place: (value: number) => number;
  readonly ticks: readonly Tick[];
}

interface Tick {
  readonly at: number;
  readonly text: string;
}

/** From this ratio of the largest to the smallest value on, an axis counts powers of ten. */
const WIDE = 30;

/** An axis for these values between two edges. `most` ticks fit beside each other. */
function axisFor(values: readonly number[], [from, to]: readonly [number, number], most: number): Axis {
  const found = values.filter((value) => Number.isFinite(value));
  const [low, high] = [Math.min(...found), Math.max(...found)];
  if (low > 0 && high / low >= WIDE) {
    const scale = scaleLog([low, high], [from, to]);
    const format = scale.tickFormat(most, ',~r');
    const ticks = scale
      .ticks(most)
      .flatMap((value) => (format(value) === '' ? [] : [{ at: scale(value), text: format(value) }]));
    return { place: (value) => scale(Math.max(value, scale.domain()[0] ?? low)), ticks };
  }
  const scale = scaleLinear([low > 0 && low < high / 2 ? 0 : low, high === low ? low + 1 : high], [from, to]).nice(
    most,
  );
  const format = scale.tickFormat(most);
  return { place: scale, ticks: scale.ticks(most).map((value) => ({ at: scale(value), text: format(value) })) };
}

/** An axis that names just these values: those that somebody has chosen. */
function axisOfValues(values: readonly number[], edges: readonly [number, number]): Axis {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const isWide = low > 0 && high / low >= WIDE;
  const scale = (isWide ? scaleLog : scaleLinear)([low, high === low ? low + 1 : high], edges);
  return { place: scale, ticks: values.map((value) => ({ at: scale(value), text: String(value) })) };
}

/** An axis for values that are no numbers: each has a place of its own, by its place in the list. */
function axisOfNames(names: readonly string[], [from, to]: readonly [number, number]): Axis {
  const scale = scaleLinear([-0.5, names.length - 0.5], [from, to]);
  return { place: scale, ticks: names.map((text, place) => ({ at: scale(place), text })) };
}

/** The numbers of all runs, by point, and what others have published about the same question. */
export interface Measured {
  readonly experiment: Experiment;
  readonly numbers: readonly Float64Array[];
  readonly published?: readonly (readonly PublishedPoint[])[] | undefined;
  /** The value that is recommended. */
  readonly marked?: number | undefined;
}

const STEPS = 200;
/** The few slowest runs would press the others against the edge. */
const SHOWN = 0.995;

export function experimentPlot({ experiment, numbers, published = [], marked }: Measured, text: Messages): Plot {
  const { measure, vary } = experiment;
  const { measures, units, shareOfRuns, publishedPoints, recommendedHere } = text.experiments;
  const title = measures[measure];
  const named = `${title} (${units[MEASURES[measure].unit]})`;
  const isSpreadOut = vary.length < 2 && isSpread(measure);
  const series = isSpreadOut || vary.length === 2 ? vary[0] : undefined;
  const curvesOf = (points: readonly (readonly Point[])[]): Curve[] =>
    points.map((own, nth) => {
      const value = series?.values[nth];
      const label = series === undefined || value === undefined ? title : curveText(series.setting, value, text);
      return { label, points: own, published: published[nth] ?? [] };
    });
  const legend = series === undefined ? undefined : legendText(series.setting, text);
  const note = published.length > 0 ? publishedPoints : undefined;
  if (isSpreadOut) return { title, legend, note, x: named, y: shareOfRuns, curves: curvesOf(numbers.map(spreadOf)) };
  const along = vary.at(-1);
  const values = along?.values ?? [0];
  const areNumbers = values.every((value) => typeof value === 'number');
  const means = (series?.values ?? [0]).map((_, nth) => meansOf(numbers, values, nth * values.length));
  return {
    title,
    legend,
    note,
    x: along === undefined ? '' : settingText(along.setting, text),
    y: named,
    values: areNumbers ? values : undefined,
    names: areNumbers ? undefined : values.map((value) => valueText(value).replace('..', '–')),
    curves: curvesOf(means),
    marked: marked === undefined ? undefined : { value: marked, label: recommendedHere },
  };
}

/** By when which share of the runs was over. */
function spreadOf(numbers: Float64Array): readonly Point[] {
  const sorted = numbers.slice().sort();
  return Array.from({ length: STEPS + 1 }, (_, step) => {
    const share = (SHOWN * step) / STEPS;
    return { x: quantile(sorted, share), y: share };
  });
}

function meansOf(numbers: Measured['numbers'], values: readonly SettingValue[], first: number): readonly Point[] {
  return values.flatMap((value, place) => {
    const some = numbers[first + place];
    if (some === undefined || some.length === 0) return [];
    return [{ x: typeof value === 'number' ? value : place, y: summaryOf(some).mean }];
  });
}
