import { getColumnEndX, getColumnWidth, getLogCellBox, type LogGrid, listIndexes } from '#picture/logs/log-grid.ts';
import type { TablePart } from '#picture/logs/table-part.ts';
import type { LogsDrawing } from '#picture/logs/table-types.ts';
import type { Easer } from '../hooks/motion.ts';
import { findColumnsButtonX } from './columns-menu.tsx';

export interface PlacedTable {
  readonly picture: LogsDrawing;
  /** The space above the table in its box, in the table's units. */
  readonly marginTop: number;
  readonly zoom: number;
}

/** Moves the entries as a whole, by the columns that both grids have. Returns that displacement. */
function glideEntries(frame: Element, old: LogGrid, grid: LogGrid, easer: Easer): { x: number; scaleX: number } {
  const first = Math.max(old.first, grid.first);
  const last = Math.min(old.last, grid.last);
  if (last < first) return { x: 0, scaleX: 1 };

  const measure = (each: LogGrid): number => getColumnEndX(each, last) - getColumnEndX(each, first - 1);
  const scaleX = Math.abs(measure(old) - measure(grid)) < 0.01 ? 1 : measure(old) / measure(grid);
  const x = getColumnEndX(old, last) - scaleX * getColumnEndX(grid, last);
  easer.glide(frame, '[data-part="entries"]', { x, scaleX });

  // If the columns have not all changed alike, their cells make up the difference.
  const indexes = listIndexes(first, last);
  if (indexes.some((index) => Math.abs(getColumnWidth(old, index) - scaleX * getColumnWidth(grid, index)) > 0.5)) {
    for (const index of indexes) {
      const from = getLogCellBox(old, 0, index);
      const to = getLogCellBox(grid, 0, index);
      const rest = { x: (from.x - x) / scaleX - to.x, scaleX: from.width / scaleX / to.width };
      easer.glide(frame, `[data-cell$=" ${index}"]`, rest);
      easer.glide(frame, `.column-head[data-index="${index}"]`, { x: rest.x + ((rest.scaleX - 1) * to.width) / 2 });
    }
  }
  return { x, scaleX };
}

/** Moves each part of the table from where it was drawn before. Both places are computed, so the DOM is not measured. */
export function glideTable(frame: Element, before: PlacedTable, after: PlacedTable, easer: Easer): void {
  const old = before.picture.grid;
  const { grid, pointers } = after.picture;
  const selectPart = (part: TablePart): string => `[data-part="${part}"], .column-${part}, .heading-${part}`;

  const scaleY = old.rowHeight / grid.rowHeight;
  const y = before.marginTop - after.marginTop + old.top - scaleY * grid.top;
  easer.glide(frame, '.log-table > g', { y, scaleY });

  const { x, scaleX } = glideEntries(frame, old, grid, easer);
  easer.glide(frame, selectPart('logStart'), { x: old.left - grid.left });

  // The commit bars move with the entries, and make up the difference themselves.
  for (const pointer of pointers) {
    const oldX = before.picture.pointers.find(({ key }) => key === pointer.key)?.x;
    if (oldX !== undefined)
      easer.glide(frame, `[data-pointer="${pointer.key}"]`, { x: (oldX - x) / scaleX - pointer.x });
  }

  const entrance = old.left === grid.left && old.right === grid.right ? 'fade' : 'move';
  for (const column of grid.sideColumns) {
    const oldX = old.sideColumns.find(({ id }) => id === column.id)?.x;
    if (oldX === undefined) easer.fadeIn([...frame.querySelectorAll(selectPart(column.id))], entrance);
    else easer.glide(frame, selectPart(column.id), { x: oldX - column.x });
  }

  const oldButtonX = findColumnsButtonX(old);
  const buttonX = findColumnsButtonX(grid);
  if (oldButtonX !== null && buttonX !== null)
    easer.glide(frame, '.columns-button', { x: (oldButtonX - buttonX) * after.zoom });

  // The cells of further indexes start out on top of the columns beside the logs.
  for (let index = grid.first; index <= grid.last; index++) {
    if (index < old.first || index > old.last)
      easer.fadeIn([...frame.querySelectorAll(`[data-index="${index}"]`)], 'move');
  }
}
