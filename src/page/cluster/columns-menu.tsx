import { memo, type ToggleEvent, useId, useRef } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ColumnChoices } from '../../picture/figure/logs.ts';
import { COUNT_LINE_HEIGHT, type LogGrid } from '../../picture/layout/log-grid.ts';
import type { TableColumn } from '../../run/scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { useLayout } from '../layout/use-layout.ts';
import { useAppState } from '../store/hooks.ts';
import { useText } from '../store/text.ts';
import { chooseColumns, foldTable } from '../store/view-actions.ts';

/** The approximate height of the open menu, in px. */
const MENU_HEIGHT = 290;

interface Props {
  readonly grid: LogGrid;
  readonly zoom: number;
  /** The columns that the scene, the debugger or the viewer has asked for. */
  readonly columns: ColumnChoices;
}

/** A button below the commitIndex column that opens the list of optional columns. */
export const ColumnsMenu = memo(function ColumnsMenu({ grid, zoom, columns }: Props) {
  const { table } = useText();
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const choices = useAppState((state) => state.columns);
  const { canFold } = useLayout().table;

  const width = grid.sideColumns.find(({ id }) => id === 'commitIndex')?.width ?? grid.width - grid.right;
  // The button is wider than a narrow column, and must not reach past the table's edge.
  const left = `min(${(grid.right + width / 2) * zoom}px, 100% - 2.1em)`;
  const position = { left, top: (grid.bottom + COUNT_LINE_HEIGHT / 2 + 3) * zoom };
  const isShown = (column: TableColumn): boolean =>
    column === 'progress' ? columns.progress === true : grid.sideColumns.some((shown) => shown.id === column);

  const placeMenu = ({ currentTarget: { style } }: ToggleEvent<HTMLElement>): void => {
    const box = button.current?.getBoundingClientRect();
    if (box === undefined) return;
    // Below the button, the menu leaves the columns in view while they change.
    const isAbove = innerHeight - box.bottom < Math.min(MENU_HEIGHT, box.top);
    style.right = `${Math.max(8, innerWidth - box.right)}px`;
    style.top = isAbove ? 'auto' : `${box.bottom}px`;
    style.bottom = isAbove ? `${innerHeight - box.top}px` : 'auto';
    style.maxHeight = `${(isAbove ? box.top : innerHeight - box.bottom) - 8}px`;
  };

  return (
    <>
      <button
        type="button"
        ref={button}
        className="columns-button"
        style={{ ...position, fontSize: 12 * zoom }}
        popoverTarget={id}
      >
        {table.menu}
      </button>
      <fieldset id={id} className="columns-menu" popover="auto" aria-label={table.menu} onBeforeToggle={placeMenu}>
        {(Object.keys(table.columns) as TableColumn[]).map((column) => (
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
      </fieldset>
    </>
  );
}, isDeepEqual);
