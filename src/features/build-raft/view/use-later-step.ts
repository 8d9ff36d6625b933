import { useEffect, useState } from 'react';
import type { CodeFinding } from '#features/find-run/model/code/finding.ts';
import { isFlawless } from '#features/find-run/model/code/judge.ts';
import { findFailure } from '#features/find-run/model/code/monitored-run.ts';
import { useCodeVerdict } from '#features/find-run/state/code-verdict-store.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { getWorldAtCursor, useAppState } from '#page/store/hooks.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { runWork } from '#scheduler/run-work.ts';
import { findTeachingStep } from '../model/steps.ts';

/** Changes whenever the run may have gone wrong: a failing line shows only as a crashed server. */
function countTroubles(state: AppState): number {
  const violations = currentTimeline(state).violations.filter(({ step }) => step <= state.cursor.step);
  return violations.length + getWorldAtCursor(state).hosts.filter(({ up }) => !up).length;
}

/**
 * If the run has gone wrong by the cursor through a mistake that a later step deals with, returns that step. Only code
 * that passes the current step gets this advice, since a fault of that step can look like one of a later step.
 */
export function useLaterStep(currentStep: number): number | null {
  const spec = useAppState((state) => currentTimeline(state).spec);
  const verdict = useCodeVerdict();
  const troubles = useAppState(countTroubles);
  const [failure, setFailure] = useState<CodeFinding | null>(null);

  useEffect(() => {
    if (troubles === 0 || spec.code === undefined) return;

    const state = appStore.getState();
    const controller = new AbortController();
    const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
    void runWork(findFailure(scenario, state.cursor.step), controller).then((found) => {
      if (!controller.signal.aborted) setFailure(found ?? null);
    });

    return () => {
      controller.abort();
      setFailure(null);
    };
  }, [spec, troubles]);

  const step = failure?.cause ? findTeachingStep(failure.cause.kind) : 0;
  return step > currentStep && verdict !== null && isFlawless(verdict) ? step : null;
}
