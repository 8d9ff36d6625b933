import { captionAt, horizontalLine, verticalLine } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import type { Box, Point } from '../layout/point.ts';
import { countDisplayColumns, estimateTextWidth, truncateWithEllipsis } from '../layout/text-metrics.ts';
import { MONO_LETTER_WIDTH } from '../logs/log-grid.ts';
import {
  type ColourToken,
  type FigureMark,
  type GroupMark,
  groupAt,
  strokedPathMark,
  type TextMark,
  withMeaning,
} from '../marks/mark.ts';
import type { RequestRow, Tone } from './request-row.ts';

/** The parts of a request's row. The table, the single line and the space-time diagram arrange them. */

/** A drawn row. The page makes it a button, and `box` is what can be clicked. */
export interface DrawnRequest {
  readonly row: RequestRow;
  readonly box: Box;
  readonly marks: readonly FigureMark[];
}

/** Returns a row as one labelled group, for a picture that is not interactive. */
export function flattenRequest({ row, marks }: DrawnRequest): GroupMark {
  const attributes = { role: 'img', 'aria-label': row.sentence };
  return groupAt({ x: 0, y: 0 }, marks, { className: 'request-row', attributes });
}

const CHIP = { height: 18, tab: 4, padding: 5, maxLetters: 13 };
const END_HALF_HEIGHT = 5;
const DOT_RADIUS = 3;

export function measureChip({ label }: Pick<RequestRow, 'label'>): number {
  const columns = countDisplayColumns(truncateWithEllipsis(label, CHIP.maxLetters));
  return Math.ceil(CHIP.tab + 2 * CHIP.padding + columns * MONO_LETTER_WIDTH);
}

/** Draws a request's command like its entry in the logs. `y` is the middle of the chip, and `x` its left edge. */
export function drawChip(row: Pick<RequestRow, 'label' | 'entry'>, { x, y }: Point): FigureMark[] {
  const { entry } = row;
  const width = measureChip(row);
  const box = { x, y: y - CHIP.height / 2, width, height: CHIP.height, radius: 3 };
  const isRemoved = entry?.look === 'removed';
  const marks: FigureMark[] = [];

  if (entry === null) marks.push({ kind: 'rect', ...box, fill: 'paper', stroke: 'line-strong' });
  else {
    const body = entry.look === 'committed' ? ({ fill: `wash-${entry.term}` } as const) : { dash: [3, 2] };
    marks.push({ kind: 'rect', ...box, fill: 'paper', stroke: `edge-${entry.term}`, ...body });
    marks.push({ kind: 'rect', ...box, width: CHIP.tab, radius: 1.5, fill: `term-${entry.term}` });
  }

  const middle = x + (width + (entry === null ? 0 : CHIP.tab)) / 2;
  const style = { anchor: 'middle', isCode: true, isStrong: true, ink: isRemoved ? 'text-2' : 'text' } as const;
  marks.push(
    captionAt(middle, y, truncateWithEllipsis(row.label, CHIP.maxLetters), { ...style, className: 'request-label' }),
  );
  if (isRemoved) marks.push(horizontalLine(x + CHIP.tab + 3, x + width - 3, y, { stroke: 'text-2' }));
  return withMeaning({ kind: 'request', value: row.label }, marks);
}

const INKS: Readonly<Record<Tone, ColourToken>> = { quiet: 'text-2', plain: 'text', strong: 'text', harm: 'violation' };

function isBold(tone: Tone): boolean {
  return tone === 'strong' || tone === 'harm';
}

export function measureWords(text: string, size: number = FontSize.label): number {
  return estimateTextWidth(text, size);
}

/** Returns the first phrase that fits, or else the last one, shortened. */
export function fitPhrase(phrases: readonly string[], width: number, size?: number): string {
  const fitting = phrases.find((phrase) => measureWords(phrase, size) <= width);
  const last = phrases.at(-1) ?? '';
  return fitting ?? truncateWithEllipsis(last, (last.length * width) / Math.max(1, measureWords(last, size)));
}

