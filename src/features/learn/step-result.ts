import { LIBRARY } from 'virtual:library';
import { persistedAnswers } from '#page/scene/answers.ts';
import { type CourseStep, getBaseKind, isStepDone } from './course.ts';

export type StepResult = 'open' | 'missed' | 'done';

/** Returns for each question of a scene whether its latest answer was right, or undefined if it has none. */
export function listAnswerResults(sceneId: string): (boolean | undefined)[] {
  const questions = LIBRARY.find(({ id }) => id === sceneId)?.questions ?? [];
  return questions.map((stopIndex) => persistedAnswers.get()[sceneId]?.[stopIndex]);
}

/** A scene is done only when all its questions are answered correctly. */
export function getStepResult(step: CourseStep): StepResult {
  if (getBaseKind(step.kind) !== 'scene') return isStepDone(step) ? 'done' : 'open';

  const results = listAnswerResults(step.name);
  if (results.includes(false)) return 'missed';
  if (results.every(Boolean)) return 'done';

  const equivalent = step.kind === 'scene' ? step.chapter.pathScene : undefined;
  const stored = equivalent === undefined ? undefined : persistedAnswers.get()[equivalent];
  return stored !== undefined && Object.values(stored).every(Boolean) ? 'done' : 'open';
}
