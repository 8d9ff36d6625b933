import { clamp } from '#base/clamp.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { VIOLATION_OCTAGON } from '../marks/annotations.ts';
import { type FigureMark, groupAt, type ShapeStyle } from '../marks/mark.ts';
import { placeCellSigns } from './cell-sign.ts';
import type { RowWithCells } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import { getColumnEndX, getRowTopY, type LogGrid } from './log-grid.ts';
import { outlineCells } from './table-note.ts';

/** Draws the outlines around cells of the server table. */

const OCTAGON_SCALE = 0.86;
const OCTAGON_RADIUS = 9;

export interface OutlinedRange {
  readonly address: number;
  readonly first: number;
  readonly last: number;
}

interface Table {
  readonly grid: LogGrid;
  readonly rows: readonly LogRowData[];
  readonly ranges?: readonly OutlinedRange[] | undefined;
  readonly broken?: readonly Violation[];
}

export function drawCellOutline({ grid, rows }: Table, address: number, index: number, look: ShapeStyle): FigureMark[] {
  const row = rows.findIndex((rowData) => rowData.address === address);
  if (row < 0 || index < grid.first || index > grid.last) return [];

  // A snapshot stands for its last entry. An outline around that column alone would cut through the card's text.
  const first = rows[row]?.member.raft.log.baseIndex === index ? grid.first : index;
  return [{ ...outlineCells(grid, row, first, index), ...look }];
}

export function isInRanges(ranges: readonly OutlinedRange[], address: number, index: number): boolean {
  return ranges.some((range) => range.address === address && range.first <= index && index <= range.last);
}

export function drawRanges({ grid, rows, ranges = [] }: Table): FigureMark[] {
  return ranges.flatMap((range) => {
    const row = rows.findIndex(({ address }) => address === range.address);
    const first = Math.max(range.first, grid.first);
    const last = Math.min(range.last, grid.last);
    return row < 0 || last < first ? [] : outlineCells(grid, row, first, last);
  });
}

/** Whether a violation's index is a server's commitIndex, and so names no entry that is at fault. */
export function isAboutCommitIndex({ invariant }: Violation): boolean {
  return invariant === 'commitIndexOrder';
}

/** Outlines a server's commitIndex or, in a table without that column, the bar that stands for it. */
function drawCommitIndexViolation({ grid, rows }: Table, server: number): FigureMark[] {
  const row = rows.findIndex(({ address }) => address === server);
  const commitIndex = rows[row]?.member.raft.commitIndex;
  if (commitIndex === undefined) return [];

  const barX = getColumnEndX(grid, clamp(commitIndex, grid.first - 1, grid.last));
  const { x, width } = grid.sideColumns.find(({ id }) => id === 'commitIndex') ?? { x: barX - 4, width: 8 };
  const inset = Math.max(0, (width - MAX_VALUE_OUTLINE_WIDTH) / 2);
  const box = { x: x + inset, y: getRowTopY(grid, row) + 1, width: width - 2 * inset, height: grid.rowHeight - 2 };
  return [
    { kind: 'rect', ...box, radius: 5, stroke: 'violation', thickness: 2, className: 'broken-value' },
    groupAt({ x: box.x + box.width + 2, y: box.y + 3 }, VIOLATION_OCTAGON.marks, { scale: OCTAGON_SCALE }),
  ];
}

const MAX_VALUE_OUTLINE_WIDTH = 36;

/** Marks the entries or values involved in an invariant violation. The octagon conveys this without relying on colour. */
export function drawViolations(table: Table, drawnRows: readonly RowWithCells[]): FigureMark[] {
  return (table.broken ?? []).flatMap((violation) => {
    const { servers, index = 0 } = violation;
    if (isAboutCommitIndex(violation)) return servers.flatMap((server) => drawCommitIndexViolation(table, server));

    return table.rows.flatMap(({ address, member }, row): FigureMark[] => {
      if (!servers.includes(address) || member.raft.log.entryAt(index) === undefined) return [];
      const outline = drawCellOutline(table, address, index, { stroke: 'violation', className: 'broken-cell' });
      const octagons = placeCellSigns(table.grid, drawnRows, row, [index], OCTAGON_RADIUS).map(({ x, y, scale }) =>
        groupAt({ x, y }, VIOLATION_OCTAGON.marks, { scale: OCTAGON_SCALE * scale }),
      );
      return [...outline, ...octagons];
    });
  });
}
