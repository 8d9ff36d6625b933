import { LIBRARY } from 'virtual:library';
import { persistedAnswers } from '#page/scene/answers.ts';
import { openSceneByRef } from '#page/scene/playlist.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { appStore } from '#page/store/store.ts';
import { openRoute } from '#page/store/view/route.ts';
import { getBaseKind, listCourseSteps, RECAP_PART, repeatedQuestions } from './course.ts';

interface MissedQuestion {
  readonly sceneId: string;
  readonly stopIndex: number;
}

/** Returns the questions of the course whose latest answer was wrong, in the order of the course. */
export function listMissedQuestions(): MissedQuestion[] {
  const answers = persistedAnswers.get();
  return listCourseSteps()
    .filter(({ kind }) => getBaseKind(kind) === 'scene')
    .flatMap(({ name }) => LIBRARY.find(({ id }) => id === name) ?? [])
    .flatMap(({ id, questions }) => questions.map((stopIndex) => ({ sceneId: id, stopIndex })))
    .filter(({ sceneId, stopIndex }) => answers[sceneId]?.[stopIndex] === false);
}

/** Asks each question once, and then returns to the end of the course. */
export async function askAgain([question, ...rest]: readonly MissedQuestion[]): Promise<void> {
  if (question === undefined) {
    openRoute('learn', RECAP_PART);
    return;
  }

  await openSceneByRef({ id: question.sceneId, variant: null }, () => {
    repeatedQuestions.set(appStore.getState().source, { isLast: rest.length === 0, goOn: () => askAgain(rest) });
    seekToStop(question.stopIndex);
  });
}
