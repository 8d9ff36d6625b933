import { clamp } from '#base/clamp.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { getLogicalClocks } from '#timeline/causality/causality.ts';
import type { FigureInput } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { interpolatePoint, type Point } from '../layout/point.ts';
import { type FigureMark, groupAt, labelAt, strokedPathMark, withMeaning } from '../marks/mark.ts';
import type { DiagramAccents, SpaceTimeDrawing } from '../space-time/diagram.ts';
import type { MessageLine, SpaceTimeGeometry } from '../space-time/layout.ts';
import type { DiagramEventDot } from '../space-time/stamps.ts';
import { ACCENT_LINE, buildReasonTag } from './accents.ts';
import { listPastEvents, listProcessEvents, type ProcessEvent } from './recent-events.ts';

/** What the small protocols on time and snapshots stress in the space-time diagram. */

export interface DiagramMoment
  extends Pick<FigureInput, 'timeline' | 'step' | 'name' | 'texts' | 'stamps' | 'hidden'>,
    Pick<SpaceTimeDrawing, 'slants' | 'stations'> {
  readonly geometry: SpaceTimeGeometry;
}

type PlacedEvent = ProcessEvent & DiagramEventDot;

const NO_ACCENTS: DiagramAccents = { lines: [], tags: [] };
const RING_RADIUS = 9;
const CARD = { width: 112, lineHeight: 21, padding: 6, gap: 14 };
/** The middles of a card's columns. */
const CARD_COLUMNS = { name: 20, left: 50, sign: 70, right: 90 };
/** Tags are enlarged in a diagram that is wider than this, up to `MAX_SCALE`. */
const UNSCALED_WIDTH = 420;
const MAX_SCALE = 1.5;
/** A card shrinks to stay above the axis, but not below the smallest font size. */
const MIN_CARD_SCALE = FontSize.caption / FontSize.name;
/** Where a payment's amount stands on its line, clear of its name in the middle. */
const AMOUNT_FRACTION = 0.8;
/** On a line that is narrower or lower than this, the amount would cover other labels. */
const MIN_AMOUNT_SPAN = 64;

export function drawDiagramAccents(moment: DiagramMoment): DiagramAccents {
  if (moment.hidden.outcomes) return NO_ACCENTS;

  const events = listPastEvents(moment);
  const { lines, tags } = drawSnapshot(events, moment) ?? drawComparison(events, moment) ?? NO_ACCENTS;
  const meaning = { kind: 'processReason' } as const;
  return { lines: withMeaning(meaning, lines), tags: withMeaning(meaning, tags) };
}

function placeEvent(event: ProcessEvent | undefined, { stations }: DiagramMoment): PlacedEvent | undefined {
  const dot = stations.find(({ step }) => step === event?.step);
  return event && dot && { ...event, ...dot };
}

function drawRing({ x, y }: Point): FigureMark {
  return { kind: 'circle', x, y, radius: RING_RADIUS, ...ACCENT_LINE };
}

function getScale({ left, right }: SpaceTimeGeometry): number {
  return Math.min(MAX_SCALE, Math.max(1, (right - left) / UNSCALED_WIDTH));
}

/** Once every process has recorded its balance, adds up the records and stresses the payments that cross them. */
function drawSnapshot(events: readonly TraceEvent[], moment: DiagramMoment): DiagramAccents | undefined {
  const { timeline, step, geometry, slants, texts } = moment;
  const accounts = timeline
    .worldAt(step)
    .hosts.flatMap(({ state }) => (state.kind === 'process' ? [state.values] : []));
  const isComplete = accounts.every(({ recorded, awaits }) => typeof recorded === 'number' && String(awaits) === '');
  const latest = new Map(listProcessEvents(events, 'records').map((record) => [record.process, record]));
  if (!isComplete || latest.size < accounts.length) return undefined;

  const getRecordStep = (address: number): number => latest.get(address)?.step ?? 0;
  const crossing = slants.filter(({ passage: { envelope, endStep } }) => {
    const { from, to, sentStep, message } = envelope;
    const isPayment = message.type === 'Telling' && message.name === 'PAY';
    return isPayment && sentStep < getRecordStep(from) && (endStep ?? Infinity) > getRecordStep(to);
  });

  const balances = accounts.map(({ recorded }) => Number(recorded));
  const inTransit = accounts.reduce((sum, { onTheWay }) => sum + Number(onTheWay), 0);
  const total = balances.reduce((sum, balance) => sum + balance, inTransit);
  const initial = timeline
    .worldAt(0)
    .hosts.reduce((sum, { state }) => sum + (state.kind === 'process' ? Number(state.values['balance']) : 0), 0);

  const { reasons } = texts.protocolTexts;
  const terms = inTransit > 0 ? [...balances, fillTemplate(reasons.inTransit, { amount: inTransit })] : balances;
  const equation = `${terms.join(' + ')} = ${total}`;
  const tag = buildReasonTag(
    total < initial ? fillTemplate(reasons.unrecorded, { equation, amount: initial - total }) : equation,
  );
  const scale = getScale(geometry);
  const middle = { x: (geometry.left + geometry.right) / 2, y: (tag.height * scale) / 2 + 2 };

  const records = [...latest.values()].flatMap((record) => placeEvent(record, moment) ?? []);
  return {
    lines: crossing.map(({ start, end }) => ({ kind: 'line', points: [start, end], stroke: 'accent', thickness: 4 })),
    tags: [
      ...records.map(drawRing),
      ...crossing.flatMap((line) => drawAmount(line, scale)),
      groupAt(middle, tag.marks, { scale, className: 'reason' }),
    ],
  };
}

