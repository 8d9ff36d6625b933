import { type KeyboardEvent, useId, useState } from 'react';
import { omit } from '#base/omit.ts';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { computeCorrectAnswer } from '#page/scene/quiz.ts';
import { useAppState, useCurrentTimeline } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer, useTexts } from '#page/store/texts.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { formatChoiceLabel, getChoiceLabels } from '#scenario/choice-labels.ts';
import { parseQuestionQuery } from '#scenario/question.ts';
import {
  type AnswerChoiceJson,
  type ClaimChoiceJson,
  getChoiceText,
  isClaimChoice,
  type StopJson,
} from '#scenario/types.ts';
import { formatGuess, toCorrectGuess } from '#texts/describe/guess.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import type { Answers } from '../editor-state.ts';
import { getLectureTexts } from '../texts/index.ts';
import { BLANK_TEXT, toRunStopIndex } from './scene-edits.ts';
import { SceneTextField } from './text-field.tsx';
import {
  type CheckedField,
  findFormerAnswers,
  getChoiceField,
  getTapField,
  getWrongAnswerField,
  keepFormerAnswers,
  setFieldText,
  useFieldText,
} from './unfinished-inputs.ts';

type Tap = NonNullable<StopJson['tap']>;
type Reply = NonNullable<Tap['replies']>[number];

const ANSWER_MODES = ['ticked', 'formulas', 'servers', 'index', 'open'] as const;
type AnswerMode = (typeof ANSWER_MODES)[number];

const MIN_CHOICES = 2;
const MAX_CHOICES = 9;

/** A valid initial expression for each way of answering by clicking in the diagram. */
const DEFAULT_TAPS = { servers: { servers: 'up && couldWin' }, index: { index: 'safeIndex(S1)' } } as const;

function getAnswerMode({ choices, tap }: Answers): AnswerMode {
  if (tap !== undefined) return 'index' in tap ? 'index' : 'servers';
  if (choices === undefined) return 'open';
  return choices.some(isClaimChoice) ? 'formulas' : 'ticked';
}

/** Converts answers to another mode. Choices keep their texts, and `draft` is what that mode had before. */
function convertAnswers(now: Answers, mode: AnswerMode, draft: Answers = {}): Answers {
  if (mode === 'open') return {};
  if (mode === 'servers' || mode === 'index') return { tap: draft.tap ?? DEFAULT_TAPS[mode] };
  const texts = (now.choices ?? draft.choices ?? [BLANK_TEXT, BLANK_TEXT]).map(getChoiceText);
  if (mode === 'ticked')
    return {
      choices: texts,
      ...(draft.answer !== undefined && draft.answer < texts.length && { answer: draft.answer }),
    };
  const choices = texts.map((says, index) => {
    const before = draft.choices?.[index];
    return before !== undefined && isClaimChoice(before)
      ? { ...before, says }
      : { says, holds: String(index === now.answer) };
  });
  return { choices };
}

/** Receives an edited value and, if it was typed, the name of its field. */
type OnEdit<Value> = (value: Value, field?: string) => void;

/** Edits how a question is answered, and what is right. */
export function QuestionAnswerEditor(props: {
  readonly stop: StopJson;
  readonly index: number;
  readonly onChange: OnEdit<StopJson>;
}) {
  const { author } = useFeatureTexts(getLectureTexts);
  const { stop } = props;
  const { choices, tap } = stop;
  const mode = getAnswerMode(stop);
  const change: OnEdit<Answers> = (answers, field) =>
    props.onChange({ ...omit(stop, 'choices', 'answer', 'tap'), ...answers }, field);

  return (
    <>
      {mode === 'formulas' && <AnswerKey stop={stop} index={props.index} />}
      {choices !== undefined && <ChoiceListEditor key={mode} stop={stop} onChange={change} />}
      {tap !== undefined && (
        <TapFields key={mode} stop={stop} tap={tap} onChange={(next, field) => change({ tap: next }, field)} />
      )}
      {tap !== undefined && <AnswerKey stop={stop} index={props.index} />}
      <SelectField
        label={author.answeredBy}
        value={mode}
        options={ANSWER_MODES.map((value) => ({ value, label: author.ways[value] }))}
        onChange={(value) => {
          keepFormerAnswers(stop, mode);
          change(convertAnswers(stop, value as AnswerMode, findFormerAnswers(stop, value)));
        }}
      />
    </>
  );
}

