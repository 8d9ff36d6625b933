import { type ComponentProps, type ReactNode, type SubmitEvent, useId, useRef, useState } from 'react';
import { parseClaim, parseQuery, type Query } from '../../run/query/compile.ts';
import { getQueryCompletions } from '../../run/query/complete.ts';
import { claimToSearchGoal } from '../../run/query/goal.ts';
import { Button } from '../shared/button.tsx';
import { ClaimStatus } from '../shared/claim-state.tsx';
import { ToolSlot } from '../shared/tool-slot.tsx';
import { setClaims, setWatches, useClaims, useWatches } from '../state/debug-queries.ts';
import { useCurrentTimeline } from '../state/hooks.ts';
import { closeDialog } from '../state/open-dialog.ts';
import { openPanel } from '../state/panels.ts';
import { useHostNamer, useText } from '../state/text.ts';
import { ModalDialog } from './modal-dialog.tsx';

interface Props extends Pick<ComponentProps<typeof QueryField>, 'parse' | 'claims' | 'refuse'> {
  readonly labels: Record<'title' | 'about' | 'condition' | 'example', string>;
  readonly queries: readonly Query[];
  readonly onChange: (queries: readonly Query[]) => void;
  /** Render extra content before a query and below it. */
  readonly renderPrefix?: (query: Query, index: number) => ReactNode;
  readonly renderDetails?: (query: Query, index: number) => ReactNode;
  readonly children?: ReactNode;
}

/** Dialog for managing a list of queries about the run, with an input field for adding one. */
export function QueryListDialog({ labels, queries, onChange, renderPrefix, renderDetails, children, ...field }: Props) {
  const { remove, removeThis } = useText().dialogs.breakpoints;
  const { servers } = useCurrentTimeline().spec;
  return (
    <ModalDialog title={labels.title} wide>
      <p className="window-note">{labels.about}</p>
      <QueryField
        {...field}
        label={labels.condition}
        example={labels.example}
        servers={servers}
        onAdd={(query) => onChange([...queries, query])}
      />
      <ul className="window-list">
        {queries.map((query, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two queries can have the same text; only the index differs.
          <li key={index} className="query">
            {renderPrefix?.(query, index)}
            <code>{query.source}</code>
            <Button
              className="button"
              aria-label={removeThis(query.source)}
              onClick={() => onChange(queries.toSpliced(index, 1))}
            >
              {remove}
            </Button>
            {renderDetails !== undefined && (
              <div className="query-beneath text-buttons">{renderDetails(query, index)}</div>
            )}
          </li>
        ))}
      </ul>
      {children}
    </ModalDialog>
  );
}

const MAX_COMPLETIONS = 12;

interface QueryFieldProps {
  readonly label: string;
  readonly example: string;
  readonly servers: number;
  readonly parse: typeof parseQuery;
  /** Whether the query starts with a temporal operator such as `always`. */
  readonly claims?: boolean;
  /** Returns why a syntactically valid query is not allowed here, or null if it is. */
  readonly refuse?: (query: Query) => string | null;
  readonly onAdd: (query: Query) => void;
}

/** Input field for a query, with completions and an error message that highlights the offending text. */
function QueryField({ label, example, servers, parse, claims = false, refuse, onAdd }: QueryFieldProps) {
  const text = useText();
  const labels = text.dialogs.breakpoints;
  const [source, setSource] = useState('');
  const [caret, setCaret] = useState(0);
  const input = useRef<HTMLInputElement>(null);
  const id = useId();
  const { recorded } = useCurrentTimeline().spec;
  const name = useHostNamer();
  const renamed = Array.from({ length: servers }, (_, nth) => nth + 1).flatMap((one) =>
    name(one) === `S${one}` ? [] : `${name(one)} = S${one}`,
  );
  const parsed = source === '' ? null : parse(source, servers);
  const problem = parsed !== null && 'problem' in parsed ? parsed.problem : null;
  const refusal = parsed !== null && 'query' in parsed ? (refuse?.(parsed.query) ?? null) : null;
  const completion = getQueryCompletions(source, caret, servers, claims);
  const add = (event: SubmitEvent): void => {
    event.preventDefault();
    if (parsed === null || 'problem' in parsed || refusal !== null) return;
    onAdd(parsed.query);
    setSource('');
    // Move the focus to the input: the submit button is about to be disabled, and a disabled button swallows key
    // presses, including Escape.
    input.current?.focus();
  };
  const applyCompletion = (word: string): void => {
    const next = source.slice(0, completion.from) + word + source.slice(caret);
    setSource(next);
    setCaret(completion.from + word.length);
    input.current?.focus();
  };
  return (
    <form className="query-new" onSubmit={add}>
      <label htmlFor={id}>{label}</label>
      {recorded && renamed.length > 0 && <p className="window-note">{labels.calledHere(renamed.join(', '))}</p>}
      <div className="field">
        <input
          ref={input}
          id={id}
          className="long mono"
          value={source}
          placeholder={example}
          autoComplete="off"
          spellCheck={false}
          aria-invalid={problem !== null}
          aria-describedby={`${id}-problem`}
          onChange={(event) => {
            setSource(event.target.value);
            setCaret(event.target.selectionStart ?? event.target.value.length);
          }}
          onSelect={(event) => setCaret(event.currentTarget.selectionStart ?? 0)}
        />
        <button type="submit" className="button" disabled={source === '' || problem !== null || refusal !== null}>
          {labels.add}
        </button>
      </div>
      <p id={`${id}-problem`} className="query-problem" role="status">
        {problem !== null && (
          <>
            <code>
              {source.slice(0, problem.at)}
              <mark>{source.slice(problem.at, problem.at + Math.max(1, problem.length)) || ' '}</mark>
              {source.slice(problem.at + Math.max(1, problem.length))}
            </code>{' '}
            {text.queryProblem(problem)}
          </>
        )}
        {refusal}
      </p>
      <ul className="text-buttons" aria-label={labels.goesOn}>
        {completion.words.slice(0, MAX_COMPLETIONS).map((word) => (
          <li key={word}>
            <Button onClick={() => applyCompletion(word)}>{word}</Button>
          </li>
        ))}
      </ul>
    </form>
  );
}

/** Dialog for editing the watch expressions that the Details panel shows at each step. */
export function WatchExpressionsDialog() {
  const labels = useText().watches;
  return (
    <QueryListDialog
      labels={labels}
      parse={parseQuery}
      refuse={({ usesEvents }) => (usesEvents ? labels.noEvents : null)}
      queries={useWatches()}
      onChange={(queries) => {
        setWatches(queries);
        openPanel('details');
      }}
    />
  );
}

/** Dialog for editing claims about the whole run, with their verdicts so far. */
export function RunPropertiesDialog() {
  return (
    <QueryListDialog
      labels={useText().claims}
      parse={parseClaim}
      claims
      queries={useClaims()}
      onChange={setClaims}
      renderDetails={(claim) => {
        const goal = claimToSearchGoal(claim);
        return (
          <>
            <ClaimStatus claim={claim} onSeek={closeDialog} />
            {goal !== null && <ToolSlot at="rule" goal={goal} what={claim.source} />}
          </>
        );
      }}
    />
  );
}
