import type { Counterexample } from './invariant.ts';

/**
 * Several invariants have more than one clause. Which one has failed follows from the values of the violation, which are
 * published and so carry no name for it.
 */

/** What each clause says, where that is not the statement of its invariant. */
export const CLAUSE_STATEMENTS = {
  termDecreased: 'currentTerm never decreases.',
  votedTwice: 'A server votes only once per term.',
  voteForgotten: 'A server never forgets its vote within a term.',
  voteNotOnDisk: 'A leader counts only votes that are on disk.',
  voteOfOlderTerm: 'A leader counts only votes from its own term.',
  commitPastLog: 'commitIndex never goes past the end of the log.',
  appliedPastCommit: 'A server applies only what it has committed.',
  snapshotPastApplied: 'A snapshot covers only what its server has applied.',
  entryOfFutureTerm: 'No entry is from a newer term than currentTerm.',
  logHasGap: 'A log has no gaps.',
  logTermsOrder: 'The terms in a log never decrease.',
  nextIndexOutOfRange: 'nextIndex is above matchIndex, and at most one past the end of the log.',
  snapshotTermDiffers: 'A snapshot ends with the same entry as every other log or snapshot at its index.',
  snapshotsDiffer: 'Snapshots that end at the same index have the same contents.',
  otherConfiguration: 'A server uses the latest configuration in its log.',
} as const;

type ClauseName = keyof typeof CLAUSE_STATEMENTS;

/** Returns the clause that has failed, or null if the invariant's statement says just that. */
export function findFailedClause(invariant: string, values: Counterexample['values']): ClauseName | null {
  const number = (name: string): number => Number(values[name]);
  switch (invariant) {
    case 'termsAndVotes':
      if ('currentTermBefore' in values) return 'termDecreased';
      return typeof values['votedFor'] === 'number' ? 'votedTwice' : 'voteForgotten';
    case 'majorityElects':
      if ('voteTerm' in values) return 'voteOfOlderTerm';
      return 'voter' in values ? 'voteNotOnDisk' : null;
    case 'commitIndexOrder':
      if (number('commitIndex') > number('lastLogIndex')) return 'commitPastLog';
      if (number('commitIndex') < number('commitIndexBefore')) return null;
      return number('lastApplied') > number('commitIndex') ? 'appliedPastCommit' : 'snapshotPastApplied';
    case 'logTermsOrder':
      if (values['entryTerm'] === null) return 'logHasGap';
      return number('entryTerm') > number('currentTerm') ? 'entryOfFutureTerm' : 'logTermsOrder';
    case 'matchIndexIsTrue': {
      const isOrdered = number('matchIndex') < number('nextIndex') && number('nextIndex') <= number('lastLogIndex') + 1;
      return isOrdered ? null : 'nextIndexOutOfRange';
    }
    case 'logMatching':
      return 'knownTerm' in values ? 'snapshotTermDiffers' : null;
    case 'stateMachineSafety':
      return 'knownContents' in values ? 'snapshotsDiffer' : null;
    case 'onlyVotersCount':
      return 'believed' in values ? 'otherConfiguration' : null;
    default:
      return null;
  }
}
