import { describe, expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { findRuleByNameOrCode } from '#raft/rules/catalog.ts';
import { sampleSeeds } from '../../level.ts';
import { buildSpec } from '../test-cluster.ts';
import { CHOICES, type ChoiceName } from './choices.ts';
import { LockstepObserver, supportsLockstep } from './observer.ts';
import { runInLockstep } from './random-run.ts';

/** One seed for each cluster size. Together they make every choice occur. */
const PINNED_SEEDS = [7, 1, 2, 31, 4, 5, 6];

/**
 * For each broken rule, a seed whose run exposes it, or `extension` if basic Raft never consults the rule. If the random
 * runs change, look for new seeds: one of the first thirty nearly always works.
 */
const EXPOSING_SEEDS: Record<BrokenRuleName, number | 'extension'> = {
  voteTwice: 2,
  longerLogWins: 11,
  voteInNewerTermOnly: 2,
  keepVoteInNewTerm: 1,
  countStaleVotes: 3,
  countUnwrittenVote: 1,
  countRepeatedVotes: 3,
  forgetVoteOnStepDown: 2,
  newerTermMeansLeader: 1,
  refusalKeepsTimer: 1,
  resetTimerOnAnyVoteRequest: 1,
  sameTimeoutAgain: 1,
  candidateWaits: 1,
  alwaysTruncate: 1,
  trustHeartbeats: 1,
  skipConsistencyCheck: 4,
  answerOwnLength: 1,
  dropStaleAppends: 2,
  ignoreTermInAnswers: 2,
  countStaleAcks: 16,
  leaderOverwrites: 1,
  entryOfOldTerm: 1,
  matchWholeLog: 1,
  rewindOnSuccess: 1,
  commitOldTerm: 2,
  countUnwritten: 7,
  commitGoesBack: 1,
  commitToLastLogIndex: 3,
  forgetVoteOnRestart: 2,
  forgetTailOnRestart: 1,
  replyBeforeDurable: 1,
  trustSupersededWrite: 11,
  answerOnAppend: 1,
  answerByIndex: 1,
  failWhenDeposed: 1,

  refuseOutsiders: 'extension',
  preVoteIgnoresLeader: 'extension',
  preVoteIgnoresLog: 'extension',
  preCandidateTrustsLeader: 'extension',
  preVoteResetsTimer: 'extension',
  preVoteSpreadsTerm: 'extension',
  preVoteRefusalKeepsTerm: 'extension',
  preVoteGrantsOwnTerm: 'extension',
  preVotesCount: 'extension',
  refuseCoveredPrefix: 'extension',
  emptyLogOnCoveredPrefix: 'extension',
  matchFromNextIndex: 'extension',
  neverRollBack: 'extension',
  ignoreWindow: 'extension',
  replayCoveredEntries: 'extension',
  sendNoSnapshots: 'extension',
  installOldSnapshot: 'extension',
  snapshotOpenConfiguration: 'extension',
  keepConflictingLog: 'extension',
  useCommittedConfiguration: 'extension',
  jointDecidesAlone: 'extension',
  forgetOwnOldVote: 'extension',
  countLearners: 'extension',
  leaderCountsItself: 'extension',
  directSwitch: 'extension',
  stackChanges: 'extension',
  leaveJointEarly: 'extension',
  forgetFallback: 'extension',
  stepDownOnAppend: 'extension',
  leaveWithoutAWord: 'extension',
  acceptsWhileTransferring: 'extension',
  transferForgetsFlag: 'extension',
  staleTimeoutNow: 'extension',
  outsiderStands: 'extension',
  skipReadBarrierCommit: 'extension',
  answerBeforeRound: 'extension',
  reuseReadContext: 'extension',
  readBeforeApplied: 'extension',
  ignoreClockDrift: 'extension',
  keepLeaseOnTransfer: 'extension',
  filterWhenProposed: 'extension',
  keepLastResponseOnly: 'extension',
  expireByLocalClock: 'extension',
};

test('the engine takes the same steps as the reference', () => {
  for (const seed of sampleSeeds(PINNED_SEEDS, 900)) {
    const { difference, comparedSteps } = runInLockstep(seed);
    expect(difference, `seed ${seed}`).toBeNull();
    expect(comparedSteps, `seed ${seed}`).toBeGreaterThan(0);
  }
});

describe('the allowed differences', () => {
  test('all occur', () => {
    const seen = new Set(PINNED_SEEDS.flatMap((seed) => [...runInLockstep(seed).choiceCounts.keys()]));
    const names = Object.keys(CHOICES) as ChoiceName[];
    expect(names.filter((name) => !seen.has(name))).toEqual([]);
  });

  test('each name a documented rule', () => {
    expect(Object.values(CHOICES).filter(({ rule }) => findRuleByNameOrCode(rule) === null)).toEqual([]);
  });
});

describe('the comparison', () => {
  const basicRules = Object.entries(EXPOSING_SEEDS).flatMap(([name, seed]) =>
    seed === 'extension' ? [] : [[name as BrokenRuleName, seed] as const],
  );

  test('finds no difference in the exposing runs while the rules are intact', () => {
    const seeds = new Set(basicRules.map(([, seed]) => seed));
    for (const seed of seeds) expect(runInLockstep(seed).difference, `seed ${seed}`).toBeNull();
  });

  test.each(basicRules)('catches %s', (name, seed) => {
    expect(runInLockstep(seed, [name]).difference).not.toBeNull();
  });

  test('refuses a cluster with an extension', () => {
    const spec = buildSpec({ raft: { noOpOnElection: true } });
    expect(supportsLockstep(spec)).toBe(false);
    expect(() => new LockstepObserver(spec)).toThrow('only basic Raft');
  });

  test('refuses to skip a step', () => {
    const spec = buildSpec({ raft: { noOpOnElection: false } });
    const run = openClusterRun(spec);
    const observer = new LockstepObserver(spec);
    run.advance();
    run.advance();
    expect(() => observer.observe(run)).toThrow('expected step 1');
  });
});
