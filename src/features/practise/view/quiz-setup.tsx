import { useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { withReplacedScenario } from '#page/scene/quiz.ts';
import { withLoadError } from '#page/store/resource-loading.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { type QuizContext, useQuizContext } from '../../export/quiz/quiz-context.ts';
import { buildQuizItems } from '../../export/quiz/quiz-items.ts';
import { DIFFICULTY_LEVELS, RANDOM_QUESTION_KINDS } from '../model/random/question.ts';
import {
  createRandomQuestionSource,
  loadRandomQuestionScenario,
  nextRandomQuestionSource,
  openNextQuizQuestion,
  QUIZ_CHAPTERS,
  quizStore,
  RANDOM_QUESTIONS_SUBJECT,
  type RandomQuestionSource,
  useQuizScore,
} from '../state/quiz-session.ts';
import { getPractiseTexts } from '../texts/index.ts';
import { QuestionSheet, type SheetItem } from './question-sheet.tsx';

const QUESTIONS_PER_SHEET = 10;

/** Lets the user choose a subject and difficulty, then start a quiz or generate a printable sheet of ten questions. */
export function QuizSetupForm() {
  const context = useQuizContext();
  const { randomQuestions, practise } = useFeatureTexts(getPractiseTexts);
  const { about, level } = useStore(quizStore);
  const [items, setItems] = useState<readonly SheetItem[]>([]);

  const subjects = [
    { value: '', label: practise.anything },
    ...QUIZ_CHAPTERS.map(({ title }) => ({ value: title, label: context.localize(title) })),
    { value: RANDOM_QUESTIONS_SUBJECT, label: randomQuestions.window },
    ...RANDOM_QUESTION_KINDS.map((value) => ({ value, label: randomQuestions[value].title })),
  ];

  const makeSheet = async (): Promise<void> => {
    const first = createRandomQuestionSource(RANDOM_QUESTION_KINDS.find((kind) => kind === about) ?? null, level);
    setItems(await withLoadError('scene', generateSheetItems(appStore.getState(), first, context)));
  };

  return (
    <section>
      <SelectField
        label={practise.subject}
        value={about}
        options={subjects}
        onChange={(value) => quizStore.setState({ about: value })}
      />
      <SelectField
        label={randomQuestions.level}
        value={String(level)}
        options={DIFFICULTY_LEVELS.map((value) => ({ value: String(value), label: randomQuestions.levels[value] }))}
        onChange={(value) =>
          quizStore.setState({ level: DIFFICULTY_LEVELS.find((candidate) => String(candidate) === value) ?? 1 })
        }
      />
      <div className="place-row">
        <Button variant="primary" onClick={() => void openNextQuizQuestion()}>
          {randomQuestions.start}
        </Button>
        <Button variant="secondary" onClick={() => void makeSheet()}>
          {randomQuestions.sheet}
        </Button>
      </div>
      {items.length > 0 && <QuestionSheet title={randomQuestions.window} items={items} />}
    </section>
  );
}

/** Generates a sheet of random questions, starting with `first`, for printing or export. */
async function generateSheetItems(
  state: AppState,
  first: RandomQuestionSource,
  context: QuizContext,
): Promise<readonly SheetItem[]> {
  const items: SheetItem[] = [];
  let source = first;
  while (items.length < QUESTIONS_PER_SHEET) {
    const scenario = await loadRandomQuestionScenario(source.order);
    const [item] = await buildQuizItems(
      { ...withReplacedScenario(state, scenario), source },
      { ...context, name: getHostNamer(scenario) },
    );
    if (item !== undefined) items.push({ ...item, stopIndex: items.length });
    source = nextRandomQuestionSource(source);
  }
  return items;
}

export default function QuizScore() {
  const { quiz } = useFeatureTexts(getPractiseTexts);
  const { right, all } = useQuizScore();
  return all > 0 && <p>{quiz.score(right, all)}</p>;
}
