import { useMemo } from 'react';
import { isFlawless } from '#features/find-run/model/code/judge.ts';
import { useCodeVerdict } from '#features/find-run/state/code-verdict-store.ts';
import { useJob } from '#page/hooks/use-job.ts';
import { useAppState } from '#page/store/hooks.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { scoreProgram } from '../model/score.ts';
import { LAST_STEP } from '../model/step-numbers.ts';
import { usePassedStep } from '../state/progress.ts';

/** Returns how many steps the code passes, or null while received code is being tested. */
export function useScore({ step, isReceived }: CodeExercise): number | null {
  const ownPassedStep = usePassedStep();
  const code = useAppState(({ scenario }) => scenario.code);
  const verdict = useCodeVerdict();

  // The last step's verdict searches in a worker, and a pass makes the scoring needless.
  const isLastStep = step === LAST_STEP;
  const passesAll = isLastStep && verdict !== null && isFlawless(verdict);
  const needsScoring = isReceived && !passesAll && (!isLastStep || verdict?.phase === 'done');

  const scoreCode = useMemo(() => (code === undefined ? null : () => scoreProgram(code, LAST_STEP)), [code]);
  const score = useJob(scoreCode, { isPaused: !needsScoring, renderSliceMs: 0, isUrgent: true });

  if (!isReceived) return ownPassedStep;
  if (passesAll) return LAST_STEP;
  return score?.passedStep ?? null;
}
