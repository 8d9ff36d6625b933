import type { Violation } from '#engine/safety/invariants.ts';
import type { Program } from '#languages/code/model/listing.ts';
import { listMissingNames, type StateName } from '#languages/code/model/state-names.ts';
import { toServerProgram } from '#scenario/code.ts';
import type { CodeFinding } from './finding.ts';

/**
 * The variables whose absence alone can make a check fail. Without `currentTerm`, for example, all leaders seem to be of
 * term 0. Without the other variables, these checks merely see less.
 */
const NAMES_BY_INVARIANT: Partial<Record<Violation['invariant'], readonly StateName[]>> = {
  electionSafety: ['currentTerm'],
  leaderAppendOnly: ['currentTerm'],
  leaderCompleteness: ['currentTerm', 'log'],
  acknowledgedStays: ['currentTerm', 'log'],
};

/** Returns the undeclared variable on which a finding rests, if any. Such a finding says nothing about the program. */
export function findMissingName(finding: CodeFinding | null): StateName | undefined {
  if (finding === null) return undefined;

  const missing = listMissingNames(toServerProgram(finding.scenario).code as Program);
  return listNeededNames(finding).find((name) => missing.includes(name));
}

function listNeededNames(finding: CodeFinding): readonly StateName[] {
  if (finding.kind === 'unsafe') return NAMES_BY_INVARIANT[finding.violation.invariant] ?? [];
  if (finding.kind !== 'stuck' || finding.symptom === 'flood') return [];

  // A test finds the leader by its role and term, and does not expect it to commit the entries of older terms.
  return finding.symptom === 'noLeader' ? ['role'] : ['role', 'currentTerm', 'log'];
}