export function drawWords(text: string, tone: Tone, { x, y }: Point, size: number = FontSize.label): TextMark {
  return captionAt(x, y, text, { size, ink: INKS[tone], isStrong: isBold(tone) });
}

/** Maps a time to its x. `left` and `right` bound what is drawn. */
export interface IntervalAxis {
  readonly toX: (atUs: number) => number;
  readonly left: number;
  readonly right: number;
}

/**
 * Draws the time from sending to the answer, with a pointer at the event that decided a write, a dot for each run and a
 * cross where the last copy was removed.
 */
export function drawInterval({ interval, entry, factTone }: RequestRow, axis: IntervalAxis, y: number): FigureMark[] {
  const { toX, left, right } = axis;
  const isInside = (x: number): boolean => x >= left - 0.5 && x <= right + 0.5;
  const stroke: ColourToken = factTone === 'harm' ? 'violation' : 'text';
  const [from, until] = [toX(interval.fromUs), toX(interval.untilUs)];
  const marks: FigureMark[] = [];

  const style = { stroke, thickness: 1.3, meaning: { kind: interval.isCertain ? 'answered' : 'uncertain' } } as const;
  if (until > left && from < right) {
    const line = interval.isCertain ? style : { ...style, dash: [3, 3] };
    marks.push(horizontalLine(Math.max(left, from), Math.min(right, until), y, line));
  }
  for (const x of interval.hasEnded ? [from, until] : [from])
    if (isInside(x)) marks.push(verticalLine(x, y - END_HALF_HEIGHT, y + END_HALF_HEIGHT, style));

  const fill: ColourToken = entry === null ? stroke : `edge-${entry.term}`;
  // One step can run a command twice, and each run needs a dot of its own.
  let maxX = Infinity;
  for (const runX of interval.runsUs.map(toX).filter(isInside).reverse()) {
    const x = Math.min(runX, maxX);
    marks.push(drawRunDot({ x, y }, fill));
    maxX = x - 2 * DOT_RADIUS - 2;
  }

  const decidedX = interval.decidedUs === null ? -Infinity : toX(interval.decidedUs);
  if (isInside(decidedX)) marks.push(drawDecisionPointer({ x: decidedX, y }));

  const erasedX = interval.erasedUs === null ? -Infinity : toX(interval.erasedUs);
  // A cross on the line's end would hide it.
  const clearX = Math.abs(erasedX - until) < 8 ? until + 8 : erasedX;
  if (isInside(erasedX)) marks.push(drawErasureCross({ x: clearX, y }, stroke));
  return marks;
}

export function drawRunDot(point: Point, fill: ColourToken): FigureMark {
  return { kind: 'circle', ...point, radius: DOT_RADIUS, fill, meaning: { kind: 'requestRun' } };
}

/** It stands above the line, because a run or an erasure often follows within a pixel. */
export function drawDecisionPointer(point: Point): FigureMark {
  const triangle: FigureMark = { kind: 'path', d: 'M-3.5 -9H3.5L0 -3.5Z', fill: 'text' };
  return groupAt(point, [triangle], { meaning: { kind: 'requestDecided' } });
}

export function drawErasureCross(point: Point, stroke: ColourToken): FigureMark {
  const cross = strokedPathMark('M-3 -3L3 3M3 -3L-3 3', { stroke, thickness: 1.8 });
  return groupAt(point, [cross], { meaning: { kind: 'requestErased' } });
}

/** Joins the answer that a stale read missed to the start of that read. */
export function drawMissedJoin(answer: Point, read: Point): FigureMark {
  const direction = Math.sign(read.y - answer.y);
  const y = direction === 0 ? read.y + 2 * END_HALF_HEIGHT : read.y - direction * (END_HALF_HEIGHT + 6);
  const points = [
    { x: answer.x, y: answer.y + (direction || 1) * END_HALF_HEIGHT },
    { x: answer.x, y },
    { x: read.x, y },
    { x: read.x, y: read.y - (direction || -1) * END_HALF_HEIGHT },
  ];
  return {
    kind: 'line',
    points,
    stroke: 'violation',
    thickness: 1.2,
    dash: [1.5, 2],
    meaning: { kind: 'missedWrite' },
  };
}
