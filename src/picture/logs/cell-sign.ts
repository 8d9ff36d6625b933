import type { Box, Point } from '../layout/point.ts';
import { circleMark, type GroupMark, groupAt, strokedPathMark } from '../marks/mark.ts';

const SIGN_PATHS = {
  rejected: 'M-3 -3l6 6m0 -6l-6 6',
  matched: 'M-3.6 -2h7.2m-7.2 4h7.2',
  skipped: 'M-3.5 -3l3 3l-3 3m4.5 -6l3 3l-3 3',
};
const SIGN_RADIUS = 7.5;

/** In a narrower cell, a sign of full size would cover the term. */
export const MIN_SIGNED_CELL_WIDTH = 34;

/** Draws a round sign that says what has happened at an entry. Its class is `sign-<kind>`. */
export function drawCellSign(kind: keyof typeof SIGN_PATHS, middle: Point): GroupMark {
  const disc = circleMark(SIGN_RADIUS, { fill: kind === 'rejected' ? 'text' : 'accent-text', stroke: 'paper' });
  const sign = strokedPathMark(SIGN_PATHS[kind], { stroke: 'paper', thickness: 1.8 });
  return groupAt(middle, [disc, sign], { className: `sign-${kind}` });
}

/** Returns the place of a cell's sign, in its top right corner. */
export function getSignPosition({ x, y, width }: Box): Point {
  return { x: x + width - SIGN_RADIUS + 3, y };
}
