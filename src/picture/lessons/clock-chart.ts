import { formatMs, US_PER_MS, US_PER_SECOND } from '../../base/time.ts';
import type { ClusterHost, World } from '../../engine/cluster/types.ts';
import { readClockAt } from '../../engine/simulation/clock.ts';
import { fillTemplate } from '../../texts/text.ts';
import { type Figure, type FigureMark, labelAt } from '../figure/mark.ts';
import { captionAt, type FigureInput, horizontalLine, verticalLine } from '../figure/subject.ts';
import type { Point, Size } from '../layout/point.ts';
import { estimateMaxTextWidth } from '../layout/text-metrics.ts';

/** The chart of the clock lessons: how far each process's clock is ahead of the true time, over time. */

type ChartInput = Pick<FigureInput, 'timeline' | 'step' | 'atUs' | 'fromUs' | 'name' | 'text'>;

/** How far a clock is ahead at a moment. */
interface Sample {
  readonly atUs: number;
  readonly aheadUs: number;
}

const FONT_SIZE = 14;
const LINE_HEIGHT = 18;
/** Colour means term, so the lines differ in their dashes. */
const DASHES: readonly (readonly number[] | undefined)[] = [undefined, [9, 4], [2, 4], [9, 4, 2, 4]];
/** The vertical axis covers at least this much in both directions, so that a slow drift looks slow. */
const MIN_REACH_US = 25 * US_PER_MS;
/** Every step is read, so a longer time range shows only its end. */
const MAX_STEPS = 400;

/** Returns a process's corrected time, or null if its protocol keeps none. */
export function readProcessClock({ clock, state }: ClusterHost, nowUs: number): number | null {
  const offsetUs = state.kind === 'process' ? state.values['offsetUs'] : undefined;
  return typeof offsetUs === 'number' ? readClockAt(clock, nowUs) + offsetUs : null;
}

export function hasClocks({ hosts }: World): boolean {
  return hosts.some(({ state }) => state.kind === 'process' && 'offsetUs' in state.values);
}

/** Clocks are linear between steps, so two samples per step describe each of them exactly. */
function sampleClocks({ timeline, step, atUs, fromUs }: ChartInput): Sample[][] {
  const first = Math.min(step, Math.max(timeline.index.stepAt(fromUs), step - MAX_STEPS));
  const clocks: Sample[][] = [];
  for (let current = first; current <= step; current++) {
    const { hosts, nowUs } = timeline.worldAt(current);
    const ends = [Math.max(fromUs, nowUs), current === step ? atUs : timeline.index.atUs(current + 1)];
    for (const [nth, host] of hosts.entries()) {
      const samples = ends.map((us) => ({ atUs: us, aheadUs: (readProcessClock(host, us) ?? us) - us }));
      clocks[nth] = [...(clocks[nth] ?? []), ...samples];
    }
  }
  return clocks;
}

function formatAhead(us: number): string {
  const isLong = Math.abs(us) >= US_PER_SECOND;
  const amount = Math.round((10 * Math.abs(us)) / (isLong ? US_PER_SECOND : US_PER_MS)) / 10;
  return `${amount === 0 ? '' : us > 0 ? '+' : '−'}${amount} ${isLong ? 's' : 'ms'}`;
}

/** Moves labels apart vertically, keeping their order and staying above `bottom`. */
function spreadLabels(heights: readonly number[], bottom: number): number[] {
  const order = [...heights.keys()].sort((a, b) => (heights[a] ?? 0) - (heights[b] ?? 0));
  const spread = [...heights];
  let floor = -Infinity;
  for (const [rank, nth] of order.entries()) {
    const lowest = bottom - (order.length - 1 - rank) * LINE_HEIGHT;
    floor = Math.min(lowest, Math.max(heights[nth] ?? 0, floor + LINE_HEIGHT));
    spread[nth] = floor;
  }
  return spread;
}

