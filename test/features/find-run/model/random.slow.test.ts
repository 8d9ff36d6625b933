import { expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { LeaderSuccessionGenerator } from '#features/find-run/model/leader-succession.ts';
import { type FoundRun, type SearchGoalPredicate, SearchStartCheckpoint } from '#features/find-run/model/moves.ts';
import { createBrokenRuleSearch, createRandomSearch } from '#features/find-run/model/random.ts';
import { listStartPointsForBrokenRule } from '#features/find-run/model/starts.ts';
import { breaksGuarantee } from '#languages/driver/model/guarantees.ts';
import { createGoalChecker } from '#scenario/conditions/goal.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { createTestSpec } from '../../../engine/safety/spec.ts';
import { withCode } from '../../../languages/code/programs.ts';
import { sampleSize } from '../../../level.ts';

function find(name: BrokenRuleName, seed: number): FoundRun {
  const search = createBrokenRuleSearch(name, createTestSpec({ servers: 3 }), seed);
  // The first minimized run is sufficient.
  while (search.shortest === null) search.advance(1000);
  return search.shortest.foundRun;
}

/** Returns the violations that an ordinary run of this spec produces up to the given step. */
function getViolationsUntil(spec: ClusterSpec, step: number): readonly Violation[] {
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const found: Violation[] = [];
  while (run.step < step && run.advance()) found.push(...monitor.observe(run));
  return found;
}

test.each([
  ['forgetVoteOnRestart', 1],
  ['commitOldTerm', 1],
  ['stackChanges', 1],
  ['answerBeforeRound', 1],
] as const)('%s: the result is an ordinary run, and its last event violates a safety rule', (name, seed) => {
  const { spec, step, broken, moves } = find(name, seed);
  expect(broken.length).toBeGreaterThan(0);
  expect(getViolationsUntil(spec, step)).toEqual(broken);
  expect(broken.map((violation) => violation.step)).toEqual(broken.map(() => step));
  expect(moves.length).toBeLessThanOrEqual(25);
  expect(getViolationsUntil({ ...spec, broken: [] }, step)).toEqual([]);
});

test('an irrelevant fault at the start of each run is removed from the result', () => {
  const { moves } = find('forgetVoteOnRestart', 1);
  expect(moves.filter((move) => move.do === 'act').map(({ action }) => action.do)).not.toContain('setDisk');
});

/** Returns how many of nine seeds find a run that violates a guarantee within this many events. */
function countSuccessfulSeeds(name: BrokenRuleName, maxEvents: number): number {
  const seeds = Array.from({ length: 9 }, (_, index) => index + 1);
  return seeds.filter((seed) => {
    const search = createBrokenRuleSearch(name, scenarioToSpec(emptyClusterScenario(3)), seed, breaksGuarantee);
    while (search.progress.foundRun === null && search.progress.events < maxEvents) search.advance(100);
    return search.progress.foundRun !== null;
  }).length;
}

test.each([
  ['forgetVoteOnRestart', 10_000],
  ['commitOldTerm', 20_000],
  ['keepLeaseOnTransfer', 10_000],
  ['readBeforeApplied', 15_000],
] as const)('%s: most seeds violate a guarantee within %i events', (name, maxEvents) => {
  expect(countSuccessfulSeeds(name, maxEvents)).toBeGreaterThanOrEqual(6);
});

test.each([
  [3, 6],
  [5, 10],
])('two of %i servers lead after %i events, and not after more', (servers, needed) => {
  const { isReached } = createGoalChecker({ kind: 'always', source: 'always count(role == "leader") <= 1' });
  const search = createRandomSearch({ spec: scenarioToSpec({ raftlight: 1, servers }), step: 0 }, isReached, 1);
  while (!search.progress.isComplete) search.advance(10_000);
  // Each of the two elections needs a timeout, plus a request and a response for every vote except the candidate's own.
  expect(search.progress.foundRun?.moves).toHaveLength(needed);
});

test('the same seed finds the same run', () => {
  expect(find('countStaleVotes', 7)).toEqual(find('countStaleVotes', 7));
});

const THREE_SERVERS = emptyClusterScenario(3);

test.each([
  ['Raft', true, scenarioToSpec(THREE_SERVERS)],
  ['a custom rule', false, scenarioToSpec({ ...THREE_SERVERS, rules: { win: 'votes * 2 > servers' } })],
  ['edited code', false, withCode(scenarioToSpec(THREE_SERVERS))],
])('strikes crash a server in a succession of leaders under %s: %s', (_, crashes, spec) => {
  const hasCrashed: SearchGoalPredicate = ({ hosts }) => hosts.some(({ up }) => !up);
  const origin = new SearchStartCheckpoint({ spec, step: 0 });
  const generator = new LeaderSuccessionGenerator(origin, hasCrashed, new RandomStream(1));
  const runs = Array.from({ length: 10 }, () => generator.play());
  expect(runs.some((run) => run !== null)).toBe(crashes);
});

// `npm run more -- broken-rules kept` runs the same check over ten million events.
test('with no rule broken, no random run violates a safety rule', () => {
  for (const { spec } of listStartPointsForBrokenRule('voteTwice', createTestSpec({ servers: 3 }))) {
    const search = createRandomSearch({ spec: { ...spec, broken: [] }, step: 0 }, (_, { length }) => length > 0, 1);
    search.advance(sampleSize(1000, 10_000));
    expect(search.progress.foundRun).toBeNull();
  }
});