/** Shows what the formula comes to in this run. */
function AnswerKey({ stop, index }: { readonly stop: StopJson; readonly index: number }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const context = { texts: useTexts(), name: useHostNamer(), localize: ({ en }: { readonly en: string }) => en };
  // The answer is read from the store, so subscribe to the run that it depends on.
  useCurrentTimeline();
  const state = appStore.getState();
  const key = toCorrectGuess(computeCorrectAnswer(state, toRunStopIndex(state, index)));
  return key !== null && <p role="status">{author.answerKey(formatGuess(context, stop, key))}</p>;
}

/** Keeps plain key presses from acting as shortcuts, since Tab lands on a radio button between two fields. */
function keepKeys(event: KeyboardEvent): void {
  if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
}

function ChoiceListEditor(props: { readonly stop: StopJson; readonly onChange: OnEdit<Answers> }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const labels = useAppState(({ scenario }) => getChoiceLabels(scenario));
  const { choices = [], answer } = props.stop;
  const group = useId();
  const hasFormulas = choices.some(isClaimChoice);
  const [addedIndex, setAddedIndex] = useState(-1);

  const change = (next: readonly AnswerChoiceJson[], right: number | undefined, field?: string): void =>
    props.onChange({ choices: next, ...(right !== undefined && { answer: right }) }, field);
  const add = (): void => {
    setAddedIndex(choices.length);
    change([...choices, hasFormulas ? { says: BLANK_TEXT, holds: 'false' } : BLANK_TEXT], answer);
  };
  const remove = (removed: number): void => {
    setAddedIndex(-1);
    change(
      choices.toSpliced(removed, 1),
      answer === undefined || answer === removed ? undefined : answer - Number(answer > removed),
    );
  };

  return (
    <>
      {choices.map((choice, index) => {
        const letter = formatChoiceLabel(labels, index);
        const set: OnEdit<AnswerChoiceJson> = (next, field) =>
          change(choices.with(index, next), answer, `choice ${index} ${field}`);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a choice is identified by its index
          <div key={index} className="author-choice">
            {hasFormulas ? (
              <b>{letter}</b>
            ) : (
              <label>
                <input
                  type="radio"
                  name={group}
                  aria-label={author.isRight(letter)}
                  checked={answer === index}
                  onKeyDown={keepKeys}
                  onChange={() => change(choices, index)}
                />
              </label>
            )}
            <SceneTextField
              look="inline"
              autoFocus={index === addedIndex}
              label={author.choice(letter)}
              text={getChoiceText(choice)}
              onChange={(says) => set(isClaimChoice(choice) ? { ...choice, says } : says, 'says')}
            />
            <Button
              variant="icon"
              aria-label={author.removeChoice(letter)}
              disabled={choices.length <= MIN_CHOICES}
              onClick={() => remove(index)}
            >
              <Icon name="close" size={16} />
            </Button>
            {isClaimChoice(choice) && (
              <ClaimFields letter={letter} field={getChoiceField(props.stop, index)} claim={choice} onChange={set} />
            )}
          </div>
        );
      })}
      <p className="author-row">
        {choices.length < MAX_CHOICES && (
          <Button variant="quiet" onClick={add}>
            {author.addChoice}
          </Button>
        )}
        {!hasFormulas && answer === undefined && author.tick}
      </p>
    </>
  );
}

function ClaimFields(props: {
  readonly letter: string;
  readonly field: CheckedField;
  readonly claim: ClaimChoiceJson;
  readonly onChange: OnEdit<ClaimChoiceJson>;
}) {
  const { author } = useFeatureTexts(getLectureTexts);
  const { letter, claim, onChange } = props;

  return (
    <>
      <ConditionField
        label={author.holds(letter)}
        field={props.field}
        example={author.holdsExample}
        kind="flag"
        onChange={(holds) => onChange({ ...claim, holds }, 'holds')}
      />
      <SceneTextField
        label={author.reply(letter)}
        text={claim.reply}
        onChange={(reply) => onChange(reply.en === '' ? omit(claim, 'reply') : { ...claim, reply }, 'reply')}
      />
    </>
  );
}

