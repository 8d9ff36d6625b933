import { clamp } from '#base/clamp.ts';
import { distanceToBox, minBy, type Point } from '../layout/point.ts';
import { circleMark, type GroupMark, groupAt, strokedPathMark } from '../marks/mark.ts';
import { listCellTextBoxes, type RowWithCells } from './log-cell.ts';
import { getLogCellBox, getRowBelow, type LogGrid } from './log-grid.ts';

const SIGN_PATHS = {
  rejected: 'M-3 -3l6 6m0 -6l-6 6',
  matched: 'M-3.6 -2h7.2m-7.2 4h7.2',
  skipped: 'M-3.5 -3l3 3l-3 3m4.5 -6l3 3l-3 3',
};
const SIGN_RADIUS = 7.5;

/** A smaller sign could not be recognized. */
const MIN_SIGN_SCALE = 0.45;
/** Each later position has to allow a sign that is this much larger. */
const POSITION_COST = 0.1;

/** Narrower cells leave no space for an arrow between their signs. */
export const MIN_SIGNED_CELL_WIDTH = 34;

/** Draws a round sign that says what has happened at an entry. Its class is `sign-<kind>`. */
export function drawCellSign(kind: keyof typeof SIGN_PATHS, middle: Point): GroupMark {
  const disc = circleMark(SIGN_RADIUS, { fill: kind === 'rejected' ? 'text' : 'accent-text', stroke: 'paper' });
  const sign = strokedPathMark(SIGN_PATHS[kind], { stroke: 'paper', thickness: 1.8 });
  return groupAt(middle, [disc, sign], { className: `sign-${kind}` });
}

export interface SignPlacement extends Point {
  readonly scale: number;
}

/**
 * Places a sign at each of these indexes of a row, clear of every entry's text. All take the same position on their
 * cells: the top right corner, unless they can be larger at the bottom.
 */
export function placeCellSigns(
  grid: LogGrid,
  rows: readonly RowWithCells[],
  row: number,
  indexes: readonly number[],
  radius = SIGN_RADIUS,
): SignPlacement[] {
  const nearby = [-1, 0, 1].flatMap((offset) => rows[getRowBelow(grid, row, offset)]?.cells ?? []);
  const texts = nearby.flatMap(listCellTextBoxes);
  const boxes = indexes.map((index) => getLogCellBox(grid, row, index));
  const rowGap = grid.rowHeight - grid.cellHeight;

  const positions = [
    boxes.map(({ x, y, width }) => ({ x: x + width - 3, y: y - 1 })),
    boxes.map(({ x, y, width }) => ({ x: x + width + 1, y: y - rowGap / 2 })),
    boxes.map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height - 2 })),
  ];
  const options = positions.map((points, rank) => {
    const clearances = points.flatMap((point) => texts.map((text) => distanceToBox(point, text)));
    const reach = Math.min(...clearances, ...boxes.map(({ width }) => width / 2));
    return { points, rank, scale: Math.min(1, reach / radius) };
  });

  const best = minBy(options, ({ scale, rank }) => rank * POSITION_COST - scale);
  return best?.points.map((point) => ({ ...point, scale: clamp(best.scale, MIN_SIGN_SCALE, 1) })) ?? [];
}
