import { clamp } from '#base/clamp.ts';
import type { Point, Size } from '#picture/layout/point.ts';
import { estimateMaxTextWidth } from '#picture/layout/text-metrics.ts';
import type { ColourToken, Figure, FigureMark, ShapeStyle, TextMark } from '#picture/marks/mark.ts';
import { fillTemplate } from '#texts/template.ts';
import { createAxisWithTicksAt, createCategoryAxis, createNumericAxis, type PlotAxis } from './axes.ts';
import { formatCurveLabel, formatLegendCaption, formatLongDuration, getSettingLabel } from './describe.ts';
import type { Experiment } from './model/experiment.ts';
import type { PublishedDataPoint } from './model/figures.ts';
import { EXPERIMENT_MEASURES, isDistributionMeasure } from './model/measures.ts';
import { computeMeasurementStatistics, quantile } from './model/results.ts';
import { formatSettingValue, type SettingValue } from './model/settings.ts';
import type { ElectionTimeoutAdvice } from './model/timeout-advice.ts';
import type { ExperimentTexts } from './texts/index.ts';

/** The data and labels of a line plot. */
export interface LinePlot {
  readonly title: string;
  /** The caption in front of the curve names in the legend. */
  readonly legend?: string | undefined;
  readonly x: string;
  readonly y: string;
  /** The values at which the x axis has its ticks. */
  readonly values?: readonly number[] | undefined;
  /** The labels for x = 0, 1 and so on, if the x values are not numeric. */
  readonly names?: readonly string[] | undefined;
  readonly curves: readonly Curve[];
  /** An additional remark in the legend. */
  readonly note?: string | undefined;
  /** A highlighted x value, with its legend label and the text next to each curve. */
  readonly marked?: { readonly value: number; readonly label: string; readonly beside: readonly string[] } | undefined;
  /** The top of the y axis. Curves are clipped above it. */
  readonly maxY?: number | undefined;
  /**
   * Consecutive shaded x ranges from the left edge, each ending between two values. They make the x axis logarithmic.
   */
  readonly zones?: readonly Zone[] | undefined;
}

interface Zone {
  readonly between: readonly [number, number];
  /** Alternative labels, from the longest to the shortest. */
  readonly labels: readonly string[];
}

interface Curve {
  readonly label: string;
  readonly points: readonly Point[];
  /** Published reference data, drawn as circles. */
  readonly published: readonly Point[];
}

/** Each curve has its own colour and dash pattern, so that curves are distinguishable in greyscale too. */
const CURVE_STYLES: readonly { readonly stroke: ColourToken; readonly dash?: readonly number[] }[] = [
  { stroke: 'term-2' },
  { stroke: 'term-5', dash: [10, 4] },
  { stroke: 'edge-3', dash: [3, 4] },
  { stroke: 'term-6', dash: [12, 4, 3, 4] },
  { stroke: 'text', dash: [6, 3] },
  { stroke: 'text-3' },
];
const MARKER_STYLE = { stroke: 'accent', thickness: 2 } as const;
const FONT_SIZE = 14;
const LINE_HEIGHT = 20;
const LEGEND_SAMPLE_WIDTH = 34;
const MARGIN = 16;

export function layOutLinePlot(plot: LinePlot, { width, height }: Size): Figure {
  const legend = layOutLegend(plot, width);
  const top = legend.height + LINE_HEIGHT + 6;
  const bottom = height - 2 * LINE_HEIGHT - 8;

  const points = plot.curves.flatMap((curve) => [...curve.points, ...curve.published]);
  const y = createNumericAxis(
    plot.maxY === undefined ? points.map((point) => point.y) : [0, plot.maxY],
    [bottom, top],
    5,
  );

  const left = MARGIN + 6 + Math.max(...y.ticks.map(({ text }) => estimateMaxTextWidth(text, FONT_SIZE)));
  const edges = [left, width - 2 * MARGIN] as const;
  const maxTicks = Math.max(2, Math.floor(width / 90));
  let x: PlotAxis;
  if (plot.names) x = createCategoryAxis(plot.names, edges);
  else if (plot.values) x = createAxisWithTicksAt(plot.values, edges, plot.zones && 1);
  else {
    const xs = points.map((point) => point.x);
    x = createNumericAxis(xs, edges, maxTicks);
  }

  const zones = zoneMarks(plot, x, left, [top, bottom]);
  const marks: FigureMark[] = [
    ...legend.marks,
    text({ x: MARGIN, y: top - 12 }, plot.y, 'start', 'text-2'),
    text({ x: edges[1], y: height - 6 }, plot.x, 'end', 'text-2'),
    ...zones.grounds,
    ...gridMarks(x, y, edges, [top, bottom]),
    ...plot.curves.flatMap((curve, index) => curveMarks(curve, index, x, y, top)),
    ...zones.labels,
    ...markerMarks(plot, x, y, [top, bottom], edges[1]),
    ...clickTargetMarks(plot, x, [top, bottom]),
  ];
  return { title: plot.title, width, height, marks };
}