/** Draws the chart. Its time axis reaches from `fromUs` to `untilUs`, and the lines end at the moment. */
export function buildClockChart(input: ChartInput, size: Size, untilUs = input.atUs): Figure {
  const { timeline, step, fromUs, name, text } = input;
  const { chart } = text.lessonTexts;
  const { hosts } = timeline.worldAt(step);
  const clocks = sampleClocks(input);
  const latest = clocks.map((samples) => samples.at(-1)?.aheadUs ?? 0);
  const labels = hosts.map(({ address }, nth) => `${name(address)} ${formatAhead(latest[nth] ?? 0)}`);
  const apart = text.lessons.apart(formatMs(Math.round(Math.max(...latest) - Math.min(...latest))));

  const all = clocks.flat().map(({ aheadUs }) => aheadUs);
  const high = Math.max(MIN_REACH_US, ...all);
  const low = Math.min(-MIN_REACH_US, -high / 8, ...all);
  const labelWidth = Math.max(90, ...labels.map((label) => estimateMaxTextWidth(label, FONT_SIZE)));
  const box = { left: 6, right: size.width - labelWidth - 12, top: 38, bottom: size.height - 50 };
  const toPoint = ({ atUs, aheadUs }: Sample): Point => ({
    x: box.left + ((atUs - fromUs) / Math.max(1, untilUs - fromUs)) * (box.right - box.left),
    y: box.top + ((high - aheadUs) / (high - low)) * (box.bottom - box.top),
  });
  const zero = toPoint({ atUs: fromUs, aheadUs: 0 }).y;
  const lines = clocks.map((samples) => samples.map(toPoint));
  const ends = lines.map((points) => points.at(-1) ?? { x: box.left, y: zero });
  const labelYs = spreadLabels(
    ends.map(({ y }) => y),
    box.bottom,
  );
  const small = { size: FONT_SIZE - 1 };
  const marks: FigureMark[] = [
    captionAt(box.left, 12, chart.title, small),
    verticalLine(box.left, box.top - 10, box.bottom + 4, { stroke: 'line-strong' }),
    horizontalLine(box.left, box.right, zero, { stroke: 'line', thickness: 5 }),
    captionAt(box.left, box.bottom + 16, text.lessons.time(formatMs(fromUs)), small),
    captionAt(box.right, box.bottom + 16, text.lessons.time(formatMs(untilUs)), { ...small, anchor: 'end' }),
    ...lines.flatMap((points, nth): FigureMark[] => {
      const dash = DASHES[nth % DASHES.length];
      const end = ends[nth] as Point;
      const style = { size: FONT_SIZE, ink: 'text', isStrong: true, hasHalo: true, className: 'clock-name' } as const;
      return [
        { kind: 'line', points, stroke: 'text', thickness: 2, ...(dash && { dash }) },
        { kind: 'circle', ...end, radius: 3.5, fill: 'text' },
        captionAt(end.x + 10, labelYs[nth] ?? end.y, labels[nth] ?? '', style),
      ];
    }),
    ...drawNamedEvents(input, toPoint, zero, box.bottom),
    captionAt(box.left, size.height - 11, apart, { size: FONT_SIZE, ink: 'text' }),
  ];
  const description = [labels.join(text.betweenNames), apart].join(text.fullStop + text.betweenSentences);
  return { title: chart.title, description, ...size, marks };
}

/** Marks each named event on its clock's line, with the time that this clock gave it, and joins it to its cause. */
function drawNamedEvents(
  { timeline, step, fromUs, text }: ChartInput,
  toPoint: (sample: Sample) => Point,
  zero: number,
  bottom: number,
): FigureMark[] {
  const marks: FigureMark[] = [];
  const points = new Map<number, Point>();
  timeline.visitEvents(Math.max(1, timeline.index.stepAt(fromUs) + 1, step - MAX_STEPS), step, (current, events) => {
    const reading = events.map(({ fact }) => fact).find((fact) => fact.type === 'Did' && fact.deed === 'readsClock');
    if (reading?.type !== 'Did') return;
    const atUs = timeline.index.atUs(current);
    const us = Number(reading.values['us']);
    const point = toPoint({ atUs, aheadUs: us - atUs });
    points.set(atUs, point);
    const received = events.map(({ fact }) => fact).find((fact) => fact.type === 'MessageReceived');
    const sent = received && points.get(received.envelope.sentAtUs);
    if (sent) marks.push({ kind: 'line', points: [sent, point], stroke: 'accent', thickness: 1.5, hasArrow: true });
    const time = text.lessons.time(String(Math.round(us / 100) / 10));
    const label = fillTemplate(text.lessonTexts.chart.event, { event: reading.event, time });
    // A label faces away from the true time, but stays clear of the time axis.
    const at = { x: point.x - 4, y: Math.min(bottom, point.y + (point.y > zero ? 15 : -15)) };
    marks.push(
      { kind: 'circle', ...point, radius: 4.5, fill: 'accent' },
      labelAt(at, label, FONT_SIZE, { anchor: at.x > 130 ? 'end' : 'start', ink: 'accent-text', hasHalo: true }),
    );
  });
  return marks;
}
