import type { InvariantName, Violation } from '#engine/safety/invariants.ts';

/**
 * The guarantees of Figure 3 and those that clients rely on. The other invariants restate Raft's own rules, so a rule
 * can break them and still be safe: committing an old entry that every server stores is an example.
 */
const GUARANTEES: readonly InvariantName[] = [
  'electionSafety',
  'leaderAppendOnly',
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
  'committedStays',
  'acknowledgedStays',
  'linearizability',
];

export function isGuaranteeViolation({ invariant }: Violation): boolean {
  return GUARANTEES.includes(invariant);
}

/** The goal of a search for a violated guarantee. */
export function breaksGuarantee(_: unknown, violations: readonly Violation[]): boolean {
  return violations.some(isGuaranteeViolation);
}
