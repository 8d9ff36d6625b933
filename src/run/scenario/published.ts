import { BROKEN_RULE_NAMES, type BrokenRuleName } from '../../engine/broken-rules/broken-rules.ts';

/** One number of milliseconds, or two in order. */
export type MsRange = number | readonly [number, number];

/** What an absent member of a scenario means. These never change: a scenario published today means the same for ever. */
export const SCENARIO_DEFAULTS = {
  seed: 1,
  clients: 1,
  electionTimeoutMs: [150, 300] as MsRange,
  heartbeatMs: 50,
  clientTimeoutMs: 1000,
  latencyMs: [10, 15] as MsRange,
  writeMs: 0 as MsRange,
} as const;

/** In this order the canonical text names the rules that a scenario breaks, so it must not change. Newer rules follow. */
export const PUBLISHED_BROKEN_RULE_ORDER = `
  voteTwice forgetVoteOnRestart forgetTailOnRestart keepVoteInNewTerm voteInNewerTermOnly longerLogWins
  countStaleVotes countStaleAcks ignoreTermInAnswers skipConsistencyCheck trustHeartbeats answerOwnLength
  alwaysTruncate commitToLastLogIndex commitGoesBack leaderOverwrites entryOfOldTerm matchWholeLog commitOldTerm
  answerOnAppend replyBeforeDurable countUnwritten countUnwrittenVote trustSupersededWrite preVoteIgnoresLeader
  preVoteIgnoresLog preVoteResetsTimer preVoteSpreadsTerm preVoteRefusalKeepsTerm preVoteGrantsOwnTerm preVotesCount
  matchFromNextIndex rewindOnSuccess neverRollBack ignoreWindow resetTimerOnAnyVoteRequest sameTimeoutAgain
  candidateWaits dropStaleAppends useCommittedConfiguration countLearners leaderCountsItself jointDecidesAlone
  directSwitch stackChanges leaveJointEarly forgetFallback refuseOutsiders stepDownOnAppend leaveWithoutAWord
  skipReadBarrierCommit answerBeforeRound reuseReadContext readBeforeApplied ignoreClockDrift keepLeaseOnTransfer
  replayCoveredEntries installOldSnapshot snapshotOpenConfiguration keepConflictingLog refuseCoveredPrefix
  emptyLogOnCoveredPrefix acceptsWhileTransferring transferForgetsFlag staleTimeoutNow outsiderStands answerByIndex
  failWhenDeposed filterWhenProposed keepLastResponseOnly expireByLocalClock countRepeatedVotes forgetVoteOnStepDown
  newerTermMeansLeader refusalKeepsTimer preCandidateTrustsLeader forgetOwnOldVote sendNoSnapshots
`
  .trim()
  .split(/\s+/);

function publishedIndex(name: BrokenRuleName): number {
  const index = PUBLISHED_BROKEN_RULE_ORDER.indexOf(name);
  return index < 0 ? PUBLISHED_BROKEN_RULE_ORDER.length : index;
}

export const BROKEN_RULES_IN_CANONICAL_ORDER = [...BROKEN_RULE_NAMES].sort(
  (a, b) => publishedIndex(a) - publishedIndex(b),
);
