import { type MouseEvent, useEffect, useState } from 'react';
import type { CorrectAnswer, QuestionGuess } from '#analysis/questions/answer.ts';
import { isGuessCorrect } from '#analysis/questions/guess.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { getTermCssVariables } from '#picture/marks/term-pattern.ts';
import { formatChoiceLabel, getChoiceLabels } from '#scenario/choice-labels.ts';
import { getChoiceText, isClaimChoice } from '#scenario/types.ts';
import { formatGuess, toCorrectGuess } from '#texts/describe/guess.ts';
import { Button } from '../controls/button.tsx';
import { interceptSelectionClicks } from '../input/pointing.ts';
import { stopStrayTap } from '../input/stray-taps.ts';
import { useLayout } from '../layout/use-layout.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { advanceScene } from '../scene/presenting.ts';
import {
  computeCorrectAnswer,
  type DisplayedQuestion,
  getDisplayedQuestion,
  REVEALED_WITHOUT_GUESS,
  resetQuestion,
  revealAnswerWithoutGuess,
  submitGuess,
} from '../scene/quiz.ts';
import { useAppState, useAppStateShallow, useWorldAtCursor } from '../store/hooks.ts';
import { isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useTextContext } from '../store/texts.ts';
import { listWrongGuessFeedback } from './headline-content.ts';
import { keepEquationsWhole } from './sentence.tsx';

const MoreChoicesHint = lazyComponent(
  () => import('./more-choices-hint.tsx'),
  'component',
  () => null,
);

/** Answer options for the headline's question. One click submits a guess, and the run then reveals the answer. */
export function QuestionAnswers() {
  const question = useAppStateShallow(getDisplayedQuestion);
  const { quiz } = useTextContext().texts;
  if (question === null) return null;
  const { stopIndex, json, stage } = question;
  if ((json.choices ?? json.tap) !== undefined) return <AnswerForm key={stopIndex} {...question} />;
  // An open-ended question has no options to choose from.
  return (
    stage === 'asked' && (
      <Button variant="primary" onClickCapture={stopStrayTap} onClick={() => revealAnswerWithoutGuess(stopIndex)}>
        {quiz.show}
      </Button>
    )
  );
}

/** Null if there is no guess, or no answer yet. */
function judgeGuess(answer: CorrectAnswer | null, guessed: QuestionGuess): 'right' | 'wrong' | null {
  if (answer === null || guessed === REVEALED_WITHOUT_GUESS) return null;
  return isGuessCorrect(answer, guessed) ? 'right' : 'wrong';
}

/**
 * Returns how many of a question's choices are shown. Once it is decided, only the right answer and a wrong guess stay.
 */
function countShownChoices({ json }: DisplayedQuestion, right: QuestionGuess | null, isWrong: boolean): number {
  if (right === null) return json.choices?.length ?? 1;
  return isWrong ? 2 : 1;
}

function AnswerForm(question: DisplayedQuestion) {
  const { stopIndex, json, stage } = question;
  const context = useTextContext();
  const { quiz } = context.texts;
  const { column, shell, screen } = useLayout();
  const mayCutChoices = shell === 'embed' || screen === 'phone' || screen === 'sideways';
  const guessed = useAppState((state) => state.guesses[stopIndex] ?? REVEALED_WITHOUT_GUESS);

  const answer = stage === 'resolved' ? computeCorrectAnswer(appStore.getState(), stopIndex) : null;
  const right = toCorrectGuess(answer);
  const verdict = judgeGuess(answer, guessed);
  const isWrong = verdict === 'wrong';
  const { tap } = json;

  return (
    <fieldset
      tabIndex={-1}
      onClickCapture={(click) => {
        stopStrayTap(click);
        keepFocus(click);
      }}
      className="answers"
      data-choices={countShownChoices(question, right, isWrong)}
      data-reply={stage === 'resolved' || undefined}
      aria-label={context.texts.presentation.answers}
    >
      <Choices {...question} guessed={guessed} right={right} />
      {tap !== undefined && stage === 'asked' && <TargetPicker stopIndex={stopIndex} isIndex={'index' in tap} />}
      {tap !== undefined && guessed !== REVEALED_WITHOUT_GUESS && verdict !== 'right' && (
        <p className={isWrong ? 'button answer wrong' : undefined}>
          {quiz.running(formatGuess(context, json, guessed))}
        </p>
      )}
      {tap !== undefined && right !== null && (
        <p className="button answer right">{quiz.rightIs(formatGuess(context, json, right))}</p>
      )}
      {stage === 'asked' && <SkipButton />}
      {stage === 'asked' && mayCutChoices && <MoreChoicesHint />}
      {stage === 'resolved' && right === null && <p>{quiz.undecided}</p>}
      {column !== 'reading' && <GuessFeedback />}
    </fieldset>
  );
}

/** Says what is wrong with a guess, and offers another try. The reading column has this below the explanation. */
export function GuessFeedback() {
  const context = useTextContext();
  const question = useAppStateShallow(getDisplayedQuestion);
  const guesses = useAppState((state) => state.guesses);
  if (question?.stage !== 'resolved' || (question.json.choices ?? question.json.tap) === undefined) return null;

  const { stopIndex, json } = question;
  const guessed = guesses[stopIndex] ?? REVEALED_WITHOUT_GUESS;
  const verdict = judgeGuess(computeCorrectAnswer(appStore.getState(), stopIndex), guessed);

  return (
    <p className="answers-reply">
      {verdict === 'wrong' && listWrongGuessFeedback(context, json, guessed).join(' ')}{' '}
      {verdict !== 'right' && (
        <Button variant="quiet" onClickCapture={keepFocus} onClick={() => resetQuestion(stopIndex)}>
          {context.texts.quiz.again}
        </Button>
      )}
    </p>
  );
}

