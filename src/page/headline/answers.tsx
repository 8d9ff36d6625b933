import { type MouseEvent, useEffect, useState } from 'react';
import { interceptSelectionClicks } from '../../picture/gestures/pointing.ts';
import { isGuessCorrect, type QuestionGuess } from '../../run/questions/answer.ts';
import { getChoiceText } from '../../run/scenario/types.ts';
import { Button } from '../shared/button.tsx';
import { appStore, useAppState, useAppStateShallow, useWorldAtCursor } from '../state/hooks.ts';
import {
  computeCorrectAnswer,
  type DisplayedQuestion,
  getDisplayedQuestion,
  REVEALED_WITHOUT_GUESS,
  resetQuestion,
  revealAnswerWithoutGuess,
  submitGuess,
} from '../state/quiz.ts';
import { formatGuess, listWrongGuessFeedback, toCorrectGuess, useTextContext } from './headline-content.ts';

/** The answers to the question of the headline. One click answers; then the run shows who is right. */
export function QuestionAnswers() {
  const question = useAppStateShallow(getDisplayedQuestion);
  const { quiz } = useTextContext().text;
  if (question === null) return null;
  const { beat, json, stage } = question;
  if ((json.choices ?? json.tap) !== undefined) return <AnswerForm key={beat} {...question} />;
  // A question to think about has nothing to choose from.
  return (
    stage === 'asked' && (
      <Button className="way primary" onClick={() => revealAnswerWithoutGuess(appStore, beat)}>
        {quiz.show}
      </Button>
    )
  );
}

function AnswerForm(question: DisplayedQuestion) {
  const { beat, json, stage } = question;
  const texts = useTextContext();
  const { quiz } = texts.text;
  const guessed = useAppState((state) => state.guesses[beat] ?? REVEALED_WITHOUT_GUESS);
  const answer = stage === 'resolved' ? computeCorrectAnswer(appStore.getState(), beat) : null;
  const right = toCorrectGuess(answer);
  const isWrong = answer !== null && guessed !== REVEALED_WITHOUT_GUESS && !isGuessCorrect(answer, guessed);
  const { tap } = json;
  return (
    <fieldset tabIndex={-1} onClickCapture={keepFocus} className="answers" aria-label={texts.text.stage.answers}>
      <Choices {...question} guessed={guessed} right={right} />
      {tap !== undefined && stage === 'asked' && <TargetPicker beat={beat} isIndex={'index' in tap} />}
      {tap !== undefined && guessed !== REVEALED_WITHOUT_GUESS && (
        <p>{quiz.running(formatGuess(texts, json, guessed))}</p>
      )}
      {tap !== undefined && right !== null && (
        <p className="answer right">{quiz.rightIs(formatGuess(texts, json, right))}</p>
      )}
      {stage === 'resolved' && right === null && <p>{quiz.undecided}</p>}
      {stage === 'resolved' && (
        <p className="answers-reply">
          {isWrong && listWrongGuessFeedback(texts, json, guessed).join(' ')}{' '}
          <Button className="quiet" onClick={() => resetQuestion(appStore, beat)}>
            {quiz.again}
          </Button>
        </p>
      )}
    </fieldset>
  );
}

/** The buttons that give or take back an answer vanish when they are pressed. The focus then stays with the answers. */
function keepFocus({ target, currentTarget }: MouseEvent<HTMLElement>): void {
  if (target instanceof Element && target.matches(':is(.quiet, .primary):focus-visible')) currentTarget.focus();
}

/** The buttons stay when one was pressed, and so does the focus. */
function Choices({
  beat,
  json,
  stage,
  guessed,
  right,
}: DisplayedQuestion & { readonly guessed: QuestionGuess; readonly right: QuestionGuess | null }) {
  const { text, localize } = useTextContext();
  return json.choices?.map((choice, index) => (
    <Button
      key={getChoiceText(choice).en}
      className={right === index ? 'answer right' : 'answer'}
      aria-pressed={guessed === index}
      aria-disabled={stage !== 'asked'}
      aria-keyshortcuts={`${text.stage.letter(index)} ${index + 1}`}
      onClick={() => stage === 'asked' && submitGuess(appStore, beat, index)}
    >
      <b aria-hidden="true">{right === index ? '✓' : text.stage.letter(index)}</b>
      <span>{localize(getChoiceText(choice))}</span>
    </Button>
  ));
}

/** One index of the logs, or any number of servers: chosen in the picture, or here. */
function TargetPicker({ beat, isIndex }: { readonly beat: number; readonly isIndex: boolean }) {
  const { text, name } = useTextContext();
  const { quiz } = text;
  const servers = useWorldAtCursor().world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  const last = Math.max(0, ...servers.map(({ log }) => log.lastIndex));
  const all = isIndex ? Array.from({ length: last + 1 }, (_, index) => index) : servers.map(({ id }) => id);
  const [chosen, setChosen] = useState<readonly number[]>([]);
  const choose = (one: number): true => {
    setChosen(isIndex ? [one] : all.filter((other) => chosen.includes(other) !== (other === one)));
    return true;
  };
  useEffect(() =>
    interceptSelectionClicks((target) =>
      isIndex ? target.kind === 'entry' && choose(target.index) : target.kind === 'server' && choose(target.id),
    ),
  );
  // The servers that can be chosen stand on a light ground, and the chosen ones have a ring. They are drawn a frame later.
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
      <p>{isIndex ? quiz.tapIndex : quiz.tapServers}</p>
      <div className="ways answers-taps">
        {all.map((one) => (
          <Button
            key={one}
            className="way"
            aria-label={isIndex ? quiz.index(one) : undefined}
            aria-pressed={chosen.includes(one)}
            onClick={() => choose(one)}
          >
            {isIndex ? one || '–' : name(one)}
          </Button>
        ))}
        <Button
          className="way primary"
          disabled={guessed === undefined}
          onClick={() => guessed !== undefined && submitGuess(appStore, beat, guessed)}
        >
          {quiz.commit}
        </Button>
      </div>
    </>
  );
}
