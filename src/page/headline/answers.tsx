import { type MouseEvent, useEffect, useState } from 'react';
import { interceptSelectionClicks } from '../../picture/gestures/pointing.ts';
import { isGuessCorrect, type QuestionGuess } from '../../run/questions/answer.ts';
import { getChoiceText } from '../../run/scenario/types.ts';
import { Button } from '../shared/button.tsx';
import { appStore, useApp, useAppObject, useMoment } from '../state/hooks.ts';
import {
  askAgain,
  guess,
  rightAnswer,
  SHOWN,
  type ShownQuestion,
  shownQuestion,
  showWithoutGuess,
} from '../state/quiz.ts';
import { guessText, repliesTo, rightGuess, useWords } from './said.ts';

/** The answers to the question of the headline. One click answers; then the run shows who is right. */
export function Answers() {
  const question = useAppObject(shownQuestion);
  const { quiz } = useWords().text;
  if (question === null) return null;
  const { beat, json, stage } = question;
  if ((json.choices ?? json.tap) !== undefined) return <AnswersTo key={beat} {...question} />;
  // A question to think about has nothing to choose from.
  return (
    stage === 'asked' && (
      <Button className="way primary" onClick={() => showWithoutGuess(appStore, beat)}>
        {quiz.show}
      </Button>
    )
  );
}

function AnswersTo(question: ShownQuestion) {
  const { beat, json, stage } = question;
  const words = useWords();
  const { quiz } = words.text;
  const guessed = useApp((state) => state.guesses[beat] ?? SHOWN);
  const answer = stage === 'resolved' ? rightAnswer(appStore.getState(), beat) : null;
  const right = rightGuess(answer);
  const isWrong = answer !== null && guessed !== SHOWN && !isGuessCorrect(answer, guessed);
  const { tap } = json;
  return (
    <fieldset tabIndex={-1} onClickCapture={keepFocus} className="answers" aria-label={words.text.stage.answers}>
      <Choices {...question} guessed={guessed} right={right} />
      {tap !== undefined && stage === 'asked' && <Taps beat={beat} isIndex={'index' in tap} />}
      {tap !== undefined && guessed !== SHOWN && <p>{quiz.running(guessText(words, json, guessed))}</p>}
      {tap !== undefined && right !== null && (
        <p className="answer right">{quiz.rightIs(guessText(words, json, right))}</p>
      )}
      {stage === 'resolved' && right === null && <p>{quiz.undecided}</p>}
      {stage === 'resolved' && (
        <p className="answers-reply">
          {isWrong && repliesTo(words, json, guessed).join(' ')}{' '}
          <Button className="quiet" onClick={() => askAgain(appStore, beat)}>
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
}: ShownQuestion & { readonly guessed: QuestionGuess; readonly right: QuestionGuess | null }) {
  const { text, say } = useWords();
  return json.choices?.map((choice, place) => (
    <Button
      key={getChoiceText(choice).en}
      className={right === place ? 'answer right' : 'answer'}
      aria-pressed={guessed === place}
      aria-disabled={stage !== 'asked'}
      aria-keyshortcuts={`${text.stage.letter(place)} ${place + 1}`}
      onClick={() => stage === 'asked' && guess(appStore, beat, place)}
    >
      <b aria-hidden="true">{right === place ? '✓' : text.stage.letter(place)}</b>
      <span>{say(getChoiceText(choice))}</span>
    </Button>
  ));
}

/** One index of the logs, or any number of servers: chosen in the picture, or here. */
function Taps({ beat, isIndex }: { readonly beat: number; readonly isIndex: boolean }) {
  const { text, name } = useWords();
  const { quiz } = text;
  const servers = useMoment().world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  const last = Math.max(0, ...servers.map(({ log }) => log.lastIndex));
  const all = isIndex ? Array.from({ length: last + 1 }, (_, index) => index) : servers.map(({ id }) => id);
  const [chosen, setChosen] = useState<readonly number[]>([]);
  const choose = (one: number): true => {
    setChosen(isIndex ? [one] : all.filter((other) => chosen.includes(other) !== (other === one)));
    return true;
  };
  useEffect(() =>
    interceptSelectionClicks((thing) =>
      isIndex ? thing.kind === 'entry' && choose(thing.index) : thing.kind === 'server' && choose(thing.id),
    ),
  );
  // The servers that can be chosen stand on a light ground, and the chosen ones have a ring. They are drawn a frame later.
  useEffect(() => {
    const drawn = () => (isIndex ? [] : document.querySelectorAll<SVGElement>('.cluster-drawing [data-server]'));
    const frame = requestAnimationFrame(() => {
      for (const { dataset } of drawn()) dataset['chosen'] = String(chosen.includes(Number(dataset['server'])));
    });
    return () => {
      cancelAnimationFrame(frame);
      for (const server of drawn()) server.removeAttribute('data-chosen');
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
          onClick={() => guessed !== undefined && guess(appStore, beat, guessed)}
        >
          {quiz.commit}
        </Button>
      </div>
    </>
  );
}
