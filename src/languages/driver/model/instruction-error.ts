import type { EntryReference } from '#analysis/questions/instructions.ts';

export interface InstructionProblem {
  readonly key:
    | 'tooManyActions'
    | 'tooManyTrials'
    | 'tooManyFreeRuns'
    | 'tooManySearches'
    | 'attemptWorks'
    | 'nobodyLeft'
    | 'whoSends'
    | 'wasRemoved'
    | 'unknownKey'
    | 'noCount'
    | 'noPreVote'
    | 'notInCode'
    | 'unknownNoOp'
    | 'whichLeader'
    | 'itself'
    | 'unknownEntry'
    | 'whichEntry'
    | 'wrongIndex'
    | 'notACommand'
    | 'cannotForcePreVote'
    | 'cannotForceOldTerm'
    | 'cannotForceEntries'
    | 'cannotForceCommit'
    | 'alreadyAnswered'
    | 'noSuchEntry'
    | 'badGroups'
    | 'whichConnections';
  readonly found?: string | number;
  readonly expected?: string | number;
  /** The line or word that was meant. */
  readonly nearest?: string | null;
}

/** Thrown for an instruction that has no clear meaning at this point of the run, as opposed to one that Raft refuses. */
export class InstructionError extends Error {
  readonly problem: InstructionProblem;
  /** The entry that the problem is about. */
  readonly entry: EntryReference | null;

  constructor(problem: InstructionProblem, entry: EntryReference | null = null) {
    super(problem.key);
    this.problem = problem;
    this.entry = entry;
  }
}
