import { BROKEN_RULE_NAMES, type BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';

/** A duration in milliseconds, or a [low, high] range. */
export type MsRange = number | readonly [number, number];

/**
 * The values of omitted scenario properties. They must never change, so that published scenarios keep their meaning.
 */
export const SCENARIO_DEFAULTS = {
  seed: 1,
  clients: 1,
  electionTimeoutMs: [150, 300] as MsRange,
  heartbeatMs: 50,
  clientTimeoutMs: 1000,
  latencyMs: [10, 15] as MsRange,
  writeMs: 0 as MsRange,
} as const;

/**
 * The order of broken rules in a canonical scenario, which must never change. Rules that are not listed come after
 * these.
 */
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
