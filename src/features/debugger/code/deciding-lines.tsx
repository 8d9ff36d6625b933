import { Fragment } from 'react';
import { at } from '#base/assert.ts';
import { getFunctionName } from '#languages/code/model/listing.ts';
import type { HandlerPath } from '#languages/code/model/paths/path.ts';
import { useCurrentEvent } from '../event/current-event.ts';
import { listDecidingRows } from '../model/deciding-lines.ts';
import { getMark, getRowKey, RestoreButton, Values } from './code-block.tsx';
import { useCodeView } from './code-context.ts';
import { CodeLine } from './code-line.tsx';
import { LineCard } from './line-card.tsx';
import { usePathValues } from './use-path-values.ts';

/** Sets these rows apart from those of the whole listing. */
export const DECIDING_ROW_PREFIX = 'deciding';

/** The handler's name, and the few lines of its path that decided. */
export function DecidingLines({ paths }: { readonly paths: readonly HandlerPath[] }) {
  const { listing, openRow } = useCodeView();
  const pathValues = paths.map(usePathValues(useCurrentEvent(), paths));
  const handlers = paths.map(({ visit }) => visit);
  const rows = listDecidingRows(
    handlers,
    pathValues.flatMap(({ keyStack }) => keyStack),
  );

  return (
    <div className="code-lines">
      <div className="code-path">
        {rows.map(({ block, visit, round, ancestors, indent, decision }, position) => {
          const row = `${DECIDING_ROW_PREFIX}${position}/${getRowKey(block)}`;
          const [handler] = ancestors;
          if (handler === undefined)
            return <code key={row} className="code-handler">{`on ${getFunctionName(listing, block.id)}`}</code>;

          const values = at(
            pathValues,
            paths.findIndex((path) => path.visit === handler.visit),
          );
          return (
            <Fragment key={row}>
              <CodeLine
                line={block}
                row={row}
                depth={indent}
                mark={visit && getMark(visit, values)}
                isTabStop
                note={visit && <Values visit={visit} round={round} values={values} />}
              >
                <RestoreButton line={block} />
              </CodeLine>
              {openRow === row && <LineCard line={block} decision={decision} />}
            </Fragment>
          );
        })}
      </div>
    </div>
  );
}
