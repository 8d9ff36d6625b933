import type { ColourToken, Figure, FigureMark, ShapeStyle, TextMark } from '../../picture/figure/mark.ts';
import { estimateMaxTextWidth } from '../../picture/figure/subject.ts';
import type { Point, Size } from '../../picture/layout/point.ts';
import type { Messages } from '../../texts/index.ts';
import { fillTemplate } from '../../texts/text.ts';
import { type Axis, axisFor, axisOfNames, axisOfValues } from './axes.ts';
import type { Advice } from './model/advice.ts';
import type { Experiment } from './model/experiment.ts';
import type { PublishedPoint } from './model/figures.ts';
import { isSpread, MEASURES } from './model/measures.ts';
import { quantile, summaryOf } from './model/results.ts';
import { type SettingValue, valueText } from './model/settings.ts';
import { curveText, durationText, legendText, settingText } from './say.ts';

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
  /** A value of `x` that is to be seen, what the legend says of it, and what stands there beside each curve. */
  readonly marked?: { readonly value: number; readonly label: string; readonly beside: readonly string[] } | undefined;
  /** The plot ends at this height. A curve that is higher comes down from the top. */
  readonly most?: number | undefined;
  /** Stretches of `x`, one after the other from the left edge on. Each ends between two values. `x` then counts powers of ten. */
  readonly zones?: readonly Zone[] | undefined;
}

interface Zone {
  readonly between: readonly [number, number];
  /** What it is called, in several ways from the fullest to the shortest. */
  readonly labels: readonly string[];
}

interface Curve {
  readonly label: string;
  readonly points: readonly Point[];
  /** What others have found, drawn as circles. */
  readonly published: readonly Point[];
}

/** Each curve has an ink and a dash of its own, so that it can be told from the others in grey, too. */
const STYLES: readonly { readonly stroke: ColourToken; readonly dash?: readonly number[] }[] = [
  { stroke: 'term-2' },
  { stroke: 'term-6', dash: [10, 4] },
  { stroke: 'term-4', dash: [3, 4] },
  { stroke: 'term-7', dash: [12, 4, 3, 4] },
  { stroke: 'text', dash: [6, 3] },
  { stroke: 'text-3' },
];
const MARKED = { stroke: 'accent', thickness: 2 } as const;
const TEXT = 14;
const LINE = 20;
const SAMPLE = 34;
const EDGE = 16;

export function plotFigure(plot: Plot, { width, height }: Size): Figure {
  const legend = legendOf(plot, width);
  const top = legend.height + LINE + 6;
  const bottom = height - 2 * LINE - 8;
  const points = plot.curves.flatMap((curve) => [...curve.points, ...curve.published]);
  const y = axisFor(plot.most === undefined ? points.map((point) => point.y) : [0, plot.most], [bottom, top], 5);
  const left = EDGE + 6 + Math.max(...y.ticks.map(({ text }) => estimateMaxTextWidth(text, TEXT)));
  const edges = [left, width - 2 * EDGE] as const;
  const most = Math.max(2, Math.floor(width / 90));
  const x = plot.names
    ? axisOfNames(plot.names, edges)
    : plot.values
      ? axisOfValues(plot.values, edges, plot.zones && 1)
      : axisFor(
          points.map((point) => point.x),
          edges,
          most,
        );
  const zones = zoneMarks(plot, x, left, [top, bottom]);
  const marks: FigureMark[] = [
    ...legend.marks,
    text({ x: EDGE, y: top - 12 }, plot.y, 'start', 'text-2'),
    text({ x: edges[1], y: height - 6 }, plot.x, 'end', 'text-2'),
    ...zones.grounds,
    ...grid(x, y, edges, [top, bottom]),
    ...plot.curves.flatMap((curve, nth) => curveMarks(curve, nth, x, y, top)),
    ...zones.labels,
    ...markedMarks(plot, x, y, [top, bottom], edges[1]),
    ...choices(plot, x, [top, bottom]),
  ];
  return { title: plot.title, width, height, marks };
}

/** The same plot with larger letters and lines, for a room or a slide. */
export function enlarged(plot: Plot, { width, height }: Size, factor: number): Figure {
  const { title, marks } = plotFigure(plot, { width: width / factor, height: height / factor });
  return { title, width, height, marks: [{ kind: 'group', x: 0, y: 0, scale: factor, marks }] };
}

function text(at: Point, words: string, anchor: NonNullable<TextMark['anchor']>, ink: ColourToken = 'text'): TextMark {
  return { kind: 'text', ...at, text: words, size: TEXT, anchor, ink };
}

function line(
  from: readonly [x: number, y: number],
  to: readonly [x: number, y: number],
  look: ShapeStyle,
): FigureMark {
  return { kind: 'line', points: [from, to].map(([x, y]) => ({ x, y })), ...look };
}

