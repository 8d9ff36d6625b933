import { scaleLinear } from 'd3';
import { usToMs } from '#base/time.ts';
import { chooseRequests } from '#story/commands/shown-requests.ts';
import { fillTemplate } from '#texts/template.ts';
import { captionAt, horizontalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box } from '../layout/point.ts';
import { truncateWithEllipsis } from '../layout/text-metrics.ts';
import { type FigureMark, withMeaning } from '../marks/mark.ts';
import { getScriptScale, LINEAR_SCALE } from '../space-time/time-scale.ts';
import { HIDDEN_CELL, hidesFacts, type RequestInput, type RequestRow, toRequestRow } from './request-row.ts';
import { REQUEST_HEIGHTS } from './row-count.ts';
import {
  type DrawnRequest,
  drawChip,
  drawInterval,
  drawMissedJoin,
  drawWords,
  fitPhrase,
  type IntervalAxis,
  measureChip,
  measureWords,
} from './row-marks.ts';

/** Arranges requests as a table whose rows read as sentences, or one request as a single line. */

export interface RequestsDrawing {
  /** The headings, the rules and the joins between rows. */
  readonly marks: readonly FigureMark[];
  readonly rows: readonly DrawnRequest[];
  readonly height: number;
  /** The link to all requests, if some are left out. */
  readonly link: { readonly box: Box; readonly label: string; readonly mark: FigureMark } | null;
}

const GAP = 12;
const MAX_NAME_LETTERS = 8;
/** The columns of words keep at least these widths, so that they stay in place while their words change. */
const MIN_WIDTHS = { sent: 56, answer: 74, fact: 156 };
const MAX_ANSWER_WIDTH = 112;
const MIN_INTERVAL_WIDTH = 120;
/** Any narrower, the intervals would shrink to dots, and their heading would run into the next. */
const MIN_STACKED_INTERVAL_WIDTH = 72;
/** Room for the time of sending before an interval, and for a cross after it. */
const INTERVAL_MARGINS = { left: 34, right: 12 };
/** Sets the requests apart from the logs above them. */
const TOP_MARGIN = 3;
const STACKED_ROW_HEIGHT = 44;
const STACKED_LINE_OFFSET = 9;

/** Draws the requests that matter most at a moment, in at most `limit` rows. A single one is a line. */
export function drawRequests(input: RequestInput, width: number, limit: number, hasLink: boolean): RequestsDrawing {
  const { count, outcomes } = chooseRequests(input.timeline, input.step, limit, hidesFacts(input));
  const rows = outcomes.map((outcome) => toRequestRow(outcome, input));
  const [first] = rows;
  if (first === undefined) return { marks: [], rows: [], height: 0, link: null };

  const isLinked = hasLink && count > rows.length;
  if (rows.length === 1) {
    const link = isLinked
      ? drawLink(count, { x: width / 2, y: 0, width: width / 2, height: REQUEST_HEIGHTS.line }, input)
      : null;
    return { ...drawLine(first, width, link?.box.x ?? width, input), link };
  }

  const layout = layOutRequestTable(rows, width, input, false);
  const body = drawRequestRows(rows, layout, REQUEST_HEIGHTS.header);
  const headingsEnd = layout.factX + measureWords(input.texts.requests.columns.fact, FontSize.caption);
  const room = { x: headingsEnd, y: 0, width: width - headingsEnd, height: REQUEST_HEIGHTS.header };
  return {
    ...body,
    marks: [...drawRequestHeadings(layout), ...body.marks],
    link: isLinked ? drawLink(count, room, input) : null,
  };
}

/** Draws "All 6" at the right end of `room`, or only an ellipsis if that is too narrow. */
function drawLink(count: number, room: Box, { texts }: RequestInput): RequestsDrawing['link'] {
  const label = fillTemplate(texts.requests.all, { count });
  const labelWidth = measureWords(label, FontSize.caption) + GAP / 2;
  const width = Math.max(0, Math.min(labelWidth, room.width));
  const right = room.x + room.width;

  const style = { anchor: 'end', ink: 'accent-text', isStrong: true, meaning: 'decoration' } as const;
  const mark = captionAt(right, (room.height + TOP_MARGIN) / 2, labelWidth <= room.width ? label : '…', style);
  return { label, mark, box: { ...room, x: right - width, width } };
}

function getClientName({ client }: Pick<RequestRow, 'client'>, { name }: RequestInput): string {
  return truncateWithEllipsis(name(client), MAX_NAME_LETTERS);
}