/** Lays out the plot with larger text and lines, for presentation mode or slides. */
export function layOutEnlargedLinePlot(plot: LinePlot, { width, height }: Size, factor: number): Figure {
  const { title, marks } = layOutLinePlot(plot, { width: width / factor, height: height / factor });
  return { title, width, height, marks: [{ kind: 'group', x: 0, y: 0, scale: factor, marks }] };
}

function text(
  at: Point,
  content: string,
  anchor: NonNullable<TextMark['anchor']>,
  ink: ColourToken = 'text',
): TextMark {
  return { kind: 'text', ...at, text: content, size: FONT_SIZE, anchor, ink };
}

function line(
  from: readonly [x: number, y: number],
  to: readonly [x: number, y: number],
  style: ShapeStyle,
): FigureMark {
  return { kind: 'line', points: [from, to].map(([x, y]) => ({ x, y })), ...style };
}

function gridMarks(
  x: PlotAxis,
  y: PlotAxis,
  [left, right]: readonly [number, number],
  [top, bottom]: readonly [number, number],
): FigureMark[] {
  const rows = y.ticks.flatMap(({ at, text: label }): FigureMark[] => [
    ...(at >= top - 1 ? [line([left, at], [right, at], { stroke: 'line' })] : []),
    text({ x: left - 6, y: at + 5 }, label, 'end'),
  ]);

  let free = -Infinity;
  const columns = x.ticks.flatMap(({ at, text: label }): FigureMark[] => {
    const half = estimateMaxTextWidth(label, FONT_SIZE) / 2;
    const tick = line([at, bottom], [at, bottom + 5], { stroke: 'line-strong' });
    if (at - half < free) return [tick];
    free = at + half + 8;
    return [tick, text({ x: at, y: bottom + LINE_HEIGHT }, label, 'middle')];
  });

  return [...rows, ...columns, line([left, bottom], [right, bottom], { stroke: 'line-strong' })];
}

type Span = readonly [top: number, bottom: number];

/** Returns a shaded background for each zone, and the longest of its labels that fits. */
function zoneMarks({ zones = [] }: LinePlot, x: PlotAxis, left: number, [top, bottom]: Span) {
  const ends = zones.map(({ between: [from, to] }) => (x.toPixel(from) + x.toPixel(to)) / 2);
  const grounds = ends.map((end, index): FigureMark => {
    const begin = ends[index - 1] ?? left;
    const fill = (zones.length - index) % 2 === 0 ? 'line' : 'region';
    return { kind: 'rect', x: begin, y: top, width: end - begin, height: bottom - top, fill };
  });

  const labels = zones.flatMap(({ labels: forms }, index) => {
    const begin = ends[index - 1] ?? left;
    const end = ends[index] ?? left;
    const fits = (lines: readonly string[]): boolean =>
      lines.length <= MAX_LABEL_LINES &&
      lines.every((labelLine) => estimateMaxTextWidth(labelLine, FONT_SIZE) <= end - begin - 8);
    const lines = forms.map((form) => wrapRangeLabel(form, end - begin - 8)).find(fits) ?? [];
    return lines.map((labelLine, row) =>
      text({ x: (begin + end) / 2, y: top + LINE_HEIGHT + row * (LINE_HEIGHT - 2) }, labelLine, 'middle'),
    );
  });
  return { grounds, labels };
}

const MAX_LABEL_LINES = 4;