function grid(
  x: Axis,
  y: Axis,
  [left, right]: readonly [number, number],
  [top, bottom]: readonly [number, number],
): FigureMark[] {
  const rows = y.ticks.flatMap(({ at, text: label }): FigureMark[] => [
    ...(at >= top - 1 ? [line([left, at], [right, at], { stroke: 'line' })] : []),
    text({ x: left - 6, y: at + 5 }, label, 'end'),
  ]);
  let free = -Infinity;
  const columns = x.ticks.flatMap(({ at, text: label }): FigureMark[] => {
    const half = estimateMaxTextWidth(label, TEXT) / 2;
    const tick = line([at, bottom], [at, bottom + 5], { stroke: 'line-strong' });
    if (at - half < free) return [tick];
    free = at + half + 8;
    return [tick, text({ x: at, y: bottom + LINE }, label, 'middle')];
  });
  return [...rows, ...columns, line([left, bottom], [right, bottom], { stroke: 'line-strong' })];
}

type Span = readonly [top: number, bottom: number];

/** A shaded ground for each zone, and the fullest of its labels that fits on it. */
function zoneMarks({ zones = [] }: Plot, x: Axis, left: number, [top, bottom]: Span) {
  const ends = zones.map(({ between: [from, to] }) => (x.place(from) + x.place(to)) / 2);
  const grounds = ends.map((end, nth): FigureMark => {
    const begin = ends[nth - 1] ?? left;
    const fill = (zones.length - nth) % 2 === 0 ? 'line' : 'region';
    return { kind: 'rect', x: begin, y: top, width: end - begin, height: bottom - top, fill };
  });
  const labels = zones.flatMap(({ labels: forms }, nth) => {
    const [begin, end] = [ends[nth - 1] ?? left, ends[nth] ?? left];
    const fits = (lines: readonly string[]): boolean =>
      lines.length <= MOST_LINES && lines.every((one) => estimateMaxTextWidth(one, TEXT) <= end - begin - 8);
    const lines = forms.map((form) => wrapped(form, end - begin - 8)).find(fits) ?? [];
    return lines.map((one, row) => text({ x: (begin + end) / 2, y: top + LINE + row * (LINE - 2) }, one, 'middle'));
  });
  return { grounds, labels };
}

const MOST_LINES = 4;

