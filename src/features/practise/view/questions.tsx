import { useEffect, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { getSceneAnswerKey, persistedAnswers } from '#page/scene/answers.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { appStore } from '#page/store/store.ts';
import { useScenarioTitle, useTexts } from '#page/store/texts.ts';
import { closeRoute } from '#page/store/view/route.ts';
import { useQuizContext } from '../../export/quiz/quiz-context.ts';
import type { QuizItem } from '../../export/quiz/quiz-item.ts';
import { buildQuizItems } from '../../export/quiz/quiz-items.ts';

interface QuizItemWithResult extends QuizItem {
  readonly stopIndex: number;
  /** Whether the user's answer was correct, or null if the question has not been answered. */
  readonly wasRight: boolean | null;
}

/** Lists the current scene's questions with their results. */
export function SceneQuestionList() {
  const { quiz, common } = useTexts();
  const items = useQuestions() ?? [];
  const title = useScenarioTitle();

  const answered = items.filter(({ wasRight }) => wasRight !== null);
  const right = answered.filter(({ wasRight }) => wasRight === true).length;

  return (
    <section>
      <h2>{quiz.window + common.signs.colon + title}</h2>
      {answered.length > 0 && <p className="place-large">{quiz.score(right, answered.length)}</p>}
      <ol className="place-list">
        {items.map(({ stopIndex, question, wasRight }) => (
          <li key={stopIndex}>
            <Button
              onClick={() => {
                closeRoute();
                seekToStop(stopIndex);
              }}
            >
              {question}
              <small>{wasRight === null ? quiz.open : wasRight ? quiz.right : quiz.wrong}</small>
            </Button>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Returns the current scene's questions, or null while they are being computed. */
function useQuestions(): readonly QuizItemWithResult[] | null {
  const context = useQuizContext();
  const [loading] = useState(() => buildQuizItems(appStore.getState(), context));
  const [items, setItems] = useState<readonly QuizItemWithResult[] | null>(null);
  useEffect(() => {
    const { source } = appStore.getState();
    const stored =
      source.kind === 'scene' ? persistedAnswers.get()[getSceneAnswerKey(source.id, source.variant)] : undefined;
    void loading.then((found) =>
      setItems(found.map((item) => ({ ...item, wasRight: stored?.[item.stopIndex] ?? null }))),
    );
  }, [loading]);
  return items;
}