function wrapRangeLabel(content: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of content.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && estimateMaxTextWidth(longer, FONT_SIZE) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Returns a line at the marked value, with a dot and label on each curve. Overlapping labels are moved down. */
function markerMarks(
  { marked, curves }: LinePlot,
  x: PlotAxis,
  y: PlotAxis,
  [top, bottom]: Span,
  right: number,
): FigureMark[] {
  if (marked === undefined) return [];
  const at = x.toPixel(marked.value);
  const dots = curves
    .map(({ points }, index) => {
      const value = points.find((point) => point.x === marked.value)?.y ?? 0;
      return { y: Math.max(top, y.toPixel(value)), label: marked.beside[index] ?? '' };
    })
    .sort((a, b) => a.y - b.y);

  const isAtEdge = dots.some(({ label }) => at + 10 + estimateMaxTextWidth(label, FONT_SIZE) > right);
  let free = top;
  const marks = dots.flatMap(({ y: dotY, label }): FigureMark[] => {
    free = clamp(dotY + LINE_HEIGHT, free + FONT_SIZE + 2, bottom - 4);
    const labelMark = text(
      { x: at + (isAtEdge ? -10 : 10), y: free },
      label,
      isAtEdge ? 'end' : 'start',
      'accent-text',
    );
    const dot: FigureMark = { kind: 'circle', x: at, y: dotY, radius: 5, fill: 'accent', stroke: 'paper' };
    return [dot, { ...labelMark, isStrong: true, hasHalo: true }];
  });
  return [line([at, top], [at, bottom], MARKER_STYLE), ...marks];
}

/** If the plot has a marked value, returns invisible click targets for selecting another one. */
function clickTargetMarks({ marked, values = [] }: LinePlot, x: PlotAxis, [top, bottom]: Span): FigureMark[] {
  return (marked === undefined ? [] : values).map((value, index): FigureMark => {
    const halfwayTo = (other = value): number => (x.toPixel(value) + x.toPixel(other)) / 2;
    const from = halfwayTo(values[index - 1]);
    const to = halfwayTo(values[index + 1]);
    const attributes = { 'data-value': value, pointerEvents: 'all', cursor: 'pointer' };
    return { kind: 'rect', x: from, y: top, width: to - from, height: bottom - top + LINE_HEIGHT, attributes };
  });
}

/**
 * Splits a line into its visible parts. A segment that leaves the plot meets the top edge halfway between its points.
 */
function clipToTop(points: readonly Point[], top: number): readonly (readonly Point[])[] {
  const parts: Point[][] = [[]];
  for (const [index, point] of points.entries()) {
    const before = points[index - 1] ?? point;
    const isSeen = point.y >= top - 1;
    const wasSeen = before.y >= top - 1;
    if (isSeen && !wasSeen) parts.push([]);
    if (isSeen !== wasSeen) parts.at(-1)?.push({ x: (before.x + point.x) / 2, y: top });
    if (isSeen) parts.at(-1)?.push(point);
  }
  return parts.filter(({ length }) => length > 0);
}

function curveMarks(
  { points, published }: Curve,
  curveIndex: number,
  x: PlotAxis,
  y: PlotAxis,
  top: number,
): FigureMark[] {
  const style = CURVE_STYLES[curveIndex % CURVE_STYLES.length];
  const placed = (point: Point): Point => ({ x: x.toPixel(point.x), y: y.toPixel(point.y) });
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
  const lines = clipToTop(shown, top).map(
    (part): FigureMark => ({ kind: 'line', points: part, ...style, thickness: 3 }),
  );
  return [...lines, ...circles];
}

/** Lays out a line sample and name for each curve, wrapping at the plot's width. */
function layOutLegend(
  { legend, curves, marked, note }: LinePlot,
  width: number,
): { readonly height: number; readonly marks: readonly FigureMark[] } {
  const marks: FigureMark[] = [];
  let x = MARGIN;
  let y = LINE_HEIGHT;
  if (legend !== undefined) {
    marks.push(text({ x, y }, legend, 'start', 'text-2'));
    x += estimateMaxTextWidth(legend, FONT_SIZE) + 12;
  }

  const samples = [
    ...curves.map(({ label }, index) => ({ label, ...CURVE_STYLES[index % CURVE_STYLES.length], thickness: 3 })),
    ...(marked === undefined ? [] : [{ label: marked.label, ...MARKER_STYLE }]),
  ];
  for (const { label, ...style } of samples) {
    const wide = LEGEND_SAMPLE_WIDTH + 6 + estimateMaxTextWidth(label, FONT_SIZE) + 18;
    if (x > MARGIN && x + wide > width) {
      x = MARGIN;
      y = y + LINE_HEIGHT;
    }
    marks.push(line([x, y - 5], [x + LEGEND_SAMPLE_WIDTH, y - 5], style));
    marks.push(text({ x: x + LEGEND_SAMPLE_WIDTH + 6, y }, label, 'start'));
    x += wide;
  }

  if (note !== undefined) {
    if (x + estimateMaxTextWidth(note, FONT_SIZE) > width) {
      x = MARGIN;
      y = y + LINE_HEIGHT;
    }
    marks.push(text({ x, y }, note, 'start', 'text-2'));
  }
  return { height: y + 8, marks };
}

/** The measurements of an experiment by combination, with any published data for comparison. */
export interface ExperimentPlotData {
  readonly experiment: Experiment;
  readonly numbers: readonly Float64Array[];
  readonly published?: readonly (readonly PublishedDataPoint[])[] | undefined;
  /** The timeout recommendation and, in `chosenMs`, another timeout that the user selected. */
  readonly advice?: ElectionTimeoutAdvice | null;
  readonly chosenMs?: number | undefined;
  /** Says that runs are missing. It is part of the plot, so that a saved picture has it too. */
  readonly caveat?: string | undefined;
}

const CDF_STEPS = 200;
/**
 * The highest quantile that is plotted. The slowest runs are left out, because they would squeeze the rest against the
 * edge.
 */
const MAX_PLOTTED_QUANTILE = 0.995;

export function buildExperimentPlot(measured: ExperimentPlotData, texts: ExperimentTexts): LinePlot {
  const { experiment, numbers, published = [] } = measured;
  const { measure, vary } = experiment;
  const { measures, units, shareOfRuns, publishedPoints } = texts.experiments;
  const title = measures[measure];
  const { unit } = EXPERIMENT_MEASURES[measure];
  const named = unit === 'leaderLost' ? units[unit] : `${title} (${units[unit]})`;

  const showsDistribution = vary.length < 2 && isDistributionMeasure(measure);
  const series = showsDistribution || vary.length === 2 ? vary[0] : undefined;
  const toCurves = (points: readonly (readonly Point[])[]): Curve[] =>
    points.map((own, index) => {
      const value = series?.values[index];
      const label =
        series === undefined || value === undefined ? title : formatCurveLabel(series.setting, value, texts);
      return { label, points: own, published: published[index] ?? [] };
    });
  const legend = series === undefined ? undefined : formatLegendCaption(series.setting, texts);
  const note = measured.caveat ?? (published.length > 0 ? publishedPoints : undefined);
  if (showsDistribution)
    return { title, legend, note, x: named, y: shareOfRuns, curves: toCurves(numbers.map(computeCdf)) };

  const along = vary.at(-1);
  const values = along?.values ?? [0];
  const areNumbers = values.every((value) => typeof value === 'number');
  const means = (series?.values ?? [0]).map((_, index) => computeMeans(numbers, values, index * values.length));
  return {
    title,
    legend,
    note,
    x: along === undefined ? '' : getSettingLabel(along.setting, texts),
    y: named,
    values: areNumbers ? values : undefined,
    names: areNumbers ? undefined : values.map((value) => formatSettingValue(value).replace('..', '–')),
    curves: toCurves(means),
    ...buildAdviceAnnotations(measured, texts),
  };
}

/**
 * Adds the timeout marker and cliff zones, and caps the y axis: failing timeouts are a million times worse and would
 * flatten the rest.
 */
function buildAdviceAnnotations(
  { advice = null, chosenMs }: ExperimentPlotData,
  texts: ExperimentTexts,
): Partial<LinePlot> {
  if (advice === null) return {};
  const { recommended, tried, cliffs } = advice;
  if (recommended === null) return {};

  const { experiments: messages } = texts;
  const shown = tried.find(({ timeoutMs }) => timeoutMs === chosenMs) ?? recommended;
  const { timeoutMs: value, seconds, secondsIfSlower, secondsIfSlowest } = shown;
  const longest = Math.min(tried.at(-1)?.secondsIfSlowest ?? 0, 3 * recommended.secondsIfSlowest);

  return {
    maxY: 1.2 * Math.max(recommended.secondsIfSlowest, longest),
    marked: {
      value,
      label: shown === recommended ? messages.recommendedHere : messages.chosenHere,
      beside: [seconds, secondsIfSlower, secondsIfSlowest].map((duration) => formatLongDuration(duration, texts)),
    },
    zones: cliffs.map(({ slowdown: factor, tooShortMs, worksMs }) => ({
      between: [tooShortMs, worksMs],
      labels:
        factor === 1
          ? [messages.tooShort]
          : [fillTemplate(messages.tooShortIf, { factor }), fillTemplate(messages.tooShortAt, { factor })],
    })),
  };
}

/** Returns the cumulative distribution of the measurements. */
function computeCdf(numbers: Float64Array): readonly Point[] {
  const sorted = numbers.slice().sort();
  return Array.from({ length: CDF_STEPS + 1 }, (_, step) => {
    const share = (MAX_PLOTTED_QUANTILE * step) / CDF_STEPS;
    return { x: quantile(sorted, share), y: share };
  });
}

function computeMeans(
  numbers: ExperimentPlotData['numbers'],
  values: readonly SettingValue[],
  first: number,
): readonly Point[] {
  return values.flatMap((value, index) => {
    const some = numbers[first + index];
    if (some === undefined || some.length === 0) return [];
    return [{ x: typeof value === 'number' ? value : index, y: computeMeasurementStatistics(some).mean }];
  });
}
