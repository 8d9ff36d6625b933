import { at } from '#base/assert.ts';
import { US_PER_MS } from '#base/time.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { isFlawless, type Judgement } from '#features/find-run/model/code/judge.ts';
import { replaceRunByExample } from '#features/find-run/state/example-run.ts';
import { isShownToOthers } from '#page/store/current-run.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { reorderTabs } from '#page/store/view/view-actions.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getBuildStep, type SuccessClip } from '../model/steps.ts';

/** Shows what a passed step has achieved, in one of its tests. */

const SUCCESS_DURATION_MS = 6000;

/** The step that has failed last, until it passes. Further edits of passing code must not interrupt the user. */
const latest = pageState<{ failingStep: number | null }>(() => ({ failingStep: null }));

/**
 * Opens the run at its end, and lets the picture play the way there. Unlike playback, that leaves the editor as it is,
 * and any key or click completes it.
 */
export function playSuccess(step: number, { tests }: Judgement, exercise?: CodeExercise): void {
  const clip: SuccessClip = getBuildStep(step).success;
  // A program that saves variables of its own does not get the tests that start from given logs.
  const { scenario, settledStep } = tests.find(({ name }) => name === clip.test) ?? at(tests, tests.length - 1);
  const { tabs } = appStore.getState();
  latest().failingStep = null;

  appStore.playhead.withoutFrames(() => {
    replaceRunByExample({ scenario, finding: null, cause: null }, exercise);
    // Another run opens on its first tab, which on a phone would close the editor.
    reorderTabs(tabs);

    const timeline = currentTimeline(appStore.getState());
    const endUs = findEndUs(clip, timeline, settledStep);
    appStore.getState().seekTime(endUs);

    const fromUs = Math.min(clip.fromMs * US_PER_MS, endUs);
    appStore.playhead.glideFrom({ step: timeline.index.stepAt(fromUs), atUs: fromUs }, SUCCESS_DURATION_MS);
  });
}

function findEndUs(clip: SuccessClip, timeline: Timeline, goalStep: number): number {
  if ('untilMs' in clip) return clip.untilMs * US_PER_MS;

  timeline.extendTo({ steps: goalStep });
  return timeline.index.atUs(goalStep) + clip.afterGoalMs * US_PER_MS;
}

export function expectSuccess(step: number): void {
  latest().failingStep = step;
}

/** To be called with each final verdict on the user's own code. */
export function playIfNewlyPassed(step: number, verdict: Judgement): void {
  if (!isFlawless(verdict)) {
    expectSuccess(step);
    return;
  }

  const state = appStore.getState();
  const isTyping = findDraft()?.text !== verdict.subject.code;
  if (latest().failingStep === step && !isTyping && state.route === null && !isShownToOthers(state))
    playSuccess(step, verdict);
}
