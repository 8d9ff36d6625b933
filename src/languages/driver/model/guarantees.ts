import { GUARANTEES, type Violation } from '#engine/safety/invariants.ts';

export function isGuaranteeViolation({ invariant }: Violation): boolean {
  return GUARANTEES.includes(invariant);
}

/** The goal of a search for a violated guarantee. */
export function breaksGuarantee(_: unknown, violations: readonly Violation[]): boolean {
  return violations.some(isGuaranteeViolation);
}
