import { expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import type { FoundRun } from '#features/find-run/model/moves.ts';
import { createBrokenRuleSearch, createRandomSearch } from '#features/find-run/model/random.ts';
import { listStartPointsForBrokenRule } from '#features/find-run/model/starts.ts';
import { createGoalChecker } from '#scenario/conditions/goal.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { createTestSpec } from '../../../engine/safety/spec.ts';
import { atLevel, sampleSize } from '../../../level.ts';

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

test.runIf(atLevel('release'))('quickly finds a run in which an old leader answers from its lease', () => {
  const search = createBrokenRuleSearch('keepLeaseOnTransfer', scenarioToSpec(emptyClusterScenario(3)), 4);
  while (search.progress.foundRun === null && search.progress.events < 100_000) search.advance(1000);
  expect(search.progress.foundRun).not.toBeNull();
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

// `npm run more -- broken-rules kept` runs the same check over ten million events.
test('with no rule broken, no random run violates a safety rule', () => {
  for (const { spec } of listStartPointsForBrokenRule('voteTwice', createTestSpec({ servers: 3 }))) {
    const search = createRandomSearch({ spec: { ...spec, broken: [] }, step: 0 }, (_, { length }) => length > 0, 1);
    search.advance(sampleSize(1000, 10_000));
    expect(search.progress.foundRun).toBeNull();
  }
});
