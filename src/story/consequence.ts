import type { Fact } from '#engine/cluster/types.ts';
import { GUARANTEES, type InvariantName, type Violation } from '#engine/safety/invariants.ts';

/** The one order of what matters. Whatever has to choose among true things to say takes the highest. */
export const Consequence = {
  none: 0,
  commit: 1,
  /** Who leads. */
  leadership: 2,
  /** A fault or a repair. */
  fault: 3,
  /** An entry is lost, skipped, run twice or withheld. */
  entry: 4,
  /** A deviation from Raft, or an error of edited code. */
  deviation: 5,
  violation: 6,
  /** A guarantee of the paper's Figure 3 is violated, or a committed entry is gone. */
  guarantee: 7,
  /** A promise to a client is broken. */
  promise: 8,
} as const;

const PROMISES: readonly InvariantName[] = ['acknowledgedStays', 'exactlyOnce', 'linearizability'];

export function getViolationConsequence({ invariant }: Pick<Violation, 'invariant'>): number {
  if (PROMISES.includes(invariant)) return Consequence.promise;
  return GUARANTEES.includes(invariant) ? Consequence.guarantee : Consequence.violation;
}

/** Returns the violations with the worst first. Equally bad ones keep their order. */
export function sortViolations(violations: readonly Violation[]): Violation[] {
  return violations.toSorted((a, b) => getViolationConsequence(b) - getViolationConsequence(a));
}

export function findWorstViolation(violations: readonly Violation[], lastStep: number): Violation | undefined {
  return sortViolations(violations.filter(({ step }) => step <= lastStep))[0];
}

/** Ranks an event of the trace. A step has at most one fault, so faults need no rank among its events. */
export function getEventConsequence(event: Fact): number {
  switch (event.type) {
    case 'CodeFailed':
      return Consequence.deviation;
    case 'LogTruncated':
    case 'SnapshotInstalled':
    case 'CommandExpired':
    case 'CopyFiltered':
      return Consequence.entry;
    case 'RoleChanged':
      return event.from === 'leader' || event.to === 'leader' ? Consequence.leadership : Consequence.none;
    case 'CommitDecided':
      return event.decision.rule === 'commitRule' && event.to > event.from ? Consequence.commit : Consequence.none;
    default:
      return Consequence.none;
  }
}