function drawAmount({ passage, start, end }: MessageLine, scale: number): FigureMark[] {
  const { message } = passage.envelope;
  const hasRoom = Math.min(end.x - start.x, Math.abs(end.y - start.y)) >= MIN_AMOUNT_SPAN * scale;
  if (message.type !== 'Telling' || !hasRoom) return [];

  const tag = buildReasonTag(String(message.values['amount']));
  return [groupAt(interpolatePoint(start, end, AMOUNT_FRACTION), tag.marks, { scale })];
}

/** Compares the current event with the latest one of another process. */
function drawComparison(events: readonly TraceEvent[], moment: DiagramMoment): DiagramAccents | undefined {
  const { timeline, step, stamps, geometry, texts } = moment;
  const named = listProcessEvents(events, 'event');
  const current = placeEvent(
    named.find((event) => event.step === step),
    moment,
  );
  const other = placeEvent(
    named.findLast(({ process }) => process !== current?.process),
    moment,
  );
  if (current === undefined || other === undefined || stamps === 'none') return undefined;

  const { reasons } = texts.protocolTexts;
  const isConcurrent = getLogicalClocks(timeline).compare(other.step, step) === 'concurrent';
  const verdict: string[] = isConcurrent
    ? [reasons.concurrent]
    : [fillTemplate(reasons.before, { first: other.event, second: current.event })];
  const tags = [drawRing(other), drawRing(current)];
  const lines: FigureMark[] = [];

  // Lamport's numbers cannot show concurrency. Only the lack of a path does.
  if (isConcurrent && stamps === 'lamport') {
    const cross = strokedPathMark('M-7 -7l14 14m0 -14l-14 14', { stroke: 'accent', thickness: 3 });
    const label = labelAt({ x: -CARD.gap, y: 0 }, reasons.noPath, FontSize.name, {
      anchor: 'end',
      ink: 'accent-text',
      hasHalo: true,
    });
    lines.push({ kind: 'line', points: [other, current], ...ACCENT_LINE, dash: [2, 6], isRound: true });
    tags.push(groupAt(interpolatePoint(other, current, 0.5), [cross, label]));
    verdict.unshift(reasons.butNoPath);
  }

  // The card covers only the future, and is left out where that has no space.
  const x = current.x + CARD.gap;
  const maxScale = Math.min(getScale(geometry), (geometry.right - x) / CARD.width);
  if (maxScale < 1) return { lines, tags };

  const card = drawCard(other, current, verdict, moment);
  const scale = clamp((geometry.bottom - geometry.top) / card.height, MIN_CARD_SCALE, maxScale);
  tags.push(groupAt({ x, y: geometry.top }, card.marks, { scale, className: 'reason' }));
  return { lines, tags };
}

function formatOrder(left: number, right: number): string {
  if (left === right) return '=';
  return left < right ? '<' : '>';
}

/** Draws the timestamps of two events side by side, with a row for each position of a vector. */
function drawCard(
  first: PlacedEvent,
  second: PlacedEvent,
  verdict: readonly string[],
  moment: DiagramMoment,
): { readonly marks: readonly FigureMark[]; readonly height: number } {
  const { timeline, stamps, geometry, name } = moment;
  const [a, b] = [first, second].map(({ step }) => getLogicalClocks(timeline).getTimestamp(step));
  const rows =
    stamps === 'lamport'
      ? [{ label: '', left: a?.lamport ?? 0, right: b?.lamport ?? 0 }]
      : geometry.addresses.map((address) => ({
          label: name(address),
          left: a?.vector.get(address) ?? 0,
          right: b?.vector.get(address) ?? 0,
        }));

  const shift = stamps === 'lamport' ? CARD.width / 2 - CARD_COLUMNS.sign : 0;
  const write = (x: number, line: number, words: string, ink: 'text' | 'text-2' | 'accent-text'): FigureMark =>
    labelAt({ x, y: CARD.padding + (line + 0.5) * CARD.lineHeight }, words, FontSize.name, { ink });
  const table = [
    write(CARD_COLUMNS.left, 0, first.event, 'text'),
    write(CARD_COLUMNS.right, 0, second.event, 'text'),
    ...rows.flatMap(({ label, left, right }, index) => [
      write(CARD_COLUMNS.name, index + 1, label, 'text-2'),
      write(CARD_COLUMNS.left, index + 1, String(left), left > right ? 'accent-text' : 'text-2'),
      write(CARD_COLUMNS.sign, index + 1, formatOrder(left, right), 'accent-text'),
      write(CARD_COLUMNS.right, index + 1, String(right), right > left ? 'accent-text' : 'text-2'),
    ]),
  ];

  const height = (1 + rows.length + verdict.length) * CARD.lineHeight + 2 * CARD.padding;
  const marks = [
    { kind: 'rect', radius: 6, fill: 'paper', stroke: 'line', x: 0, y: 0, width: CARD.width, height } as const,
    groupAt({ x: shift, y: 0 }, table),
    ...verdict.map((words, index) => write(CARD.width / 2, 1 + rows.length + index, words, 'accent-text')),
  ];
  return { marks, height };
}
