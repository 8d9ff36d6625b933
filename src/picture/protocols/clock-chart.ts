import { formatMs, US_PER_MS, US_PER_SECOND } from '#base/time.ts';
import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { readClockAt } from '#engine/simulation/clock.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import { captionAt, type FigureInput, horizontalLine, verticalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { distance, interpolatePoint, type Point, type Size } from '../layout/point.ts';
import { estimateMaxTextWidth } from '../layout/text-metrics.ts';
import { type Figure, type FigureMark, groupAt, labelAt, withMeaning } from '../marks/mark.ts';
import { ACCENT_LINE, buildReasonTag } from './accents.ts';

const EVENT_LABEL_WIDTH = 170;
const EVENT_DOT_RADIUS = 4.5;
const AXIS_LABEL_OFFSET = 16;
/** A tag stands in the top left corner, below the title. */
const TAG_INSET = 12;
const TAG_Y = 36;

/** The chart of the clock small protocols: how far each process's clock is ahead of the true time, over time. */

type ChartInput = Pick<FigureInput, 'timeline' | 'step' | 'atUs' | 'fromUs' | 'name' | 'texts' | 'hidden'>;

/** How far a clock is ahead at a moment. */
interface Sample {
  readonly atUs: number;
  readonly aheadUs: number;
}

const FONT_SIZE = FontSize.body;
const LINE_HEIGHT = 18;
/** How far a label stands above or below a line. */
const LABEL_OFFSET = 15;
/** Wide enough for the usual labels, so that the time axis keeps its length when they change. */
const MIN_LABEL_WIDTH = 100;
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
    for (const [position, host] of hosts.entries()) {
      const samples = ends.map((us) => ({ atUs: us, aheadUs: (readProcessClock(host, us) ?? us) - us }));
      clocks[position] = [...(clocks[position] ?? []), ...samples];
    }
  }
  return clocks;
}

function formatAmount(us: number): string {
  const isLong = Math.abs(us) >= US_PER_SECOND;
  return `${Math.round((10 * Math.abs(us)) / (isLong ? US_PER_SECOND : US_PER_MS)) / 10} ${isLong ? 's' : 'ms'}`;
}

const NO_AMOUNT = formatAmount(0);

function formatAhead(us: number): string {
  const amount = formatAmount(us);
  return amount === NO_AMOUNT ? amount : `${us > 0 ? '+' : '−'}${amount}`;
}

/** Returns the latest correction that is on its way to a process, or undefined if there is none. */
function findCorrectionUs(world: World, address: Address): number | undefined {
  return messagesInFlight(world)
    .flatMap(({ to, message }) => (to === address && message.type === 'Telling' ? [message.values['byUs']] : []))
    .findLast((byUs) => typeof byUs === 'number');
}

/** While corrections are on their way, returns how far ahead each clock was that went into their average. */
function findAveragedClocks({ timeline, step }: ChartInput): Map<Address, number> {
  const correction = messagesInFlight(timeline.worldAt(step)).findLast(
    ({ message }) => message.type === 'Telling' && 'byUs' in message.values,
  );
  if (correction === undefined) return new Map();

  const { hosts, nowUs } = timeline.worldAt(correction.sentStep);
  const receivers = timeline
    .eventsOf(correction.sentStep)
    .flatMap(({ fact }) => (fact.type === 'MessageSent' ? fact.envelope.to : []));
  const polled = hosts.filter(({ address }) => receivers.includes(address));
  return new Map(polled.map((host) => [host.address, (readProcessClock(host, nowUs) ?? nowUs) - nowUs]));
}

/** Moves labels apart vertically, keeping their order and staying above `bottom`. */
function spreadLabels(heights: readonly number[], bottom: number): number[] {
  const order = [...heights.keys()].sort((a, b) => (heights[a] ?? 0) - (heights[b] ?? 0));
  const spread = [...heights];
  let floor = -Infinity;
  for (const [rank, index] of order.entries()) {
    const lowest = bottom - (order.length - 1 - rank) * LINE_HEIGHT;
    floor = Math.min(lowest, Math.max(heights[index] ?? 0, floor + LINE_HEIGHT));
    spread[index] = floor;
  }
  return spread;
}

