import { LIBRARY } from 'virtual:library';
import { persistedAnswers } from '#page/scene/answers.ts';
import type { CoursePart } from '#scenario/library/course.ts';
import { type CourseStep, findProvider, getBaseKind, isPassed, listCourseSteps } from './course.ts';

export type StepResult = 'open' | 'skipped' | 'missed' | 'done';

/** Returns for each question of a scene whether its latest answer was right, or undefined if it has none. */
export function listAnswerResults(sceneId: string): (boolean | undefined)[] {
  const questions = LIBRARY.find(({ id }) => id === sceneId)?.questions ?? [];
  return questions.map((stopIndex) => persistedAnswers.get()[sceneId]?.[stopIndex]);
}

/** Returns the result that the course shows for a step. It is `open` exactly if *Continue* can lead to the step. */
export function getStepResult(step: CourseStep): StepResult {
  const result = judgeStep(step);
  return result === 'open' && (isStepDone(step) || isSkipped(step)) ? 'skipped' : result;
}

/**
 * Returns a step's result, regardless of skipping. A scene is done only when all its questions are answered correctly.
 */
function judgeStep(step: CourseStep): StepResult {
  if (getBaseKind(step.kind) !== 'scene') return isStepDone(step) ? 'done' : 'open';

  const results = listAnswerResults(step.name);
  if (results.includes(false)) return 'missed';
  return results.every(Boolean) ? 'done' : 'open';
}

/** Whether each of the scene's questions has an answer. */
function isSceneAnswered(sceneId: string): boolean {
  return sceneId in persistedAnswers.get() && !listAnswerResults(sceneId).includes(undefined);
}

/** Returns whether a step is read, answered or solved. The answers may be wrong. */
export function isStepDone(step: CourseStep): boolean {
  if (step.kind === 'scene') return isSceneAnswered(step.name) || judgeStep(step) === 'done' || isPassed(step);
  if (step.kind === 'sequel') return isSceneAnswered(step.name) || isPassed(step);
  const solved = findProvider(step.kind)?.solved;
  return solved === undefined ? isPassed(step) : step.name in solved.get();
}

/**
 * Whether the student has got past a step. Getting a chapter's scene right skips its part of the article, and getting
 * past its task skips its sequel.
 */
function isSkipped(step: CourseStep): boolean {
  if (isPassed(step)) return true;
  if (step.kind === 'article') {
    const scene: CourseStep = { ...step, kind: 'scene', name: step.chapter.scene };
    return isPassed(scene) || judgeStep(scene) === 'done';
  }
  if (step.kind !== 'sequel') return false;

  const task: CourseStep = { ...step, kind: 'task', name: step.chapter.task };
  return isStepDone(task) || isPassed(task);
}

/** Returns the first step that is neither done nor skipped, in one part or in the whole course. */
export function findNextOpenStep(part?: CoursePart): CourseStep | undefined {
  const steps = listCourseSteps().filter((step) => part === undefined || step.part === part);
  return steps.find((step) => !isStepDone(step) && !isSkipped(step));
}
