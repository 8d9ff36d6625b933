import { type ComponentProps, type ReactNode, type SubmitEvent, useId, useRef, useState } from 'react';
import { ClaimStatus } from '../../picture/marks/claim-state.tsx';
import { parseClaim, parseQuery, type Query } from '../../run/query/compile.ts';
import { getQueryCompletions } from '../../run/query/complete.ts';
import { claimToSearchGoal } from '../../run/query/goal.ts';
import { Button } from '../shared/button.tsx';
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
  /** What stands before a question, and beneath it. */
  readonly renderPrefix?: (query: Query, index: number) => ReactNode;
  readonly renderDetails?: (query: Query, index: number) => ReactNode;
  readonly children?: ReactNode;
}

/** A window of questions about the run: a field for a new one, and those that there are, each with what belongs to it. */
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
          // biome-ignore lint/suspicious/noArrayIndexKey: two questions may read the same; their places tell them apart.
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
  /** Whether it begins with `always` and its like. */
  readonly claims?: boolean;
  /** Why a question that is sound cannot be taken here; null when it can. */
  readonly refuse?: (query: Query) => string | null;
  readonly onAdd: (query: Query) => void;
}

/** A question as it is being written: what could come next, and what is wrong with it, at its place. */
function QueryField({ label, example, servers, parse, claims = false, refuse, onAdd }: QueryFieldProps) {
  const text = useText();
  const labels = text.dialogs.breakpoints;
  const [source, setSource] = useState('');
  const [caret, setCaret] = useState(0);
  const input = useRef<HTMLInputElement>(null);
  const id = useId();
  const [{ recorded }, name] = [useCurrentTimeline().spec, useHostNamer()];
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
    // The button is about to be disabled, and keys, Escape too, get lost in a disabled button.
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

/** Which values Details shows at every moment. */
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

/** What is claimed of the whole run, and what can be said of it so far. */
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
