import { describe, expect, test } from 'vitest';
import { createServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import { BROKEN_RULE_NAMES, type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { INVARIANTS, type InvariantName, type Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { configurationOfVoters } from '#raft/configuration.ts';
import { Log } from '#raft/log.ts';
import { createDurableState } from '#raft/server.ts';
import { withBrokenRules } from '../safety/spec.ts';

/**
 * For each broken rule, an invariant that it violates and a swarm seed that shows it. If the swarm's random runs
 * change, look for new seeds: one of the first hundred nearly always works.
 */
const SEEDS: readonly (readonly [name: BrokenRuleName, falls: InvariantName, seed: number])[] = [
  ['voteTwice', 'electionSafety', 28],
  ['longerLogWins', 'leaderCompleteness', 107],
  ['countStaleVotes', 'majorityElects', 33],
  ['countUnwrittenVote', 'majorityElects', 3],
  ['countRepeatedVotes', 'majorityElects', 7],
  ['forgetVoteOnStepDown', 'termsAndVotes', 1],
  ['preVotesCount', 'majorityElects', 12],
  ['emptyLogOnCoveredPrefix', 'matchIndexIsTrue', 22],
  ['alwaysTruncate', 'leaderCompleteness', 72],
  ['trustHeartbeats', 'matchIndexIsTrue', 12],
  ['skipConsistencyCheck', 'logMatching', 5],
  ['answerOwnLength', 'matchIndexIsTrue', 56],
  ['leaderOverwrites', 'leaderAppendOnly', 6],
  ['leaderOverwrites', 'logMatching', 16],
  ['entryOfOldTerm', 'logTermsOrder', 3],
  ['rewindOnSuccess', 'matchIndexIsTrue', 6],
  ['matchWholeLog', 'matchIndexIsTrue', 1],
  ['commitOldTerm', 'commitOwnTerm', 12],
  ['countUnwritten', 'committedIsDurable', 1],
  ['commitGoesBack', 'commitIndexOrder', 12],
  ['commitToLastLogIndex', 'stateMachineSafety', 5],
  ['forgetVoteOnRestart', 'termsAndVotes', 3],
  ['forgetTailOnRestart', 'committedIsDurable', 9],
  ['replyBeforeDurable', 'durableBeforeReply', 6],
  ['replayCoveredEntries', 'commitIndexOrder', 11],
  ['snapshotOpenConfiguration', 'onlyVotersCount', 1],
  ['keepConflictingLog', 'matchIndexIsTrue', 22],
  ['useCommittedConfiguration', 'majorityElects', 44],
  ['jointDecidesAlone', 'majorityElects', 20],
  ['countLearners', 'onlyVotersCount', 26],
  ['leaderCountsItself', 'onlyVotersCount', 1],
  ['directSwitch', 'majoritiesOverlap', 1],
  ['stackChanges', 'oneChangeAtATime', 13],
  ['leaveJointEarly', 'oneChangeAtATime', 20],
  ['forgetFallback', 'onlyVotersCount', 67],
  ['answerOnAppend', 'acknowledgedStays', 5],
  ['answerByIndex', 'acknowledgedStays', 10],
  ['filterWhenProposed', 'exactlyOnce', 6],
  ['keepLastResponseOnly', 'exactlyOnce', 16],
  ['expireByLocalClock', 'exactlyOnce', 6],
];

/** The violations in the first steps of a run. */
function collectViolations(spec: ClusterSpec, steps: number): Violation[] {
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const found: Violation[] = [];
  while (run.step < steps && run.advance()) found.push(...monitor.observe(run));
  return found;
}

test.each(SEEDS)('%s: %s is violated', (name, falls, seed) => {
  const { spec, faultySteps, violations } = runSwarm(seed, (plain) => withBrokenRules(plain, name));
  const found = violations.filter(({ step }) => step <= faultySteps);
  const violation = found.find(({ invariant }) => invariant === falls);
  if (violation === undefined) throw new Error(`found only ${found.map(({ invariant }) => invariant).join(', ')}`);
  expect(violation.servers.length).toBeGreaterThan(0);
  expect(Object.keys(violation.values).length).toBeGreaterThan(0);
  // The recorded scenario reproduces the violations, and has none with the rule intact.
  expect(collectViolations(spec, faultySteps)).toEqual(found);
  expect(collectViolations(withBrokenRules(spec), faultySteps)).toEqual([]);
});

test.each([
  ['an entry', 0, 0],
  ['a configuration, so that nothing but the log is wrong', 1, 1],
])('a restart that forgets the last entry: %s', (_, configurationIndex, lastIndex) => {
  const disk = createDurableState(configurationOfVoters([1, 2, 3]));
  const log = Log.of([{ term: 1, command: { kind: 'noop' } }]);
  const restarted = createServerBehaviour({ broken: ['forgetTailOnRestart'] }).restart(1, {
    ...disk,
    log,
    configurationIndex,
  });
  expect(restarted.log.lastIndex).toBe(lastIndex);
});

describe('the broken rule definitions', () => {
  test('list the safety rules that they violate', () => {
    const silent = SEEDS.filter(([name, falls]) => !getBrokenRule(name).falls?.includes(falls));
    expect(silent).toEqual([]);
  });

  test('name only existing safety rules, and cover every one', () => {
    const falling = new Set(BROKEN_RULE_NAMES.flatMap((name) => getBrokenRule(name).falls ?? []));
    expect([...falling].sort()).toEqual(Object.keys(INVARIANTS).sort());
  });
});
