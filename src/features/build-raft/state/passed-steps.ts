import type { Job } from '#base/job.ts';
import { isRunBehindProgram } from '#features/debugger/code/editing/follow-program.ts';
import { isFlawless, type Judgement } from '#features/find-run/model/code/judge.ts';
import { codeVerdictStore, isVerdictOn } from '#features/find-run/state/code-verdict-store.ts';
import { getCodeExercise } from '#page/store/current-run.ts';
import { watchStore } from '#page/store/page-store.ts';
import { appStore } from '#page/store/store.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import { LAST_STEP } from '../model/step-numbers.ts';
import { runStepTests } from '../model/steps.ts';
import { buildProgress, hasProgramChanged, keepIfBest, markAsEdited, saveProgress } from './progress.ts';
import { playIfNewlyPassed } from './success.ts';

/** Keeps the marks of passed steps true of the user's code. A verdict covers only the open step, so this tests the others. */

const checking = pageState(() => ({ controller: new AbortController() }));

/** Returns the highest step up to `highest` whose fixed tests pass, given that `known` does. */
function* findPassedStep(code: string, known: number, highest: number): Job<number> {
  for (let step = highest; step > known; step--) if (isFlawless(yield* runStepTests(step, code))) return step;
  return known;
}

function markUpTo(passedStep: number): void {
  if (passedStep !== buildProgress.get().passedStep) saveProgress({ passedStep });
}

async function updateMarks(verdict: Judgement, step: number, signal: AbortSignal): Promise<void> {
  const { code } = verdict.subject;
  const marked = Math.min(buildProgress.get().passedStep, LAST_STEP);
  // An older release may have given the marks by other tests. They stand until the user changes the code.
  if (!hasProgramChanged()) {
    if (isFlawless(verdict)) markUpTo(Math.max(marked, step));
    if (buildProgress.get().best === undefined) keepIfBest(code, buildProgress.get().passedStep);
    return;
  }

  const known = isFlawless(verdict) ? step : 0;
  const highest = isFlawless(verdict) ? Math.max(marked, step) : Math.min(marked, step - 1);
  markUpTo(highest);

  // The code may pass earlier steps that the user has skipped. They get no mark, but count for Hand in.
  const passedStep = await runJob(findPassedStep(code, known, Math.max(highest, step - 1)), { signal });
  if (passedStep === undefined || signal.aborted) return;

  if (passedStep < highest) markUpTo(passedStep);
  keepIfBest(code, passedStep);
}

watchStore(codeVerdictStore, (verdict) => {
  checking().controller.abort();
  checking().controller = new AbortController();

  const state = appStore.getState();
  const exercise = getCodeExercise(state);
  if (exercise?.isReceived !== false || verdict?.phase !== 'done' || !isVerdictOn(verdict, state)) return;

  // After Back, the run has older code for a moment.
  if (isRunBehindProgram()) return;

  const { step, untouchedCode } = exercise;
  if (untouchedCode !== undefined && untouchedCode !== verdict.subject.code) markAsEdited(step);
  void updateMarks(verdict, step, checking().controller.signal);
  playIfNewlyPassed(step, verdict);
});
