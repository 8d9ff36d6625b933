import type { LogMoment } from '#analysis/logs/entry-copies.ts';
import { groupBy } from '#base/arrays.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { isGuaranteeViolation } from './guarantees.ts';

/** A moment with what only the steps before it can tell. */
export interface ObservedMoment extends LogMoment {
  /** The first violation of each safety rule, the gravest first. */
  readonly violations: readonly Violation[];
}

/** Returns the first violation of each invariant: two leaders in a term, then the other guarantees, then the rest. */
export function rankViolations(violations: readonly Violation[]): Violation[] {
  const getRank = (violation: Violation): number => {
    if (violation.invariant === 'electionSafety') return 0;
    return isGuaranteeViolation(violation) ? 1 : 2;
  };
  const firsts = groupBy(violations, ({ invariant }) => invariant).map(([first]) => first);
  return firsts.sort((a, b) => getRank(a) - getRank(b));
}

export function observeMoment(timeline: Timeline, step: number): ObservedMoment {
  const { spec, commitments, violations } = timeline;
  const world = timeline.worldAt(step);
  const committed = commitments.getActualCommitPoint(spec, world);
  return { spec, world, committed, violations: rankViolations(violations.filter((one) => one.step <= step)) };
}
