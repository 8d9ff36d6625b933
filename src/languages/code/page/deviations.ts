import { findUnchangedExample, getCodeExercise } from '#page/store/current-run.ts';
import { appStore } from '#page/store/store.ts';
import { DEVIATION_KINDS, type Deviation, type DeviationKind } from '#story/deviation-kinds.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { createDeviationNotes } from '../describe/deviation-notes.ts';
import { findForbiddenStep } from '../model/deviations/forbidden-steps.ts';
import { getDeviationTexts } from '../texts/deviations.ts';
import { isExerciseUntouched } from './untouched.ts';

/** What edited code does against the paper, as the page tells it. This module loads with the interpreter. */

function findCause(timeline: Timeline): Deviation | null {
  return findUnchangedExample(appStore.getState(), timeline)?.cause ?? null;
}

function getExcused(): readonly DeviationKind[] | undefined {
  const state = appStore.getState();
  return isExerciseUntouched(state)
    ? (Object.keys(DEVIATION_KINDS) as DeviationKind[])
    : getCodeExercise(state)?.excused;
}

/** Returns the deviation of a single event. Unlike the story, it includes repetitions. */
export function findDeviationAt(timeline: Timeline, step: number): Deviation | null {
  const cause = findCause(timeline);
  return cause?.step === step ? cause : (findForbiddenStep(timeline.spec, step, getExcused())?.deviation ?? null);
}

export const deviationNotes = createDeviationNotes({
  getSentences: () => getDeviationTexts(appStore.getState().language),
  findCause,
  getExcused,
});
