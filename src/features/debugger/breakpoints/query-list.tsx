import '#page/styles/controls.css';
import './query-list.css';
import { type ComponentProps, type ReactNode, type SubmitEvent, useEffect, useId, useRef, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { QueryEditor } from '#page/controls/query-editor.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { getQueryServers } from '#page/store/breakpoints/query-servers.ts';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer, useTexts } from '#page/store/texts.ts';
import { clearFocusRequest } from '#page/store/view/view-actions.ts';
import type { QueryKind } from '#page/store/view/view-types.ts';
import { Icon } from '#picture/svg/icons.tsx';
import type { parseQuery, Query } from '#scenario/conditions/compile.ts';
import { getQueryCompletions } from '#scenario/conditions/complete.ts';
import { listServerNames } from '#scenario/conditions/server-names.ts';
import { getDebuggerTexts } from '../texts/index.ts';

interface Props<Item> extends Pick<ComponentProps<typeof QueryField>, 'kind' | 'parse' | 'refuse' | 'renderOffers'> {
  readonly labels: Record<'about' | 'condition' | 'example', string>;
  readonly items: readonly Item[];
  readonly toItem: (query: Query) => Item;
  readonly getLabel: (item: Item) => string;
  readonly onChange: (items: readonly Item[]) => void;
  /** Render extra content before an item and below it. */
  readonly renderPrefix?: (item: Item, index: number) => ReactNode;
  readonly renderDetails?: (item: Item, index: number) => ReactNode;
  readonly children?: ReactNode;
}

function withoutSpaces(source: string): string {
  return source.replaceAll(' ', '');
}

/** A list of queries about the run, with an input field for adding one. */
export function QueryList<Item>(props: Props<Item>) {
  const { labels, items, toItem, getLabel, onChange, renderPrefix, renderDetails, children, ...field } = props;
  const { dialogs, queries } = useFeatureTexts(getDebuggerTexts);
  const { remove, removeThis } = dialogs.breakpoints;

  const refuse = (query: Query): string | null => {
    const isListed = items.some(
      (item) => withoutSpaces(getLabel(item)) === withoutSpaces(query.phrase ?? query.source),
    );
    return isListed ? queries.duplicate : (field.refuse?.(query) ?? null);
  };

  return (
    <>
      <QueryField
        {...field}
        refuse={refuse}
        label={labels.condition}
        example={labels.example}
        onAdd={(query) => onChange([...items, toItem(query)])}
      />
      {items.length === 0 && <p className="window-note">{labels.about}</p>}
      <ul>
        {items.map((item, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two queries can have the same text; only the index differs.
          <li key={index} className="query">
            {renderPrefix?.(item, index)}
            <code>{getLabel(item)}</code>
            <Button
              variant="icon"
              title={remove}
              aria-label={removeThis(getLabel(item))}
              onClick={() => onChange(items.toSpliced(index, 1))}
            >
              <Icon name="close" size={14} />
            </Button>
            {renderDetails !== undefined && (
              <div className="query-beneath text-buttons">{renderDetails(item, index)}</div>
            )}
          </li>
        ))}
      </ul>
      {children}
    </>
  );
}

interface QueryFieldProps {
  readonly label: string;
  readonly example: string;
  readonly parse: typeof parseQuery;
  readonly kind: QueryKind;
  /** Returns why a syntactically valid query is not allowed here, or null if it is. */
  readonly refuse?: (query: Query) => string | null;
  /** Renders what else an invalid text could mean. `clear` empties the field. */
  readonly renderOffers?: (source: string, clear: () => void) => ReactNode;
  readonly onAdd: (query: Query) => void;
}

/** Input field for a query, with completions and an error message that highlights the offending text. */
function QueryField({ label, example, parse, kind, refuse, renderOffers, onAdd }: QueryFieldProps) {
  const texts = useTexts();
  const labels = texts.dialogs.breakpoints;
  const [source, setSource] = useState('');
  const input = useRef<HTMLTextAreaElement>(null);
  const id = useId();

  const isRequested = useAppState((state) => state.requestedField) === kind;
  useEffect(() => {
    if (!isRequested) return;
    focusInSight(input.current);
    clearFocusRequest();
  }, [isRequested]);

  const timeline = useCurrentTimeline();
  const name = useHostNamer();
  const servers = getQueryServers(timeline, name);
  const renamed = listServerNames(servers).flatMap((inQuery, index) =>
    name(index + 1) === inQuery ? [] : `${name(index + 1)} = ${inQuery}`,
  );
  const parsed = source === '' ? null : parse(source, servers);
  const problem = parsed !== null && 'problem' in parsed ? parsed.problem : null;
  const refusal = parsed !== null && 'query' in parsed ? (refuse?.(parsed.query) ?? null) : null;

  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    if (parsed === null || 'problem' in parsed || refusal !== null) return;
    onAdd(parsed.query);
    setSource('');
    // Move the focus to the input: the submit button is about to be disabled, and a disabled button swallows key
    // presses, including Escape.
    focusInSight(input.current);
  };

  return (
    <form className="query-new" onSubmit={add}>
      {timeline.spec.recorded && renamed.length > 0 && (
        <p className="window-note">{labels.calledHere(renamed.join(', '))}</p>
      )}
      <QueryEditor
        ref={input}
        id={id}
        label={label}
        source={source}
        placeholder={example}
        problem={problem}
        refusal={refusal}
        complete={(typed, caret) =>
          typed === '' ? null : getQueryCompletions(typed, caret, servers, kind === 'properties')
        }
        onChange={setSource}
      >
        <Button type="submit" variant="secondary" disabled={source === '' || problem !== null || refusal !== null}>
          {labels.add}
        </Button>
      </QueryEditor>
      {problem !== null && renderOffers?.(source, () => setSource(''))}
    </form>
  );
}
