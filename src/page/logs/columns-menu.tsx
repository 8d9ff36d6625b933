import { memo } from 'react';
import { isDeepEqual } from '#base/deep-equal.ts';
import { COUNT_LINE_HEIGHT, type LogGrid } from '#picture/logs/log-grid.ts';
import type { ColumnChoices } from '#picture/logs/table-types.ts';
import type { TableColumn } from '#scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { PopoverMenu } from '../controls/popover-menu.tsx';
import { useLayout } from '../layout/use-layout.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { chooseColumns, foldTable } from '../store/view/view-actions.ts';

interface Props {
  readonly grid: LogGrid;
  readonly zoom: number;
  /** The columns that the scene, the debugger or the viewer has asked for. */
  readonly columns: ColumnChoices;
}

const BUTTON_WIDTH = 60;
/** The columns before the logs need this width to have both the button and "stored by" below them. */
const MIN_LEFT_WIDTH = 130;

/** Returns the button's middle: below commitIndex, or below the names if tallies follow the logs. Null if neither is free. */
export function findColumnsButtonX({ sideColumns, left, right, width }: LogGrid): number | null {
  const commitWidth = sideColumns.find(({ id }) => id === 'commitIndex')?.width;
  const talliesX = sideColumns.find(({ id }) => id === 'tallies')?.x;
  if (talliesX === undefined || talliesX - right >= BUTTON_WIDTH)
    return right + (commitWidth ?? (talliesX ?? width) - right) / 2;
  return left >= MIN_LEFT_WIDTH ? BUTTON_WIDTH / 2 : null;
}

/** A button below the table that opens the list of optional columns. */
export const ColumnsMenu = memo(function ColumnsMenu({ grid, zoom, columns }: Props) {
  const { table } = useTexts();
  const choices = useAppState((state) => state.columns);
  const hasSessions = useAppState((state) => currentTimeline(state).spec.raft.sessions === 'sessions');
  const { canFold } = useLayout().table;

  const middle = findColumnsButtonX(grid);
  if (middle === null) return null;

  // The button is wider than a narrow column, and must not reach past the table's edge.
  const left = `min(${middle * zoom}px, 100% - 2.5em)`;
  const position = { left, top: (grid.bottom + COUNT_LINE_HEIGHT / 2 + 3) * zoom };
  const isShown = (column: TableColumn): boolean =>
    column === 'progress' ? columns.progress === true : grid.sideColumns.some((shown) => shown.id === column);

  const offered = (Object.keys(table.columns) as TableColumn[]).filter(
    (column) => column !== 'sessions' || hasSessions,
  );
  const button = {
    className: 'columns-button',
    style: { ...position, fontSize: 12 * zoom },
    children: <span>{table.menu}</span>,
  };

  return (
    <PopoverMenu label={table.menu} button={button}>
      {offered.map((column) => (
        <label key={column}>
          <input
            type="checkbox"
            checked={choices[column] ?? isShown(column)}
            onChange={({ target }) => chooseColumns({ ...choices, [column]: target.checked })}
          />
          {table.columns[column]}
        </label>
      ))}
      {Object.keys(choices).length > 0 && <Button onClick={() => chooseColumns({})}>{table.automatic}</Button>}
      {canFold && <Button onClick={foldTable}>{table.fold}</Button>}
    </PopoverMenu>
  );
}, isDeepEqual);
