import './query-editor.css';
import { type KeyboardEvent, type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { QueryCompletion } from '#scenario/conditions/complete.ts';
import type { QueryProblem } from '#scenario/conditions/syntax.ts';
import { expectsFraction } from '#scenario/conditions/tokens.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import { submitForm } from '../input/form-submission.ts';
import { focusInSight } from '../input/scrolling.ts';
import { useTexts } from '../store/texts.ts';
import { Button } from './button.tsx';

const MAX_COMPLETIONS = 12;

interface Props {
  readonly ref?: RefObject<HTMLTextAreaElement | null>;
  readonly id: string;
  /** The accessible name, unless a label refers to `id`. */
  readonly label?: string;
  readonly source: string;
  readonly placeholder?: string;
  readonly problem: QueryProblem | null;
  /** Why a valid query is not allowed here. */
  readonly refusal?: string | null;
  /** A range to underline while there is no problem. */
  readonly highlight?: { readonly at: number; readonly length: number } | null;
  readonly complete: (source: string, caret: number) => QueryCompletion | null;
  readonly onChange: (source: string) => void;
  /** Controls beside the field. */
  readonly children?: ReactNode;
}

/** A growing field for the condition language, with completions and with errors marked in place. Enter submits its form. */
export function QueryEditor(props: Props) {
  const { ref, id, label, source, placeholder, problem, refusal, highlight, complete, onChange, children } = props;
  const texts = useTexts();
  const ownRef = useRef<HTMLTextAreaElement>(null);
  const field = ref ?? ownRef;
  const [caret, setCaret] = useState(source.length);
  const caretAfterCompletion = useRef<number | null>(null);

  useLayoutEffect(() => {
    const position = caretAfterCompletion.current;
    caretAfterCompletion.current = null;
    if (position !== null) field.current?.setSelectionRange(position, position);
  });

  const completion = complete(source, caret) ?? { from: caret, words: [] };
  const insert = (word: string): void => {
    caretAfterCompletion.current = completion.from + word.length;
    setCaret(caretAfterCompletion.current);
    onChange(source.slice(0, completion.from) + word + source.slice(caret));
    focusInSight(field.current);
  };

  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    // Escape gives the keys back to the run.
    if (event.key === 'Escape') event.currentTarget.blur();
    if (event.key !== 'Enter' || event.shiftKey) return;
    event.preventDefault();
    if (event.currentTarget.form !== null) submitForm(event.currentTarget.form);
  };

  const { at, length } = problem ?? highlight ?? { at: source.length, length: 0 };
  const warning = expectsFraction(source) ? texts.queryTexts.roundsDown : null;
  const end = at + Math.max(1, length);

  return (
    <>
      <div className="query-row">
        <div className="query-editor" data-marks={problem === null ? 'clause' : 'problem'}>
          {/* A copy of the text under the field gives it its height, and carries the underline. */}
          <div aria-hidden="true" translate="no">
            {source.slice(0, at)}
            {(problem !== null || length > 0) && <mark>{source.slice(at, end) || ' '}</mark>}
            {`${source.slice(end)} `}
          </div>
          <textarea
            ref={field}
            id={id}
            aria-label={label}
            rows={1}
            value={source}
            placeholder={placeholder}
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            aria-invalid={problem !== null}
            aria-describedby={`${id}-problem`}
            onChange={({ target }) => {
              setCaret(target.selectionStart);
              onChange(target.value);
            }}
            onSelect={({ currentTarget }) => setCaret(currentTarget.selectionStart)}
            onKeyDown={onKeyDown}
          />
        </div>
        {children}
      </div>
      <p id={`${id}-problem`} className="query-problem" role="status">
        {problem === null ? (refusal ?? warning) : describeQueryError(problem, texts)}
      </p>
      <ul className="text-buttons query-completions" aria-label={texts.dialogs.breakpoints.goesOn}>
        {completion.words.slice(0, MAX_COMPLETIONS).map((word) => (
          <li key={word}>
            <Button onClick={() => insert(word)}>{word}</Button>
          </li>
        ))}
      </ul>
    </>
  );
}
