import { at } from '#base/assert.ts';
import { US_PER_MS } from '#base/time.ts';
import { findDraft } from '#features/debugger/code/editing/edit-store.ts';
import { isFlawless, type Judgement } from '#features/find-run/model/code/judge.ts';
import { type Example, replaceRunByExample } from '#features/find-run/state/example-run.ts';
import { isShownToOthers } from '#page/store/current-run.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { reorderTabs } from '#page/store/view/view-actions.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getBuildStep, type SuccessClip } from '../model/steps.ts';

/** Shows what a passed step has achieved, in one of its tests. */

const SUCCESS_DURATION_MS = 6000;

/** The step that has failed last, until it passes. Further edits of passing code must not interrupt the user. */
const latest = pageState<{ failingStep: number | null }>(() => ({ failingStep: null }));

/**
 * Returns the test that shows a step's success, or else the last one. A program that saves variables of its own does
 * not get the tests that start from given logs.
 */
function findSuccessTest(step: number, { tests }: Judgement): Judgement['tests'][number] {
  return tests.find(({ name }) => name === getBuildStep(step).success.test) ?? at(tests, tests.length - 1);
}

export function getSuccessExample(step: number, judgement: Judgement): Example {
  return { scenario: findSuccessTest(step, judgement).scenario, finding: null, cause: null };
}

/**
 * Moves to the end of the open `getSuccessExample`, and lets the picture play the way there. Unlike playback, that leaves
 * the editor as it is, and any key or click completes it.
 */
export function glideToSuccess(step: number, judgement: Judgement): void {
  const clip: SuccessClip = getBuildStep(step).success;
  latest().failingStep = null;

  appStore.playhead.withoutFrames(() => {
    const timeline = currentTimeline(appStore.getState());
    const endUs = findEndUs(clip, timeline, findSuccessTest(step, judgement).settledStep);
    appStore.getState().seekTime(endUs);

    const fromUs = Math.min(clip.fromMs * US_PER_MS, endUs);
    appStore.playhead.glideFrom({ step: timeline.index.stepAt(fromUs), atUs: fromUs }, SUCCESS_DURATION_MS);
  });
}

export function playSuccess(step: number, judgement: Judgement): void {
  const { tabs } = appStore.getState();
  appStore.playhead.withoutFrames(() => {
    replaceRunByExample(getSuccessExample(step, judgement));
    // Another run opens on its first tab, which on a phone would close the editor.
    reorderTabs(tabs);
    glideToSuccess(step, judgement);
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

/**
 * Plays the successful run when a step that failed has come to pass. Call this with each final verdict on the user's
 * own code.
 */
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