/** Draws the chart. Its time axis reaches from `fromUs` to `untilUs`, and the lines end at the moment. */
export function buildClockChart(input: ChartInput, size: Size, untilUs = input.atUs): Figure {
  const { timeline, step, fromUs, name, texts } = input;
  const { chart } = texts.protocolTexts;
  const world = timeline.worldAt(step);
  const clocks = sampleClocks(input);
  const latest = clocks.map((samples) => samples.at(-1)?.aheadUs ?? 0);
  const averaged = findAveragedClocks(input);
  const labels = world.hosts.flatMap(({ address }, clock) => {
    const reading = { clock, words: `${name(address)} ${formatAhead(latest[clock] ?? 0)}`, ink: 'text' } as const;
    const byUs = findCorrectionUs(world, address);
    const beforeUs = averaged.get(address);
    let words: string;
    if (byUs !== undefined) words = fillTemplate(chart.correction, { amount: formatAhead(byUs) });
    else if (beforeUs !== undefined) words = fillTemplate(chart.before, { amount: formatAhead(beforeUs) });
    else return [reading];
    return [reading, { clock, words, ink: 'accent-text' } as const];
  });
  const amount = formatAmount(Math.max(...latest) - Math.min(...latest));
  const apart = amount === NO_AMOUNT ? chart.agree : fillTemplate(chart.apart, { amount });

  const all = clocks.flat().map(({ aheadUs }) => aheadUs);
  const high = Math.max(MIN_REACH_US, ...all);
  const low = Math.min(-MIN_REACH_US, -high / 8, ...all);
  const labelWidth = Math.max(MIN_LABEL_WIDTH, ...labels.map(({ words }) => estimateMaxTextWidth(words, FONT_SIZE)));
  const box = { left: 6, right: size.width - labelWidth - 12, top: 56, bottom: size.height - 50 };
  const toPoint = ({ atUs, aheadUs }: Sample): Point => ({
    x: box.left + ((atUs - fromUs) / Math.max(1, untilUs - fromUs)) * (box.right - box.left),
    y: box.top + ((high - aheadUs) / (high - low)) * (box.bottom - box.top),
  });
  const zero = toPoint({ atUs: fromUs, aheadUs: 0 }).y;
  const lines = clocks.map((samples) => samples.map(toPoint));
  const ends = lines.map((points) => points.at(-1) ?? { x: box.left, y: zero });
  const labelYs = spreadLabels(
    labels.map(({ clock }) => ends[clock]?.y ?? zero),
    box.bottom,
  );
  const small = { size: FONT_SIZE - 1 };
  const marks: FigureMark[] = [
    captionAt(box.left, 12, chart.title, small),
    verticalLine(box.left, box.top - 10, box.bottom + 4, { stroke: 'line-strong' }),
    horizontalLine(box.left, box.right, zero, { stroke: 'line', thickness: 5, meaning: { kind: 'trueTime' } }),
    captionAt(box.left, box.bottom + AXIS_LABEL_OFFSET, texts.protocols.time(formatMs(fromUs)), small),
    captionAt(box.right, box.bottom + AXIS_LABEL_OFFSET, texts.protocols.time(formatMs(untilUs)), {
      ...small,
      anchor: 'end',
    }),
    ...lines.flatMap((points, index): FigureMark[] => {
      const dash = DASHES[index % DASHES.length];
      const end = ends[index] as Point;
      return withMeaning({ kind: 'clockLine' }, [
        { kind: 'line', points, stroke: 'text', thickness: 2, ...(dash && { dash }) },
        { kind: 'circle', ...end, radius: 3.5, fill: 'text' },
      ]);
    }),
    ...labels.map(({ clock, words, ink }, index) => {
      const style = { size: FONT_SIZE, ink, isStrong: ink === 'text', hasHalo: true, className: 'clock-name' };
      return captionAt((ends[clock] as Point).x + 10, labelYs[index] ?? zero, words, style);
    }),
    ...drawAverage(input, [...averaged.keys()], latest, toPoint),
    ...withMeaning({ kind: 'processReason' }, drawNamedEvents(input, toPoint, zero, box.bottom)),
    captionAt(box.left, size.height - 11, apart, { size: FONT_SIZE, ink: 'text' }),
  ];
  const readings = labels.map(({ words }) => words).join(texts.betweenNames);
  const description = [readings, apart].join(texts.fullStop + texts.betweenSentences);
  return { title: chart.title, description, ...size, marks: withMeaning('decoration', marks) };
}

/** While corrections are on their way, draws the average to which they bring the clocks. */
function drawAverage(
  { timeline, step, fromUs, atUs, name, texts, hidden }: ChartInput,
  averaged: readonly Address[],
  latest: readonly number[],
  toPoint: (sample: Sample) => Point,
): FigureMark[] {
  const world = timeline.worldAt(step);
  const moves = world.hosts.flatMap(({ address }, clock) => {
    const byUs = findCorrectionUs(world, address);
    const aheadUs = latest[clock] ?? 0;
    return byUs === undefined ? [] : { aheadUs, targetUs: aheadUs + byUs };
  });
  const averageUs = moves[0]?.targetUs;
  if (averageUs === undefined || hidden.outcomes) return [];

  const start = toPoint({ atUs: fromUs, aheadUs: averageUs });
  const end = toPoint({ atUs, aheadUs: averageUs });
  const arrows = moves.map(({ aheadUs }) => drawArrowToDot(toPoint({ atUs, aheadUs }), end));
  const names = averaged.map((address) => name(address)).join(texts.betweenNames);
  const tag = buildReasonTag(
    fillTemplate(texts.protocolTexts.chart.average, { names, amount: formatAhead(averageUs) }),
  );
  // Early in a run, the line is too short for the tag, which would cover the clocks' names.
  const y = end.x - start.x > tag.width + TAG_INSET ? start.y - LABEL_OFFSET : TAG_Y;
  return [
    horizontalLine(start.x, end.x, start.y, { ...ACCENT_LINE, meaning: { kind: 'processReason' } }),
    ...arrows,
    groupAt({ x: TAG_INSET + tag.width / 2, y }, tag.marks, { className: 'reason' }),
  ];
}