function wrapped(words: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of words.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && estimateMaxTextWidth(longer, TEXT) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** A line at the marked value, with a dot and a label on each curve. Labels move down where they would cover each other. */
function markedMarks({ marked, curves }: Plot, x: Axis, y: Axis, [top, bottom]: Span, right: number): FigureMark[] {
  if (marked === undefined) return [];
  const at = x.place(marked.value);
  const dots = curves
    .map(({ points }, nth) => {
      const value = points.find((point) => point.x === marked.value)?.y ?? 0;
      return { y: Math.max(top, y.place(value)), label: marked.beside[nth] ?? '' };
    })
    .sort((a, b) => a.y - b.y);
  const isAtEdge = dots.some(({ label }) => at + 10 + estimateMaxTextWidth(label, TEXT) > right);
  let free = top;
  const marks = dots.flatMap(({ y: dotY, label }): FigureMark[] => {
    free = Math.max(free + TEXT + 2, Math.min(dotY + LINE, bottom - 4));
    const said = text({ x: at + (isAtEdge ? -10 : 10), y: free }, label, isAtEdge ? 'end' : 'start', 'accent-text');
    const dot: FigureMark = { kind: 'circle', x: at, y: dotY, radius: 5, fill: 'accent', stroke: 'paper' };
    return [dot, { ...said, isStrong: true, hasHalo: true }];
  });
  return [line([at, top], [at, bottom], MARKED), ...marks];
}

/** Where a value is marked, a click chooses another one. */
function choices({ marked, values = [] }: Plot, x: Axis, [top, bottom]: Span): FigureMark[] {
  return (marked === undefined ? [] : values).map((value, nth): FigureMark => {
    const halfwayTo = (other = value): number => (x.place(value) + x.place(other)) / 2;
    const [from, to] = [halfwayTo(values[nth - 1]), halfwayTo(values[nth + 1])];
    const attributes = { 'data-value': value, pointerEvents: 'all', cursor: 'pointer' };
    return { kind: 'rect', x: from, y: top, width: to - from, height: bottom - top + LINE, attributes };
  });
}

/** The parts of a line below the top. Where it is too high to be seen, it meets the top halfway to the next point. */
function below(points: readonly Point[], top: number): readonly (readonly Point[])[] {
  const parts: Point[][] = [[]];
  for (const [nth, point] of points.entries()) {
    const before = points[nth - 1] ?? point;
    const [isSeen, wasSeen] = [point.y >= top - 1, before.y >= top - 1];
    if (isSeen && !wasSeen) parts.push([]);
    if (isSeen !== wasSeen) parts.at(-1)?.push({ x: (before.x + point.x) / 2, y: top });
    if (isSeen) parts.at(-1)?.push(point);
  }
  return parts.filter(({ length }) => length > 0);
}

function curveMarks({ points, published }: Curve, nth: number, x: Axis, y: Axis, top: number): FigureMark[] {
  const style = STYLES[nth % STYLES.length];
  const placed = (point: Point): Point => ({ x: x.place(point.x), y: y.place(point.y) });
  const shown = points.filter((point) => Number.isFinite(point.x) && Number.isFinite(point.y)).map(placed);
  const circles = published.map(
    (point): FigureMark => ({
      kind: 'circle',
      ...placed(point),
      radius: 4,
      fill: 'paper',
      stroke: style?.stroke ?? 'text',
      thickness: 2,
    }),
  );
  const lines = below(shown, top).map((part): FigureMark => ({ kind: 'line', points: part, ...style, thickness: 3 }));
  return [...lines, ...circles];
}

/** A sample of each curve with its name, as many in a line as fit. */
function legendOf(
  { legend, curves, marked, note }: Plot,
  width: number,
): { readonly height: number; readonly marks: readonly FigureMark[] } {
  const marks: FigureMark[] = [];
  let [x, y] = [EDGE, LINE];
  if (legend !== undefined) {
    marks.push(text({ x, y }, legend, 'start', 'text-2'));
    x += estimateMaxTextWidth(legend, TEXT) + 12;
  }
  const samples = [
    ...curves.map(({ label }, nth) => ({ label, ...STYLES[nth % STYLES.length], thickness: 3 })),
    ...(marked === undefined ? [] : [{ label: marked.label, ...MARKED }]),
  ];
  for (const { label, ...style } of samples) {
    const wide = SAMPLE + 6 + estimateMaxTextWidth(label, TEXT) + 18;
    if (x > EDGE && x + wide > width) [x, y] = [EDGE, y + LINE];
    marks.push(line([x, y - 5], [x + SAMPLE, y - 5], style));
    marks.push(text({ x: x + SAMPLE + 6, y }, label, 'start'));
    x += wide;
  }
  if (note !== undefined) {
    if (x + estimateMaxTextWidth(note, TEXT) > width) [x, y] = [EDGE, y + LINE];
    marks.push(text({ x, y }, note, 'start', 'text-2'));
  }
  return { height: y + 8, marks };
}

/** The numbers of all runs, by point, and what others have published about the same question. */
export interface Measured {
  readonly experiment: Experiment;
  readonly numbers: readonly Float64Array[];
  readonly published?: readonly (readonly PublishedPoint[])[] | undefined;
  /** Which timeout is recommended, and another one that somebody wants to see. */
  readonly advice?: Advice | null;
  readonly chosenMs?: number | undefined;
}

const STEPS = 200;
/** The few slowest runs would press the others against the edge. */
const SHOWN = 0.995;

export function experimentPlot(measured: Measured, text: Messages): Plot {
  const { experiment, numbers, published = [] } = measured;
  const { measure, vary } = experiment;
  const { measures, units, shareOfRuns, publishedPoints } = text.experiments;
  const title = measures[measure];
  const { unit } = MEASURES[measure];
  const named = unit === 'leaderLost' ? units[unit] : `${title} (${units[unit]})`;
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
    ...cliffsOf(measured, text),
  };
}

/** Beyond a cliff a timeout costs a million times as much. On a scale that reaches so far, all that work would look alike. */
function cliffsOf({ advice = null, chosenMs }: Measured, text: Messages): Partial<Plot> {
  if (advice === null) return {};
  const { recommended, tried, cliffs } = advice;
  const { experiments: words } = text;
  const shown = tried.find(({ timeoutMs }) => timeoutMs === chosenMs) ?? recommended;
  const { timeoutMs: value, seconds, secondsIfSlower, secondsIfSlowest } = shown;
  const longest = Math.min(tried.at(-1)?.secondsIfSlowest ?? 0, 3 * recommended.secondsIfSlowest);
  return {
    most: 1.2 * Math.max(recommended.secondsIfSlowest, longest),
    marked: {
      value,
      label: shown === recommended ? words.recommendedHere : words.chosenHere,
      beside: [seconds, secondsIfSlower, secondsIfSlowest].map((one) => durationText(one, text)),
    },
    zones: cliffs.map(({ slowdown: factor, tooShortMs, worksMs }) => ({
      between: [tooShortMs, worksMs],
      labels:
        factor === 1
          ? [words.tooShort]
          : [fillTemplate(words.tooShortIf, { factor }), fillTemplate(words.tooShortAt, { factor })],
    })),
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
