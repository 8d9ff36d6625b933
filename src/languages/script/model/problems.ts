import type { InstructionProblem } from '#languages/driver/model/instruction-error.ts';
import type { QueryProblem } from '#scenario/conditions/syntax.ts';
import type { ExampleCast } from './example-cast.ts';

export type ProblemKey =
  | 'tooManyLines'
  | 'tooLong'
  | 'empty'
  | 'lineTooLong'
  | 'unknownWord'
  | 'incomplete'
  | 'ambiguous'
  | 'noTime'
  | 'noNegation'
  | 'whichOrder'
  | 'onlyNow'
  | 'forgetsVote'
  | 'badCommand'
  | 'noMajority'
  | 'noState'
  | 'oneMemberPerLine'
  | 'howToAnswerClient'
  | 'howToAskApplied'
  | 'howToAskIfApplicable'
  | 'howToAskIfAccepted'
  | 'howToNameEntry'
  | 'howToAskCommitIndex'
  | 'howToRetry'
  | 'howToReplace'
  | 'labelledLog'
  | 'noAutomaticRetries'
  | 'noReach'
  | 'whichReply'
  | 'unknownField'
  | 'badAssignment'
  | 'numberTooLarge'
  | 'noForecast'
  | 'howToLoseDisk'
  | 'howToForce'
  | 'howToAddLearner'
  | 'howToTitle'
  | 'howToAsk'
  | 'howToNarrate'
  | 'noGoals'
  | 'membersTwice'
  | 'howToDeliverCopy'
  | 'learnerInSetup'
  | 'howToPause'
  | 'howToHandOver'
  | 'noOnly'
  | 'noCount'
  | 'tooManyEntries'
  | 'unknownQuestion'
  | 'unknownServer'
  | 'undeclaredServer'
  | 'aboutEvents'
  | 'lateSetup'
  | 'twice'
  | 'badName'
  | 'keywordName'
  | 'serverZero'
  | 'serverCount'
  | 'missingServer'
  | 'badLog'
  | 'pairsInLog'
  | 'gapInLog'
  | 'namelessLog'
  | 'extraColumn'
  | 'serversAsColumns'
  | 'ownTerm'
  | 'badFirstIndex'
  | 'unknownEarlierEntries'
  | 'filledEarlierEntries'
  | 'addsEntry'
  | 'joinedDigits'
  | 'notAServer'
  | 'mayBeHeader'
  | 'mayBeSummary'
  | 'misspeltSetting'
  | 'outsideBlock'
  | 'notPlayed'
  | 'badLeader'
  | 'badCommitted'
  | 'unknownSwitch'
  | 'badValue'
  | 'unknownRule'
  | 'unknownCustomRule'
  | 'termsGoBack'
  | 'logsDiffer'
  | 'twoLeaders'
  | 'unreachable'
  | 'unreachableTerm'
  | 'unreachableLeader'
  | 'unreachableCommit'
  | 'committedOnMinority'
  | 'committedBeforeRival'
  | 'codeReplacesRule'
  | 'noSessions';

type ProblemCause =
  | InstructionProblem
  | { readonly key: 'query'; readonly problem: QueryProblem }
  | {
      readonly key: ProblemKey;
      readonly found?: string | number;
      readonly expected?: string | number;
      /** The line or word that was meant. */
      readonly nearest?: string | null;
      /** An example of the kind of line that failed to parse. It shows the syntax, and is not a correction. */
      readonly similar?: string;
      /** The kind of line to explain if there is no similar one. */
      readonly expects?: 'step' | 'question';
    };

/** A mistake in the text, as opposed to a line that Raft refuses. */
export type ScriptProblem = ProblemCause & {
  readonly line: number;
  readonly column: number;
  /** The servers for the examples in its advice. By default those of a script without setup. */
  readonly cast?: ExampleCast;
};

/** Thrown for a mistake in the line that is being read. */
export class ScriptError extends Error {
  private readonly problem: ProblemCause;
  private readonly column: number | null;

  constructor(problem: ProblemCause, column: number | null = null) {
    super(problem.key);
    this.problem = problem;
    this.column = column;
  }

  locate({ line, column }: { readonly line: number; readonly column: number }): ScriptProblem {
    return { ...this.problem, line, column: this.column ?? column };
  }
}