/** Ends short of the dot, which would hide its head. */
function drawArrowToDot(from: Point, to: Point): FigureMark {
  const share = Math.max(0, 1 - (2 * EVENT_DOT_RADIUS) / distance(from, to));
  return {
    kind: 'line',
    points: [from, interpolatePoint(from, to, share)],
    ...ACCENT_LINE,
    hasArrow: true,
    meaning: { kind: 'processReason' },
  };
}

/** Marks each named event on its clock's line, with the time that this clock gave it, and joins it to its cause. */
function drawNamedEvents(
  { timeline, step, fromUs, texts, hidden }: ChartInput,
  toPoint: (sample: Sample) => Point,
  zero: number,
  bottom: number,
): FigureMark[] {
  const { chart } = texts.protocolTexts;
  const arrows: FigureMark[] = [];
  const named: { readonly atUs: number; readonly point: Point; readonly label: string; otherY: number }[] = [];
  let reason: FigureMark[] = [];
  const drawLabel = ({ x, y }: Point, label: string): FigureMark =>
    labelAt({ x: x - 4, y: Math.min(bottom, y) }, label, FONT_SIZE, {
      anchor: x > EVENT_LABEL_WIDTH ? 'end' : 'start',
      ink: 'accent-text',
      hasHalo: true,
    });

  timeline.visitEvents(Math.max(1, timeline.index.stepAt(fromUs) + 1, step - MAX_STEPS), step, (current, events) => {
    const reading = events.map(({ fact }) => fact).find((fact) => fact.type === 'Did' && fact.deed === 'readsClock');
    if (reading?.type !== 'Did') return;
    const atUs = timeline.index.atUs(current);
    const us = Number(reading.values['us']);
    const point = toPoint({ atUs, aheadUs: us - atUs });
    const envelope = events.map(({ fact }) => fact).find((fact) => fact.type === 'MessageReceived')?.envelope;
    const cause = named.findLast((event) => event.atUs === envelope?.sentAtUs);
    const time = texts.protocols.time(String(Math.round(us / 100) / 10));
    let template: string = chart.event;
    if (!hidden.outcomes && events.some(({ fact }) => fact.type === 'MessageSent')) template = chart.sent;
    if (!hidden.outcomes && envelope !== undefined) template = chart.received;
    const label = fillTemplateUnchecked(template, { event: reading.event, time });
    named.push({ atUs, point, label, otherY: cause?.point.y ?? zero });

    if (cause === undefined || envelope?.message.type !== 'Telling') return;
    cause.otherY = point.y;
    const middle = interpolatePoint(cause.point, point, 0.5);
    const y = Math.abs(middle.y - zero) < LABEL_OFFSET ? zero + LABEL_OFFSET : middle.y;
    const delay = fillTemplate(chart.delay, { message: envelope.message.name, time: formatAmount(atUs - cause.atUs) });
    arrows.push(drawArrowToDot(cause.point, point), drawLabel({ x: middle.x - 2, y }, delay));

    const sender = timeline.worldAt(current).hosts.find(({ address }) => address === envelope.from);
    if (sender !== undefined && !hidden.outcomes)
      reason = drawInversion(reading.event, (readProcessClock(sender, atUs) ?? us) - us, atUs - cause.atUs, texts);
  });

  // A label faces away from the other end of the event's message, or else from the true time.
  const dots = named.flatMap(({ point, label, otherY }): FigureMark[] => [
    { kind: 'circle', ...point, radius: EVENT_DOT_RADIUS, fill: 'accent' },
    drawLabel({ x: point.x, y: point.y + (point.y > otherY ? LABEL_OFFSET : -LABEL_OFFSET) }, label),
  ]);
  return [...arrows, ...dots, ...reason];
}

/** A message seems to arrive before it was sent if the clocks differ by more than its delay. */
function drawInversion(event: string, skewUs: number, delayUs: number, texts: ChartInput['texts']): FigureMark[] {
  const skew = Math.round(skewUs / US_PER_MS);
  const delay = Math.round(delayUs / US_PER_MS);
  if (skew <= delay) return [];

  const tag = buildReasonTag(fillTemplate(texts.protocolTexts.chart.inversion, { event, skew, delay }));
  return [groupAt({ x: TAG_INSET + tag.width / 2, y: TAG_Y }, tag.marks, { className: 'reason' })];
}
