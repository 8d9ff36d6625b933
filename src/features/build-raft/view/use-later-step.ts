import { useMemo } from 'react';
import type { Job } from '#base/job.ts';
import type { CodeFinding } from '#features/find-run/model/code/finding.ts';
import { isFlawless } from '#features/find-run/model/code/judge.ts';
import { findFailure } from '#features/find-run/model/code/monitored-run.ts';
import { useCodeVerdict } from '#features/find-run/state/code-verdict-store.ts';
import { useJob } from '#page/hooks/use-job.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { getWorldAtCursor, useAppState } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { findTeachingStep } from '../model/steps.ts';

/**
 * Counts the violations so far and the crashed servers, so it changes whenever the run may have gone wrong. A failing
 * line shows only as a crashed server.
 */
function countTroubles(state: AppState): number {
  const violations = currentTimeline(state).violations.filter(({ step }) => step <= state.cursor.step);
  return violations.length + getWorldAtCursor(state).hosts.filter(({ up }) => !up).length;
}

function findFailureByCursor(state: AppState): Job<CodeFinding | null> {
  return findFailure(toScenarioWithActions(state.scenario, currentTimeline(state)), state.cursor.step);
}

/**
 * If the run has gone wrong by the cursor through a mistake that a later step deals with, returns that step. Only code
 * that passes the current step gets this advice, since a fault of that step can look like one of a later step.
 */
export function useLaterStep(currentStep: number): number | null {
  const spec = useAppState((state) => currentTimeline(state).spec);
  const verdict = useCodeVerdict();
  const troubles = useAppState(countTroubles);

  const search = useMemo(
    () => (troubles === 0 || spec.code === undefined ? null : () => findFailureByCursor(appStore.getState())),
    [spec, troubles],
  );
  const failure = useJob(search, { renderSliceMs: 0, isUrgent: true });

  const step = failure?.cause ? findTeachingStep(failure.cause.kind) : 0;
  return step > currentStep && verdict !== null && isFlawless(verdict) ? step : null;
}
