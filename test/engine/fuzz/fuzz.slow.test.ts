import { beforeAll, describe, expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import { type ClusterAction, type ClusterSpec, isClientOrder } from '#engine/cluster/types.ts';
import { FLAG_NAMES, SWITCH_NAMES, SWITCHES, type Switch } from '#raft/switches.ts';
import { parseScenarioText } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import type { FuzzResult } from './checked-run.ts';
import { FAMILIES } from './families.ts';
import { ACTION_MOVES } from './raft/action-moves.ts';
import { fuzzRaftCluster, fuzzWithoutMoves } from './raft/fuzz-cluster.ts';
import { formatRunAsScenario } from './scenario-file.ts';

/** Enough runs to contain every action and switch. Their seeds are the same at every level. */
const PINNED_RUNS = 150;

function listSeeds(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => first + index);
}

function describeFindings({ spec, findings }: FuzzResult): string[] {
  return findings.map(({ check, step, detail }) => `seed ${spec.seed}, step ${step}, ${check}: ${detail}`);
}

function getActionKind(action: ClusterAction): string {
  if (action.do !== 'tell') return action.do;
  return isClientOrder(action.order) ? 'Submit' : action.order.type;
}

function hashAfterReplay(spec: ClusterSpec, steps: number): string {
  const run = openClusterRun(spec);
  while (run.step < steps && run.advance());
  return stateHash(run.world());
}

test.each(Object.entries(FAMILIES))('random %s runs pass every check', (_, play) => {
  const seeds = listSeeds(firstSeed(PINNED_RUNS + 1), sampleSize(5, 20_000, 20));

  expect(seeds.flatMap((seed) => describeFindings(play(seed)))).toEqual([]);
});

test.each([
  ['a leader whose disk stalls while it probes a new learner', 1002006108],
  ['a leader whose log a second leader of its term overwrites', 1002303893],
])('%s raises no false alarm', (_, seed) => {
  expect(describeFindings(fuzzWithoutMoves(seed, ['Retry']))).toEqual([]);
});

test.each([
  ['a pipeline that is switched off between two snapshots', 665],
  ['a wiped server that wins its term again and gets an old acknowledgement', 902004],
])('%s raises no false alarm', (_, seed) => {
  expect(describeFindings(fuzzRaftCluster(seed))).toEqual([]);
});

describe('the pinned Raft runs', () => {
  let results: readonly FuzzResult[] = [];
  let actions: readonly ClusterAction[] = [];

  beforeAll(() => {
    results = listSeeds(1, PINNED_RUNS).map(fuzzRaftCluster);
    actions = results.flatMap(({ spec }) => spec.actions.map(({ action }) => action));
  });

  test('pass every check', () => {
    expect(results.flatMap(describeFindings)).toEqual([]);
  });

  test('are judged to the end by each check in at least a third of the cases', () => {
    const skips = results.flatMap(({ skippedFrom }) => [...skippedFrom.keys()]);
    const counts = [...new Set(skips)].map((name) => skips.filter((other) => other === name).length);

    expect(skips).toEqual(expect.arrayContaining(['invariants', 'followerProgress', 'recovery']));
    expect(Math.max(...counts)).toBeLessThan((PINNED_RUNS * 2) / 3);
  });

  test('take every kind of action', () => {
    expect(new Set(actions.map(getActionKind))).toEqual(new Set(Object.keys(ACTION_MOVES)));
  });

  test.each(SWITCH_NAMES)('vary the switch %s', (name) => {
    const definition: Switch = SWITCHES[name];
    const values = new Set(results.map(({ spec }) => spec.raft[name]));

    expect(values.size).toBeGreaterThanOrEqual(definition.kind === 'choice' ? definition.options.length : 2);
  });

  test('set every flag for single servers, and change it during a run', () => {
    const overridden = results
      .flatMap(({ spec }) => spec.serverFlags ?? [])
      .flatMap((flags) => Object.keys(flags ?? {}));
    const changed = actions.flatMap((action) => (action.do === 'setSwitches' ? Object.keys(action.switches) : []));

    expect(new Set(overridden)).toEqual(new Set(FLAG_NAMES));
    expect(new Set(changed)).toEqual(new Set(FLAG_NAMES));
  });

  test.each(['work', 'clockRates', 'timeoutStepUs'] as const)('include clusters with %s', (setting) => {
    expect(results.some(({ spec }) => spec[setting] !== undefined)).toBe(true);
  });

  test('depend only on their seeds', () => {
    expect(fuzzRaftCluster(1).spec).toEqual(results[0]?.spec);
  });

  test('replay from their scenario files', () => {
    for (const { spec, finalWorld } of results.slice(0, sampleSize(5, PINNED_RUNS, 12))) {
      const parsed = parseScenarioText(formatRunAsScenario(spec, 'A fuzzed run'));
      if (!parsed.ok) expect.fail(`seed ${spec.seed}: ${JSON.stringify(parsed.error)}`);

      const replayedHash = hashAfterReplay(scenarioToSpec(parsed.value.scenario), finalWorld.step);
      expect(replayedHash, `seed ${spec.seed}`).toBe(stateHash(finalWorld));
    }
  });
});
