import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { DEMONSTRATIONS, type Demonstration, type Symptom } from '#scenario/library/demonstrations.ts';

/** What an implementation must have before it can make a mistake. */
type Feature =
  'basic' | 'snapshots' | 'sessions' | 'reads' | 'membership' | 'pipelining' | 'preVote' | 'transfer' | 'asyncWrites';

/** A broken rule as the cause of a failure. */
export interface Cause {
  readonly rule: BrokenRuleName;
  readonly feature: Feature;
  readonly symptoms: readonly Symptom[];
  readonly demonstration: Demonstration;
}

/**
 * Each rule's feature, and the symptoms that it can have besides that of its demonstration. Pages keep this order,
 * which puts the mistakes that are easiest to make first within each feature.
 */
const CATALOG: Record<BrokenRuleName, readonly [Feature, ...Symptom[]]> = {
  alwaysTruncate: ['basic', 'different-commands'],
  commitOldTerm: ['basic', 'different-commands'],
  longerLogWins: ['basic', 'different-commands'],
  forgetTailOnRestart: ['basic', 'different-commands'],
  commitToLastLogIndex: ['basic'],
  trustHeartbeats: ['basic', 'different-commands', 'never-catches-up'],
  matchWholeLog: ['basic', 'different-commands'],
  countStaleAcks: ['basic', 'different-commands'],
  resetTimerOnAnyVoteRequest: ['basic', 'no-leader'],
  sameTimeoutAgain: ['basic', 'extra-election'],
  keepVoteInNewTerm: ['basic', 'no-leader'],
  voteTwice: ['basic'],
  countStaleVotes: ['basic'],
  forgetVoteOnRestart: ['basic'],
  forgetVoteOnStepDown: ['basic'],
  replyBeforeDurable: ['basic', 'two-leaders'],
  skipConsistencyCheck: ['basic'],
  candidateWaits: ['basic'],
  refusalKeepsTimer: ['basic'],
  ignoreTermInAnswers: ['basic'],
  answerByIndex: ['basic', 'wrong-answer'],
  answerOnAppend: ['basic', 'wrong-answer'],
  answerOwnLength: ['basic', 'different-commands'],
  countRepeatedVotes: ['basic'],
  commitGoesBack: ['basic', 'lost-write', 'runs-twice'],
  rewindOnSuccess: ['basic'],
  voteInNewerTermOnly: ['basic', 'no-leader'],
  entryOfOldTerm: ['basic'],
  leaderOverwrites: ['basic'],
  dropStaleAppends: ['basic'],
  failWhenDeposed: ['basic', 'runs-twice'],
  newerTermMeansLeader: ['basic'],
  installOldSnapshot: ['snapshots', 'different-commands', 'runs-twice'],
  replayCoveredEntries: ['snapshots', 'different-commands'],
  sendNoSnapshots: ['snapshots'],
  refuseCoveredPrefix: ['snapshots'],
  keepConflictingLog: ['snapshots'],
  emptyLogOnCoveredPrefix: ['snapshots'],
  filterWhenProposed: ['sessions', 'wrong-answer'],
  keepLastResponseOnly: ['sessions', 'wrong-answer'],
  expireByLocalClock: ['sessions'],
  answerBeforeRound: ['reads'],
  skipReadBarrierCommit: ['reads'],
  readBeforeApplied: ['reads'],
  reuseReadContext: ['reads'],
  ignoreClockDrift: ['reads'],
  stackChanges: ['membership', 'two-leaders'],
  directSwitch: ['membership', 'two-leaders'],
  useCommittedConfiguration: ['membership', 'two-leaders'],
  countLearners: ['membership'],
  leaderCountsItself: ['membership'],
  refuseOutsiders: ['membership'],
  forgetFallback: ['membership', 'two-leaders'],
  snapshotOpenConfiguration: ['membership'],
  jointDecidesAlone: ['membership', 'two-leaders'],
  leaveJointEarly: ['membership'],
  forgetOwnOldVote: ['membership'],
  stepDownOnAppend: ['membership', 'no-leader'],
  leaveWithoutAWord: ['membership'],
  matchFromNextIndex: ['pipelining', 'different-commands'],
  neverRollBack: ['pipelining'],
  ignoreWindow: ['pipelining'],
  preVoteIgnoresLeader: ['preVote'],
  preVoteRefusalKeepsTerm: ['preVote'],
  preVoteSpreadsTerm: ['preVote', 'wrong-answer'],
  preVoteGrantsOwnTerm: ['preVote'],
  preCandidateTrustsLeader: ['preVote', 'no-leader'],
  preVoteIgnoresLog: ['preVote'],
  preVoteResetsTimer: ['preVote'],
  preVotesCount: ['preVote'],
  acceptsWhileTransferring: ['transfer'],
  transferForgetsFlag: ['transfer'],
  keepLeaseOnTransfer: ['transfer'],
  staleTimeoutNow: ['transfer', 'wrong-answer'],
  outsiderStands: ['transfer'],
  countUnwritten: ['asyncWrites'],
  countUnwrittenVote: ['asyncWrites'],
  trustSupersededWrite: ['asyncWrites'],
};

const ORDER = Object.keys(CATALOG);

export const CAUSES: readonly Cause[] = DEMONSTRATIONS.map((demonstration) => {
  const { rule, symptom } = demonstration;
  const [feature, ...others] = CATALOG[rule];
  return { rule, feature, symptoms: [symptom, ...others], demonstration };
}).sort((a, b) => ORDER.indexOf(a.rule) - ORDER.indexOf(b.rule));