/** Draws "C1 [x=7] is waiting", and what has happened in fact unless that is routine. */
function drawLine(row: RequestRow, width: number, right: number, input: RequestInput): Omit<RequestsDrawing, 'link'> {
  const { requests } = input.texts;
  const { line: height } = REQUEST_HEIGHTS;
  const y = (height + TOP_MARGIN) / 2;
  const lead = fillTemplate(requests.columns.client, { client: getClientName(row, input) });
  const chipX = measureWords(lead) + 3;
  const x = chipX + measureChip(row) + 7;

  const { belief, fact } = wordLine(row, right - x, input);
  const factTone = row.factTone === 'plain' ? 'quiet' : row.factTone;
  const marks = [
    ...withMeaning('decoration', [drawWords(lead, 'plain', { x: 0, y })]),
    ...drawChip(row, { x: chipX, y }),
  ];
  if (belief !== '') marks.push({ ...drawWords(belief, 'plain', { x, y }), meaning: { kind: 'told' } });
  if (fact !== '') {
    const factX = x + measureWords(belief) + GAP / 2;
    marks.push({ ...drawWords(fact, factTone, { x: factX, y }), meaning: { kind: 'inFact' } });
  }

  const box = { x: 0, y: TOP_MARGIN, width: right, height: height - TOP_MARGIN };
  return { marks: [drawRule(width, TOP_MARGIN)], rows: [{ row, marks, box }], height };
}

/** Returns the whole sentence if it fits, and otherwise its labels. */
function wordLine(row: RequestRow, width: number, { texts }: RequestInput): Record<'belief' | 'fact', string> {
  const { line } = texts.requests;
  const facts = row.isRoutine ? [] : row.facts;
  const [longestFact] = facts;
  const belief = row.belief === '' ? '' : fillTemplate(line.and, row);
  const fact = longestFact === undefined ? '' : fillTemplate(line.inFact, { fact: longestFact });
  if (measureWords(belief + fact) + GAP / 2 <= width) return { belief, fact };

  const shortestFactWidth = Math.min(width / 2, measureWords(facts.at(-1) ?? ''));
  const label = fitPhrase([row.shortBelief], width - shortestFactWidth - GAP / 2);
  const phrases = longestFact === undefined ? [''] : [fact, ...facts];
  return { belief: label, fact: fitPhrase(phrases, width - measureWords(label) - GAP / 2) };
}

function drawRule(width: number, y: number): FigureMark {
  return horizontalLine(0, width, y, { stroke: 'line', meaning: 'decoration' });
}

/** The columns of a table of requests, which several runs of rows can share. */
export interface RequestTableLayout {
  readonly input: RequestInput;
  readonly width: number;
  /** Set if all requests are of one client, whose name then stands in the heading. */
  readonly onlyClient: number | null;
  readonly chipX: number;
  /** Null if there is room only for the words. */
  readonly axis: IntervalAxis | null;
  readonly answerX: number;
  readonly factX: number;
  /** Whether the fact stands below the answer, which makes room for the intervals. */
  readonly isStacked: boolean;
}

export function layOutRequestTable(
  rows: readonly RequestRow[],
  width: number,
  input: RequestInput,
  mayStack: boolean,
): RequestTableLayout {
  const widest = (measure: (row: RequestRow) => number, least = 0): number => Math.max(least, ...rows.map(measure));
  const clients = [...new Set(rows.map(({ client }) => client))];
  const onlyClient = clients.length === 1 ? (clients[0] ?? null) : null;
  const chipX = onlyClient === null ? widest((row) => measureWords(getClientName(row, input))) + GAP / 2 : 0;
  const headingWidth = measureWords(getSentHeading(onlyClient, input), FontSize.caption);
  const sentEnd = Math.max(headingWidth, chipX + widest(measureChip, MIN_WIDTHS.sent)) + GAP;

  const answerWidth =
    Math.min(
      MAX_ANSWER_WIDTH,
      width / 4,
      widest(({ answer }) => measureWords(answer), MIN_WIDTHS.answer),
    ) +
    GAP / 2;
  const factWidth = widest(({ facts: [fact = ''] }) => measureWords(fact), MIN_WIDTHS.fact);
  const hasRoom = width - sentEnd - answerWidth - MIN_WIDTHS.fact >= MIN_INTERVAL_WIDTH + GAP;
  const columns = { input, width, onlyClient, chipX };
  if (!hasRoom && !mayStack)
    return { ...columns, axis: null, answerX: sentEnd, factX: sentEnd + answerWidth, isStacked: false };

  const wordsWidth = hasRoom ? answerWidth + factWidth : MIN_WIDTHS.fact - 2 * GAP;
  const answerX = Math.max(width - wordsWidth, sentEnd + (hasRoom ? MIN_INTERVAL_WIDTH + GAP : 0));
  const hasAxis = answerX - sentEnd >= MIN_STACKED_INTERVAL_WIDTH;
  const axis = hasAxis ? createAxis(rows, sentEnd, answerX - GAP / 2, input) : null;
  return { ...columns, axis, answerX, factX: hasRoom ? answerX + answerWidth : answerX, isStacked: !hasRoom };
}

/**
 * Creates the time axis of the intervals. It ends at a round time, so that they do not move with every event of a wait.
 */
