import type { Point } from '../layout/point.ts';
import { circleMark, type GroupMark, groupAt, strokedPathMark } from '../marks/mark.ts';
import { getLogCellBox, type LogGrid, MIN_TWO_LINE_CELL_HEIGHT } from './log-grid.ts';

const SIGN_PATHS = {
  rejected: 'M-3 -3l6 6m0 -6l-6 6',
  matched: 'M-3.6 -2h7.2m-7.2 4h7.2',
  skipped: 'M-3.5 -3l3 3l-3 3m4.5 -6l3 3l-3 3',
};
const SIGN_RADIUS = 7.5;

/** In a narrower cell, a sign of full size would cover the term. */
export const MIN_SIGNED_CELL_WIDTH = 34;
/** A narrower cell has no room for a command, and its term fills the whole top. */
const MIN_COMMAND_CELL_WIDTH = 23;

/** Draws a round sign that says what has happened at an entry. Its class is `sign-<kind>`. */
export function drawCellSign(kind: keyof typeof SIGN_PATHS, middle: Point): GroupMark {
  const disc = circleMark(SIGN_RADIUS, { fill: kind === 'rejected' ? 'text' : 'accent-text', stroke: 'paper' });
  const sign = strokedPathMark(SIGN_PATHS[kind], { stroke: 'paper', thickness: 1.8 });
  return groupAt(middle, [disc, sign], { className: `sign-${kind}` });
}

/**
 * Places a sign clear of its cell's text: on the top right corner, or on the blank lower end of a tall cell that
 * shows only its term.
 */
export function placeCellSign(grid: LogGrid, row: number, index: number): Point & { readonly scale: number } {
  const { x, y, width, height } = getLogCellBox(grid, row, index);
  if (width < MIN_COMMAND_CELL_WIDTH && height >= MIN_TWO_LINE_CELL_HEIGHT)
    return { x: x + width / 2, y: y + height - 2, scale: Math.min(1, width / (2 * SIGN_RADIUS)) };

  return { x: x + width - 3, y: y - 1, scale: Math.min(1, grid.minColumnWidth / MIN_SIGNED_CELL_WIDTH) };
}
