import { useState } from 'react';
import { SelectField } from '../../page/dialogs/fields.tsx';
import { Button } from '../../page/shared/button.tsx';
import { useCurrentTimeline } from '../../page/state/hooks.ts';
import { useToolTexts } from '../../page/state/text.ts';
import { parseQuestionQuery } from '../../run/questions/question.ts';
import {
  type AnswerChoiceJson,
  type ClaimChoiceJson,
  getChoiceText,
  isClaimChoice,
  type StopJson,
} from '../../run/scenario/types.ts';
import { getLectureTexts } from './texts/index.ts';

type Tap = NonNullable<StopJson['tap']>;
type Answers = Pick<StopJson, 'choices' | 'answer' | 'tap'>;
type Reply = NonNullable<Tap['replies']>[number];

/** A valid initial expression for each way of answering by clicking in the diagram. */
const DEFAULT_TAPS = { servers: { servers: 'couldWin' }, index: { index: 'safeIndex(S1)' } } as const;

/** Edits how a question is answered: by multiple choice, or by clicking in the diagram. */
export function QuestionAnswerEditor(props: { readonly beat: StopJson; readonly onChange: (beat: StopJson) => void }) {
  const { author } = useToolTexts(getLectureTexts);
  const { choices = [], answer, tap, ...rest } = props.beat;
  const answerMode = tap === undefined ? 'choices' : 'index' in tap ? 'index' : 'servers';
  // Remember the input for each answer mode, so that it is restored when the author switches back.
  const [draftsByMode, setDraftsByMode] = useState<{ readonly [W in typeof answerMode]?: Answers }>({});
  return (
    <>
      <SelectField
        label={author.answeredBy}
        value={answerMode}
        options={(['choices', 'servers', 'index'] as const).map((value) => ({ value, label: author.ways[value] }))}
        onChange={(value) => {
          const next = value as typeof answerMode;
          setDraftsByMode({
            ...draftsByMode,
            [answerMode]: { ...(choices.length > 0 && { choices }), ...(answer && { answer }), ...(tap && { tap }) },
          });
          props.onChange({
            ...rest,
            ...(draftsByMode[next] ?? (next === 'choices' ? {} : { tap: DEFAULT_TAPS[next] })),
          });
        }}
      />
      {tap === undefined ? (
        <ChoiceListEditor
          choices={choices}
          // A question needs at least two choices, so they are added and removed as a pair.
          onChange={(next) => props.onChange(next.length < 2 ? rest : { ...rest, choices: next })}
        />
      ) : (
        <TapFields key={answerMode} tap={tap} onChange={(next) => props.onChange({ ...rest, tap: next })} />
      )}
    </>
  );
}

function ChoiceListEditor(props: {
  readonly choices: readonly AnswerChoiceJson[];
  readonly onChange: (choices: readonly AnswerChoiceJson[]) => void;
}) {
  const { author, stage } = useToolTexts(getLectureTexts);
  const { choices, onChange } = props;
  const fresh = { says: { en: '…' }, holds: 'leader(S1)' };
  return (
    <>
      {choices.map((choice, nth) => (
        <ChoiceEditor
          // biome-ignore lint/suspicious/noArrayIndexKey: a choice is identified by its index
          key={nth}
          letter={stage.letter(nth)}
          choice={choice}
          onChange={(next) => onChange(choices.map(asClaim).with(nth, next))}
          onRemove={() => onChange(choices.toSpliced(nth, 1))}
        />
      ))}
      <Button
        className="button"
        onClick={() => onChange(choices.length === 0 ? [fresh, fresh] : [...choices.map(asClaim), fresh])}
      >
        {author.addChoice}
      </Button>
    </>
  );
}

/** Converts a plain-text choice from an older file to a claim with a condition. Applied when any choice is edited. */
function asClaim(choice: AnswerChoiceJson): ClaimChoiceJson {
  return isClaimChoice(choice) ? choice : { says: choice, holds: 'false' };
}

interface ChoiceProps {
  readonly letter: string;
  readonly choice: AnswerChoiceJson;
  readonly onChange: (choice: ClaimChoiceJson) => void;
  readonly onRemove: () => void;
}

