import type { KeyboardEvent } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { appStore } from '../../../page/state/hooks.ts';
import { navigateByArrowKey } from '../../../page/state/presenting.ts';
import { useText } from '../../../page/state/text.ts';
import { barsOf, hasAnswers, includes } from '../model/poll.ts';
import type { Poll } from '../state/questions.ts';
import { change, shared } from '../state/shared.ts';

const MOST_COUNT = 9_999;

interface BarsProps {
  readonly poll: Poll;
  readonly hasBars: boolean;
  readonly hasFields: boolean;
  /** The answer to mark, if any. */
  readonly right: number | null;
}

/** The answers to a question, each with its bars and with a field for the cards that went up. */
export function Bars({ poll, hasBars, hasFields, right }: BarsProps) {
  const { theClass: words, stage } = useText();
  const { view, tallies } = poll;
  const rounds = hasBars
    ? tallies.flatMap((tally, nth) => (hasAnswers(tally) ? { nth, bars: barsOf(view, tally) } : []))
    : [];
  const longest = Math.max(1, ...rounds.flatMap(({ bars }) => bars));
  const roundNames = [words.alone, words.afterTalk];
  return (
    <fieldset
      className={`answers class-bars class-${view.kind}`}
      aria-label={stage.answers}
      data-rounds={rounds.length}
    >
      {view.options.map((option, place) => {
        const isRight = right !== null && includes(view.kind, right, place);
        const letter = view.kind === 'letters' ? stage.letter(place) : '';
        return (
          <div key={option} className={isRight ? 'answer right' : 'answer'}>
            {(isRight || letter !== '') && <b>{isRight ? '✓' : letter}</b>}
            <div className="class-option">
              {option}
              {rounds.map(({ nth, bars }) => (
                <i key={nth} data-round={nth + 1} style={{ width: `${(100 * (bars[place] ?? 0)) / longest}%` }} />
              ))}
            </div>
            {rounds.map(({ nth, bars }) => (
              <strong key={nth} data-round={nth + 1}>
                <span className="visually-hidden">{roundNames[nth]} </span>
                {bars[place]}
              </strong>
            ))}
            {hasFields && <Count poll={poll} place={place} name={letter || option} />}
          </div>
        );
      })}
      {rounds.length === 2 && (
        <p className="class-legend" aria-hidden="true">
          {roundNames.map((name, nth) => (
            <span key={name}>
              <i data-round={nth + 1} /> {name}
            </span>
          ))}
        </p>
      )}
    </fieldset>
  );
}

const ARROWS: { readonly [key: string]: 1 | -1 } = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

function Count({ poll, place, name }: { readonly poll: Poll; readonly place: number; readonly name: string }) {
  const words = useText().theClass;
  const count = poll.tallies[poll.round - 1]?.typed[place] ?? 0;
  const set = (wanted: number): void => {
    const { typed } = shared.getState();
    change({
      typed: { ...typed, [poll.name]: { ...typed[poll.name], [place]: Math.max(0, Math.min(MOST_COUNT, wanted)) } },
    });
  };
  // The page leaves the keys of a field alone, but a clicker has to go on working while the lecturer types.
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, currentTarget: field } = event;
    const next = key === 'Enter' ? field.closest('.answer')?.nextElementSibling?.querySelector('input') : null;
    const direction = key === 'Enter' ? 1 : ARROWS[key];
    if (key === '+' || key === '-') set(key === '+' ? count + 1 : count - 1);
    else if (next) next.focus();
    else if (direction === undefined) return;
    else {
      field.blur();
      navigateByArrowKey(appStore, direction);
    }
    event.preventDefault();
  };
  return (
    <span className="class-count">
      <Button tabIndex={-1} aria-label={words.fewer(name)} onClick={() => set(count - 1)}>
        −
      </Button>
      <input
        inputMode="numeric"
        aria-label={words.countOf(name)}
        value={count || ''}
        placeholder="0"
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={({ currentTarget }) => set(Number(currentTarget.value.normalize('NFKC').replace(/\D/g, '')))}
        onKeyDown={onKeyDown}
      />
      <Button tabIndex={-1} aria-label={words.more(name)} onClick={() => set(count + 1)}>
        +
      </Button>
    </span>
  );
}
