import type { KeyboardEvent } from 'react';
import { navigateByArrowKey, toggleBlank } from '#page/api/scene.ts';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button } from '#page/api/ui.ts';
import { formatChoiceLabel } from '#scenario/choice-labels.ts';
import {
  answerIncludesOption,
  countVotesForNone,
  countVotesPerOption,
  hasAnswers,
  type PollTally,
} from '../model/poll.ts';
import { classroomStore, updateClassroomState } from '../state/class-store.ts';
import type { ClassPoll } from '../state/questions.ts';
import { getClassTexts } from '../texts/index.ts';

const MAX_COUNT = 9_999;

interface PollResultsProps {
  readonly poll: ClassPoll;
  readonly hasBars: boolean;
  readonly hasFields: boolean;
  /** The answer to mark as correct, if any. */
  readonly right: number | null;
}

/** Lists the options of a question, with optional result bars and input fields for card counts. */
export function PollResults({ poll, hasBars, hasFields, right }: PollResultsProps) {
  const { theClass: messages, presentation, quiz } = useFeatureTexts(getClassTexts);
  const { view, tallies } = poll;
  // Choosing no server is an answer too, and gets the last row.
  const hasRowForNone = view.kind === 'many';
  const options = hasRowForNone ? [...view.options, quiz.noServer] : view.options;
  const countVotes = (tally: PollTally): number[] =>
    countVotesPerOption(view, tally).concat(hasRowForNone ? countVotesForNone(view, tally) : []);
  const isRightRow = (index: number): boolean =>
    index === view.options.length ? right === 0 : right !== null && answerIncludesOption(view.kind, right, index);

  const rounds = hasBars
    ? tallies.flatMap((tally, position) => (hasAnswers(tally) ? { roundIndex: position, bars: countVotes(tally) } : []))
    : [];
  const longest = Math.max(1, ...rounds.flatMap(({ bars }) => bars));
  const roundNames = [messages.alone, messages.afterTalk];
  return (
    <fieldset
      className={`answers class-bars class-${view.kind}`}
      aria-label={presentation.answers}
      data-rounds={rounds.length}
    >
      {options.map((option, index) => {
        const isRight = isRightRow(index);
        const label = view.kind === 'letters' || view.kind === 'numbers' ? formatChoiceLabel(view.kind, index) : '';
        return (
          <div key={option} className={isRight ? 'button answer right' : 'button answer'}>
            {(right !== null || label !== '') && <b>{isRight ? '✓' : label}</b>}
            <div className="class-option">
              {option}
              {rounds.map(({ roundIndex, bars }) => (
                <i
                  key={roundIndex}
                  data-round={roundIndex + 1}
                  style={{ width: `${(100 * (bars[index] ?? 0)) / longest}%` }}
                />
              ))}
            </div>
            {rounds.map(({ roundIndex, bars }) => (
              <strong key={roundIndex} data-round={roundIndex + 1}>
                <span className="visually-hidden">{roundNames[roundIndex]} </span>
                {bars[index]}
              </strong>
            ))}
            {hasFields && <CountInput poll={poll} index={index} name={label || option} />}
          </div>
        );
      })}
      {rounds.length === 2 && (
        <p className="class-legend" aria-hidden="true">
          {roundNames.map((name, position) => (
            <span key={name}>
              <i data-round={position + 1} /> {name}
            </span>
          ))}
        </p>
      )}
    </fieldset>
  );
}

const DIRECTION_BY_KEY: { readonly [key: string]: 1 | -1 } = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

function CountInput({
  poll,
  index,
  name,
}: {
  readonly poll: ClassPoll;
  readonly index: number;
  readonly name: string;
}) {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const count = poll.tallies[poll.round - 1]?.typed[index] ?? 0;
  const set = (wanted: number): void => {
    const { typed } = classroomStore.getState();
    updateClassroomState({
      typed: { ...typed, [poll.name]: { ...typed[poll.name], [index]: Math.max(0, Math.min(MAX_COUNT, wanted)) } },
    });
  };
  // Global shortcuts are disabled in input fields, but a presentation remote must keep working while the lecturer
  // types.
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const { key, currentTarget: field } = event;
    const next = key === 'Enter' ? field.closest('.answer')?.nextElementSibling?.querySelector('input') : null;
    const direction = key === 'Enter' ? 1 : DIRECTION_BY_KEY[key];
    if (key === '+' || key === '-') set(key === '+' ? count + 1 : count - 1);
    else if (/^[b.]$/i.test(key)) toggleBlank();
    else if (next) next.focus();
    else if (direction === undefined) return;
    else {
      field.blur();
      navigateByArrowKey(direction);
    }
    event.preventDefault();
  };
  return (
    <span className="class-count">
      <Button variant="icon" tabIndex={-1} aria-label={messages.fewer(name)} onClick={() => set(count - 1)}>
        −
      </Button>
      <input
        inputMode="numeric"
        aria-label={messages.countOf(name)}
        value={count || ''}
        placeholder="0"
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={({ currentTarget }) => set(Number(currentTarget.value.normalize('NFKC').replace(/\D/g, '')))}
        onKeyDown={onKeyDown}
      />
      <Button variant="icon" tabIndex={-1} aria-label={messages.more(name)} onClick={() => set(count + 1)}>
        +
      </Button>
    </span>
  );
}