function ChoiceEditor({ letter, choice, onChange, onRemove }: ChoiceProps) {
  const { author } = useToolTexts(getLectureTexts);
  const { reply, ...claim } = asClaim(choice);
  const says = getChoiceText(choice);
  return (
    <div className="author-choice">
      <label>
        {author.choice(letter)}
        <input
          value={says.en}
          onChange={(event) => onChange({ ...asClaim(choice), says: { ...says, en: event.target.value } })}
        />
      </label>
      <ConditionField
        label={author.holds(letter)}
        value={isClaimChoice(choice) ? choice.holds : ''}
        example={author.holdsExample}
        kind="flag"
        onChange={(holds) => onChange({ ...asClaim(choice), holds })}
      />
      <Button onClick={onRemove}>{author.removeChoice(letter)}</Button>
      <label className="author-reply">
        {author.reply(letter)}
        <input
          value={reply?.en ?? ''}
          onChange={({ target: { value: en } }) => onChange(en === '' ? claim : { ...claim, reply: { ...reply, en } })}
        />
      </label>
    </div>
  );
}

/** Edits the correct answer for a question answered in the diagram, and the replies to specific wrong answers. */
function TapFields({ tap, onChange }: { readonly tap: Tap; readonly onChange: (tap: Tap) => void }) {
  const { author } = useToolTexts(getLectureTexts);
  const isIndex = 'index' in tap;
  const replies: readonly Reply[] = tap.replies ?? [];
  const set = (next: readonly Reply[]): void => {
    const { replies: _, ...rest } = tap;
    onChange((next.length === 0 ? rest : { ...rest, replies: next }) as Tap);
  };
  return (
    <>
      <div className="author-choice">
        <ConditionField
          label={isIndex ? author.rightIndex : author.rightServers}
          value={isIndex ? tap.index : tap.servers}
          example={isIndex ? DEFAULT_TAPS.index.index : DEFAULT_TAPS.servers.servers}
          kind={isIndex ? 'number' : 'flag'}
          isPerServer={!isIndex}
          onChange={(written) => onChange({ ...tap, [isIndex ? 'index' : 'servers']: written })}
        />
      </div>
      {replies.map((reply, nth) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a reply is identified by its index
        <div key={nth} className="author-choice">
          <WrongAnswerField reply={reply} isIndex={isIndex} onChange={(next) => set(replies.with(nth, next))} />
          <label>
            {author.replyToIt}
            <input
              value={reply.says.en}
              onChange={({ target: { value: en } }) =>
                set(replies.with(nth, { ...reply, says: { ...reply.says, en } }))
              }
            />
          </label>
          <Button onClick={() => set(replies.toSpliced(nth, 1))}>{author.removeReply}</Button>
        </div>
      ))}
      <Button
        className="button"
        onClick={() => set([...replies, { to: isIndex ? 0 : ['S1'], says: { en: '…' } } as Reply])}
      >
        {author.addReply}
      </Button>
    </>
  );
}

/** An input for a wrong answer: a log index, or servers such as `S1, S3`. */
function WrongAnswerField(props: {
  readonly reply: Reply;
  readonly isIndex: boolean;
  readonly onChange: (reply: Reply) => void;
}) {
  const { author } = useToolTexts(getLectureTexts);
  const { reply, isIndex } = props;
  const [written, setWritten] = useState(() => (Array.isArray(reply.to) ? reply.to.join(', ') : String(reply.to)));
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
          setWritten(event.target.value);
          const to = read(event.target.value);
          if (to !== null) props.onChange({ ...reply, to } as Reply);
        }}
      />
    </label>
  );
}

interface ConditionFieldProps {
  readonly label: string;
  readonly value: string;
  readonly example: string;
  /** The type that the expression must evaluate to. */
  readonly kind: 'flag' | 'number';
  /** Whether the expression is evaluated for each server, with its fields written without a prefix. */
  readonly isPerServer?: boolean;
  /** Called only with expressions that parse. */
  readonly onChange: (written: string) => void;
}

/** An input for an expression about the run, with live validation. */
function ConditionField({ label, value, example, kind, isPerServer, onChange }: ConditionFieldProps) {
  const { queryProblem } = useToolTexts(getLectureTexts);
  const { servers } = useCurrentTimeline().spec;
  const [written, setWritten] = useState(value);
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
            setWritten(next);
            if (next !== '' && 'query' in read(next)) onChange(next);
          }}
        />
      </label>
      {parsed !== null && 'problem' in parsed && <small role="alert">{queryProblem(parsed.problem)}</small>}
    </>
  );
}
