import { getColumnEndX, type LogGrid } from '#picture/logs/log-grid.ts';
import type { LogsDrawing } from '#picture/logs/logs.ts';
import type { TablePart } from '#picture/logs/table-part.ts';
import type { Easer } from '../hooks/motion.ts';
import { findColumnsButtonX } from './columns-menu.tsx';

export interface PlacedTable {
  readonly picture: LogsDrawing;
  /** The space above the table in its box, in the table's units. */
  readonly marginTop: number;
  readonly zoom: number;
}

/** Returns where index 0 would end if no entries were collapsed. */
function getEntriesOrigin(grid: LogGrid): number {
  return getColumnEndX(grid, grid.first) - grid.first * grid.columnWidth;
}

/** Moves each part of the table from where it was drawn before. Both places are computed, so the DOM is not measured. */
export function glideTable(frame: Element, before: PlacedTable, after: PlacedTable, easer: Easer): void {
  const old = before.picture.grid;
  const { grid, pointers } = after.picture;
  const selectPart = (part: TablePart): string => `[data-part="${part}"], .column-${part}, .heading-${part}`;

  const scaleY = old.rowHeight / grid.rowHeight;
  const y = before.marginTop - after.marginTop + old.top - scaleY * grid.top;
  easer.glide(frame, '.log-table > g', { y, scaleY });

  const scaleX = old.columnWidth / grid.columnWidth;
  const x = getEntriesOrigin(old) - scaleX * getEntriesOrigin(grid);
  easer.glide(frame, selectPart('entries'), { x, scaleX });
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
