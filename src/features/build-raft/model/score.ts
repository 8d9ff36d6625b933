import { type Job, withProgress } from '#base/job.ts';
import { isFlawless, type Judgement, judgeCode } from '#features/find-run/model/code/judge.ts';
import { LAST_STEP } from './step-numbers.ts';
import { getStepSubject, runStepTests } from './steps.ts';

export interface Score {
  readonly passedStep: number;
  /** The judgement of the first step that fails, or else of the last one that was tested. */
  readonly judgement: Judgement;
}

/** Finds how many steps a program passes, up to `dueStep`. Yields the step that is being tested. */
export function* scoreProgram(code: string, dueStep: number): Job<Score, number> {
  const judge = (step: number) => withProgress(judgeCode(getStepSubject(step, code)), () => step);

  // A step includes the earlier ones, so a pass settles them all. Its quick tests tell whether that is worth a try.
  const quick = yield* withProgress(runStepTests(dueStep, code), () => dueStep);
  let due = dueStep < LAST_STEP ? quick : undefined;
  if (isFlawless(quick)) due ??= yield* judge(dueStep);
  if (due !== undefined && isFlawless(due)) return { passedStep: dueStep, judgement: due };

  for (let step = 1; step < dueStep; step++) {
    const judgement = yield* judge(step);
    if (!isFlawless(judgement)) return { passedStep: step - 1, judgement };
  }
  return { passedStep: dueStep - 1, judgement: due ?? (yield* judge(dueStep)) };
}

export interface ScoredVersion {
  readonly code: string;
  readonly passedStep: number;
}

/** Scores the latest version, and finds the first of the earlier ones with the highest score, if that is higher. */
export function* scoreVersions(
  latest: string,
  earlier: readonly string[],
  dueStep: number,
): Job<{ readonly latestScore: number; readonly better: ScoredVersion | null }> {
  const latestScore = (yield* scoreProgram(latest, dueStep)).passedStep;

  let better: ScoredVersion | null = null;
  for (const code of earlier) {
    const toBeat: number = better?.passedStep ?? latestScore;
    if (toBeat === dueStep || !isFlawless(yield* runStepTests(toBeat + 1, code))) continue;

    const score = yield* scoreProgram(code, dueStep);
    if (score.passedStep > toBeat) better = { code, passedStep: score.passedStep };
  }
  return { latestScore, better };
}

/** Returns the first step whose fixed tests fail, or else `lastStep`. */
export function* findFailingStep(code: string, lastStep: number): Job<number> {
  let step = lastStep;
  while (step > 1 && !isFlawless(yield* runStepTests(step - 1, code))) step--;
  return step;
}