/** Skips the open question. A presentation has no such button, because the presenter skips with the clicker. */
function SkipButton() {
  const { scenePlayback } = useTextContext().texts;
  const { hasPaneControls } = useLayout();

  return (
    hasPaneControls && (
      <Button variant="quiet" className="answers-skip" onClick={() => void advanceScene()}>
        {scenePlayback.skip}
      </Button>
    )
  );
}

/** The submit, skip and "ask again" buttons unmount when pressed, so this moves the keyboard focus to the fieldset. */
function keepFocus({ target, currentTarget }: MouseEvent<HTMLElement>): void {
  if (target instanceof Element && target.matches(':is(.quiet, .primary):focus-visible'))
    currentTarget.closest('.live')?.querySelector<HTMLElement>('fieldset.answers')?.focus({ preventScroll: true });
}

const VERDICT_SIGNS = { right: '✓', wrong: '✗' };

/** Multiple-choice buttons. The chosen one stays mounted, so the focus is not lost. */
function Choices({
  stopIndex,
  json,
  stage,
  guessed,
  right,
}: DisplayedQuestion & { readonly guessed: QuestionGuess; readonly right: QuestionGuess | null }) {
  const { localize } = useTextContext();
  const labels = useAppState(({ scenario }) => getChoiceLabels(scenario));
  const isPresenting = useAppState(isPresentationMode);
  const getVerdict = (index: number): keyof typeof VERDICT_SIGNS | null => {
    if (right === index) return 'right';
    return right !== null && guessed === index ? 'wrong' : null;
  };

  return json.choices?.map((choice, index) => {
    const verdict = getVerdict(index);
    if (right !== null && verdict === null) return null;

    const label = formatChoiceLabel(labels, index);
    const says = localize(getChoiceText(choice));
    const log = isClaimChoice(choice) ? choice.log : undefined;
    return (
      <Button
        // biome-ignore lint/suspicious/noArrayIndexKey: while a question is being written, choices can have the same text
        key={index}
        variant="secondary"
        className={verdict === null ? 'answer' : `answer ${verdict}`}
        aria-pressed={guessed === index}
        aria-disabled={stage !== 'asked'}
        aria-keyshortcuts={labels === 'numbers' || isPresenting ? String(index + 1) : `${label} ${index + 1}`}
        onClick={() => stage === 'asked' && submitGuess(stopIndex, index)}
      >
        <b aria-hidden="true">{verdict === null ? label : VERDICT_SIGNS[verdict]}</b>
        {log === undefined ? <span>{keepEquationsWhole(says)}</span> : <LogChoice terms={log} label={says} />}
      </Button>
    );
  });
}

/** An answer that is a log, drawn as cells like those of the server table. */
function LogChoice({ terms, label }: { readonly terms: readonly number[]; readonly label: string }) {
  return (
    <span className="answer-log" role="img" aria-label={label}>
      {terms.map((term, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an entry is identified by its position
        <span key={position} className="mention mention-entry" style={getTermCssVariables(term)}>
          {term}
        </span>
      ))}
    </span>
  );
}

/** Lets the user answer with one log index or a set of servers, by clicking in the picture or on these buttons. */
function TargetPicker({ stopIndex, isIndex }: { readonly stopIndex: number; readonly isIndex: boolean }) {
  const { texts, name } = useTextContext();
  const { quiz } = texts;
  const servers = listRaftStates(useWorldAtCursor().world);
  const last = Math.max(0, ...servers.map(({ log }) => log.lastIndex));
  const all = isIndex ? Array.from({ length: last + 1 }, (_, index) => index) : servers.map(({ id }) => id);

  const [chosen, setChosen] = useState<readonly number[]>([]);
  const choose = (target: number): true => {
    setChosen(isIndex ? [target] : all.filter((other) => chosen.includes(other) !== (other === target)));
    return true;
  };

  useEffect(() =>
    interceptSelectionClicks((target) =>
      isIndex ? target.kind === 'entry' && choose(target.index) : target.kind === 'server' && choose(target.id),
    ),
  );
  // Marks servers as selectable or selected for the stylesheet. Waits one frame, because the picture renders later.
  useEffect(() => {
    const getServerNodes = () =>
      isIndex ? [] : document.querySelectorAll<SVGElement>('.cluster-drawing [data-server]');
    const frame = requestAnimationFrame(() => {
      for (const { dataset } of getServerNodes())
        dataset['chosen'] = String(chosen.includes(Number(dataset['server'])));
    });
    return () => {
      cancelAnimationFrame(frame);
      for (const server of getServerNodes()) server.removeAttribute('data-chosen');
    };
  }, [chosen, isIndex]);

  const guessed = isIndex ? chosen[0] : chosen;
  return (
    <>
      <p className="answers-prompt">{isIndex ? quiz.tapIndex : quiz.tapServers}</p>
      <div className="live-buttons answers-taps">
        {all.map((target) => (
          <Button
            key={target}
            variant="secondary"
            aria-label={isIndex ? quiz.index(target) : undefined}
            aria-pressed={chosen.includes(target)}
            onClick={() => choose(target)}
          >
            {isIndex ? target || '–' : name(target)}
          </Button>
        ))}
        <Button
          variant="primary"
          disabled={guessed === undefined}
          onClick={() => guessed !== undefined && submitGuess(stopIndex, guessed)}
        >
          {quiz.commit}
        </Button>
      </div>
    </>
  );
}
