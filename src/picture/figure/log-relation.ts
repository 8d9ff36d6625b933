import { clamp } from '../../base/clamp.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { COUNT_LINE_HEIGHT, getLogCellBox, type LogGrid } from '../layout/log-grid.ts';
import { type Box, boxAround, type Point } from '../layout/point.ts';
import { estimateTextWidth } from '../layout/text-metrics.ts';
import type { LogComparison } from './log-facts.ts';
import { type FigureMark, labelAt } from './mark.ts';

/** Writes the relation that decided an event, such as "term 2 < 3", at the cells that were compared. */

export interface PlacedRelation {
  readonly box: Box;
  readonly marks: readonly FigureMark[];
  /** Whether it stands in the line of counts, which must give way to it. */
  readonly isBelowLogs: boolean;
}

interface Row {
  readonly address: Address;
  /** An empty cell has term 0. */
  readonly cells: readonly (Box & { readonly index: number; readonly term: number })[];
}

const PADDING = 10;
const HEIGHT = 19;

/** Takes the empty cells behind one of the two entries, or else the foot of the deciding server's column. */
export function placeRelation(
  { own, theirs, relations, isRoutine }: LogComparison,
  grid: LogGrid,
  rows: readonly Row[],
  focused: readonly { readonly index: number }[],
): PlacedRelation | null {
  const [longest] = relations;
  if (longest === undefined || (isRoutine && !focused.some(({ index }) => index === own.index))) return null;

  const measure = (relation: string): number => estimateTextWidth(relation, grid.fontSize) + PADDING;
  const draw = (relation: string, middle: Point, isBelowLogs: boolean): PlacedRelation => {
    const box = boxAround(middle, { width: measure(relation) / 2, height: Math.min(HEIGHT, grid.rowHeight) / 2 });
    const label = labelAt(middle, relation, grid.fontSize, { ink: 'paper', className: 'log-relation' });
    return { box, isBelowLogs, marks: [{ kind: 'rect', ...box, radius: box.height / 2, fill: 'accent-text' }, label] };
  };

  for (const { address, index } of [own, theirs]) {
    const next = rows.find((row) => row.address === address)?.cells.find((cell) => cell.index === index + 1);
    if (next?.term !== 0) continue;
    const relation = relations.find((each) => next.x + measure(each) <= grid.right);
    if (relation !== undefined)
      return draw(relation, { x: next.x + measure(relation) / 2, y: next.y + next.height / 2 }, false);
  }

  if (!grid.hasCountLine || own.index < grid.first || own.index > grid.last) return null;
  const column = getLogCellBox(grid, 0, own.index);
  const half = measure(longest) / 2;
  const x = clamp(column.x + column.width / 2, half, grid.right - half);
  return draw(longest, { x, y: grid.bottom + COUNT_LINE_HEIGHT - HEIGHT / 2 }, true);
}
