import type { TableColumn } from '#scenario/types.ts';
import { Button } from '../controls/button.tsx';
import { useLayout } from '../layout/use-layout.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { useTexts } from '../store/texts.ts';
import { chooseColumns, foldTable } from '../store/view/view-actions.ts';

function isColumnShown(column: TableColumn): boolean {
  const id = column === 'progress' ? 'nextIndex' : column;
  return document.querySelector(`.log-table :is(.column-${id}, .heading-${id})`) !== null;
}

/** Offers the optional columns of the server table. Like the rest of the legend, it reads what is drawn. */
export function ColumnChoices() {
  const { table } = useTexts();
  const choices = useAppState((state) => state.columns);
  const hasSessions = useAppState((state) => currentTimeline(state).spec.raft.sessions === 'sessions');
  const { canFold } = useLayout().table;
  if (document.querySelector('.log-table') === null) return null;

  const offered = (Object.keys(table.columns) as TableColumn[]).filter(
    (column) => column !== 'sessions' || hasSessions,
  );
  return (
    <fieldset className="legend-columns" aria-label={table.menu}>
      <span>{table.menu}</span>
      {offered.map((column) => (
        <label key={column}>
          <input
            type="checkbox"
            checked={choices[column] ?? isColumnShown(column)}
            onChange={({ target }) => chooseColumns({ ...choices, [column]: target.checked })}
          />
          {table.columns[column]}
        </label>
      ))}
      {canFold && (
        <Button variant="quiet" onClick={foldTable}>
          {table.fold}
        </Button>
      )}
      {Object.keys(choices).length > 0 && (
        <Button variant="quiet" onClick={() => chooseColumns({})}>
          {table.automatic}
        </Button>
      )}
    </fieldset>
  );
}
