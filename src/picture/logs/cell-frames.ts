import type { Violation } from '#engine/safety/invariants.ts';
import { VIOLATION_OCTAGON } from '../marks/annotations.ts';
import { type FigureMark, groupAt, type ShapeStyle } from '../marks/mark.ts';
import { placeCellSigns } from './cell-sign.ts';
import type { RowWithCells } from './log-cell.ts';
import type { LogRowData } from './log-facts.ts';
import type { LogGrid } from './log-grid.ts';
import { outlineCells } from './table-note.ts';

/** Draws the frames around cells of the server table. */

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

export function drawCellFrame({ grid, rows }: Table, address: number, index: number, look: ShapeStyle): FigureMark[] {
  const row = rows.findIndex((rowData) => rowData.address === address);
  if (row < 0 || index < grid.first || index > grid.last) return [];

  // A snapshot stands for its last entry. A frame around that column alone would cut through the card's text.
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

/** Marks the entries involved in an invariant violation. The octagon conveys this without relying on colour. */
export function drawViolations(table: Table, drawnRows: readonly RowWithCells[]): FigureMark[] {
  return (table.broken ?? []).flatMap(({ servers, index = 0 }) =>
    table.rows.flatMap(({ address, member }, row): FigureMark[] => {
      if (!servers.includes(address) || member.raft.log.entryAt(index) === undefined) return [];
      const frame = drawCellFrame(table, address, index, { stroke: 'violation', className: 'broken-cell' });
      const octagons = placeCellSigns(table.grid, drawnRows, row, [index], OCTAGON_RADIUS).map(({ x, y, scale }) =>
        groupAt({ x, y }, VIOLATION_OCTAGON.marks, { scale: OCTAGON_SCALE * scale }),
      );
      return [...frame, ...octagons];
    }),
  );
}