/** Edits the correct answer for a question answered in the diagram, and the replies to specific wrong answers. */
function TapFields({
  stop,
  tap,
  onChange,
}: {
  readonly stop: StopJson;
  readonly tap: Tap;
  readonly onChange: OnEdit<Tap>;
}) {
  const { author } = useFeatureTexts(getLectureTexts);
  const isIndex = 'index' in tap;
  const replies: readonly Reply[] = tap.replies ?? [];

  const set: OnEdit<readonly Reply[]> = (next, field) => {
    const { replies: _, ...rest } = tap;
    onChange((next.length === 0 ? rest : { ...rest, replies: next }) as Tap, field);
  };

  return (
    <>
      <div>
        <ConditionField
          label={isIndex ? author.rightIndex : author.rightServers}
          field={getTapField(stop)}
          example={isIndex ? DEFAULT_TAPS.index.index : DEFAULT_TAPS.servers.servers}
          kind={isIndex ? 'number' : 'flag'}
          isPerServer={!isIndex}
          onChange={(written) => onChange({ ...tap, [isIndex ? 'index' : 'servers']: written }, 'tap')}
        />
      </div>
      {replies.map((reply, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a reply is identified by its index
        <div key={position}>
          <WrongAnswerField
            field={getWrongAnswerField(stop, position)}
            reply={reply}
            isIndex={isIndex}
            onChange={(next) => set(replies.with(position, next), `reply ${position} to`)}
          />
          <SceneTextField
            label={author.replyToIt}
            text={reply.says}
            onChange={(says) => set(replies.with(position, { ...reply, says }), `reply ${position} says`)}
          />
          <Button variant="quiet" onClick={() => set(replies.toSpliced(position, 1))}>
            {author.removeReply}
          </Button>
        </div>
      ))}
      <Button
        variant="quiet"
        onClick={() => set([...replies, { to: isIndex ? 0 : ['S1'], says: BLANK_TEXT } as Reply])}
      >
        {author.addReply}
      </Button>
    </>
  );
}

/** An input for a wrong answer: a log index, or servers such as `S1, S3`. */
function WrongAnswerField(props: {
  readonly field: CheckedField;
  readonly reply: Reply;
  readonly isIndex: boolean;
  readonly onChange: (reply: Reply) => void;
}) {
  const { author } = useFeatureTexts(getLectureTexts);
  const { reply, isIndex } = props;
  const written = useFieldText(props.field);

  const read = (text: string): Reply['to'] | null => {
    const plain = text.normalize('NFKC').trim().toUpperCase();
    if (isIndex) return /^\d{1,9}$/.test(plain) ? Number(plain) : null;
    const names = plain === '' ? [] : [...new Set(plain.split(/[\s,、]+/))].sort();
    return names.every((name) => /^S[1-9]$/.test(name)) ? names : null;
  };

  return (
    <label>
      {author.wrongAnswer}
      <input
        value={written}
        aria-invalid={read(written) === null}
        onChange={(event) => {
          const to = read(event.target.value);
          setFieldText(props.field, event.target.value, to === null ? null : [to].flat().join(', '));
          if (to !== null) props.onChange({ ...reply, to } as Reply);
        }}
      />
    </label>
  );
}

interface ConditionFieldProps {
  readonly label: string;
  readonly field: CheckedField;
  readonly example: string;
  /** The type that the expression must evaluate to. */
  readonly kind: 'flag' | 'number';
  /** Whether the expression is evaluated for each server, with its fields written without a prefix. */
  readonly isPerServer?: boolean;
  /** Called only with expressions that parse. */
  readonly onChange: (written: string) => void;
}

/** An input for an expression about the run, with live validation. */
function ConditionField({ label, field, example, kind, isPerServer, onChange }: ConditionFieldProps) {
  const texts = useFeatureTexts(getLectureTexts);
  const { servers } = useCurrentTimeline().spec;
  const written = useFieldText(field);

  const read = (text: string) => parseQuestionQuery(text, servers, kind, isPerServer);
  const parsed = written === '' ? null : read(written);

  return (
    <>
      <label>
        {label}
        <input
          className="mono"
          value={written}
          placeholder={example}
          spellCheck={false}
          aria-invalid={parsed !== null && 'problem' in parsed}
          onChange={({ target: { value: next } }) => {
            const isValid = next !== '' && 'query' in read(next);
            setFieldText(field, next, isValid ? next : null);
            if (isValid) onChange(next);
          }}
        />
      </label>
      {parsed !== null && 'problem' in parsed && (
        <small role="alert">{describeQueryError(parsed.problem, texts)}</small>
      )}
    </>
  );
}