function createAxis(rows: readonly RequestRow[], left: number, right: number, input: RequestInput): IntervalAxis {
  const { toAxis } = input.name.script === undefined ? LINEAR_SCALE : getScriptScale(input.timeline);
  const times = rows
    .flatMap(({ interval }) => [
      interval.fromUs,
      interval.untilUs,
      interval.erasedUs ?? interval.fromUs,
      interval.decidedUs ?? interval.fromUs,
      ...interval.runsUs,
    ])
    .map(toAxis);
  const startUs = Math.min(...times);
  const range = [left + INTERVAL_MARGINS.left, right - INTERVAL_MARGINS.right];
  const scale = scaleLinear([0, Math.max(1, Math.max(...times) - startUs)], range).nice(10);
  return { toX: (atUs) => scale(toAxis(atUs) - startUs), left, right };
}

function getSentHeading(client: number | null, input: RequestInput): string {
  const { columns } = input.texts.requests;
  return client === null ? columns.sent : fillTemplate(columns.client, { client: getClientName({ client }, input) });
}

export function drawRequestHeadings(layout: RequestTableLayout): FigureMark[] {
  const { input, onlyClient, chipX, axis, answerX, factX, isStacked } = layout;
  const { requests, common } = input.texts;
  const { columns } = requests;
  const y = REQUEST_HEIGHTS.header / 2 + TOP_MARGIN / 2;

  const marks = [captionAt(chipX, y, getSentHeading(onlyClient, input), { meaning: 'decoration' })];
  // A script gives no times.
  if (axis !== null && input.name.script === undefined)
    marks.push(captionAt(axis.left, y, columns.when, { meaning: 'decoration' }));

  const told = isStacked ? columns.told + common.signs.part + columns.fact : columns.told;
  marks.push(captionAt(answerX, y, told, { meaning: { kind: 'told' } }));
  if (!isStacked) marks.push(captionAt(factX, y, columns.fact, { meaning: { kind: 'inFact' } }));
  return marks;
}

/** Draws rows from `top` down. `height` is where they end. */
export function drawRequestRows(
  rows: readonly RequestRow[],
  layout: RequestTableLayout,
  top: number,
  rowHeight = layout.isStacked ? STACKED_ROW_HEIGHT : REQUEST_HEIGHTS.row,
): Omit<RequestsDrawing, 'link'> {
  const { width, axis } = layout;
  const getY = (position: number): number => top + (position + 0.5) * rowHeight;
  const marks = rows.map((_, position) => drawRule(width, top + position * rowHeight + 0.5));

  for (const [position, { interval }] of rows.entries()) {
    const missedPosition = rows.findIndex(({ sentStep }) => sentStep === interval.missedStep);
    const missed = rows[missedPosition]?.interval;
    if (axis === null || missed === undefined) continue;
    const answer = { x: axis.toX(missed.untilUs), y: getY(missedPosition) };
    marks.push(drawMissedJoin(answer, { x: axis.toX(interval.fromUs), y: getY(position) }));
  }

  const drawn = rows.map((row, position) => ({
    row,
    box: { x: 0, y: top + position * rowHeight + 1, width, height: rowHeight - 1 },
    marks: drawCells(row, layout, getY(position) + 0.5),
  }));
  return { marks, rows: drawn, height: top + rows.length * rowHeight };
}

function drawCells(row: RequestRow, layout: RequestTableLayout, y: number): FigureMark[] {
  const { input, width, onlyClient, chipX, axis, answerX, factX, isStacked } = layout;
  const marks = drawChip(row, { x: chipX, y });
  if (onlyClient === null) {
    const client = drawWords(getClientName(row, input), 'strong', { x: 0, y });
    marks.unshift({ ...client, meaning: { kind: 'client', server: row.client } });
  }

  if (axis !== null) marks.push(...drawInterval(row, axis, y));
  if (axis !== null && input.name.script === undefined) {
    const sentMs = Math.round(usToMs(row.interval.fromUs));
    const x = axis.toX(row.interval.fromUs) - 5;
    const fits = x - measureWords(String(sentMs), FontSize.caption) >= axis.left - GAP / 2;
    if (fits) marks.push(captionAt(x, y, String(sentMs), { anchor: 'end', meaning: 'decoration' }));
  }

  const offset = isStacked ? STACKED_LINE_OFFSET : 0;
  const answer = fitPhrase([row.answer], (isStacked ? width : factX - GAP / 2) - answerX);
  const fact = row.facts.length === 0 ? HIDDEN_CELL : fitPhrase(row.facts, width - factX);
  return [
    ...marks,
    { ...drawWords(answer, row.answerTone, { x: answerX, y: y - offset }), meaning: { kind: 'told' } },
    { ...drawWords(fact, row.factTone, { x: factX, y: y + offset }), meaning: { kind: 'inFact' } },
  ];
}
