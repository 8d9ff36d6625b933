import type { Work } from '../../base/work.ts';
import { isEditOrder } from '../../engine/cluster/types.ts';
import { isAgainstRaft, listDecisionsAt } from '../timeline/decisions.ts';
import { listOverruledSteps } from '../timeline/edit.ts';
import type { Timeline } from '../timeline/timeline.ts';
import { findBrokenRulesAffectingStep } from './broken-rule-effects.ts';

/** Each step has to be replayed, so only this many before the violation are searched. */
const MAX_SEARCHED_STEPS = 2000;
const MAX_DEVIATIONS = 3;

/**
 * Returns the latest steps up to a violation in which a server did not follow Raft, oldest first. They need not be in
 * its causal past: a wrong commit and the election that overwrites it are often concurrent.
 */
export function* findStepsAgainstRaft(timeline: Timeline, violationStep: number): Work<number[]> {
  const { spec, tamperingActions } = timeline;
  const found = tamperingActions
    .filter(({ step, action }) => step <= violationStep && action.do === 'tell' && isEditOrder(action.order))
    .map(({ step }) => step);
  const [firstForced = Infinity] = listOverruledSteps(timeline, violationStep);
  const firstPossible = spec.broken.length > 0 || spec.rules !== undefined ? 1 : firstForced;
  const first = Math.max(firstPossible, violationStep - MAX_SEARCHED_STEPS);
  const edits = found.length;
  for (let step = violationStep; step >= first && found.length - edits < MAX_DEVIATIONS; step--) {
    yield;
    const isDeviation =
      listDecisionsAt(timeline, step).some(({ decision }) => isAgainstRaft(decision)) ||
      timeline.eventsOf(step).some(({ fact }) => 'decision' in fact && isAgainstRaft(fact.decision)) ||
      findBrokenRulesAffectingStep(timeline, step).length > 0;
    if (isDeviation) found.push(step);
  }
  return [...new Set(found)].sort((a, b) => a - b);
}
