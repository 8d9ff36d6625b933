import { expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { sampleSeeds } from '../../level.ts';
import { NaiveMonitor } from './naive-monitor.ts';
import { withBrokenRules } from './spec.ts';

/** Broken rules, each with a swarm seed for which both monitors detect it. */
const NOTICED: readonly (readonly [name: BrokenRuleName, seed: number])[] = [
  ['voteTwice', 19],
  ['skipConsistencyCheck', 5],
  ['alwaysTruncate', 7],
  ['commitToLastLogIndex', 5],
  ['leaderOverwrites', 2],
  ['entryOfOldTerm', 3],
  ['matchWholeLog', 1],
];

/** Disables snapshots, because the naive monitor reads every log from index 1. */
function withoutSnapshots(spec: ClusterSpec): ClusterSpec {
  return { ...spec, raft: { ...spec.raft, snapshotEntries: 0, snapshotFactor: 0 } };
}

/** Returns the first step at which each invariant was violated, according to the real monitor and the naive one. */
function firstSteps(seed: number, name: BrokenRuleName): Record<'monitor' | 'naive', Map<InvariantName, number>> {
  const { spec, faultySteps } = runSwarm(seed, (settings) => withoutSnapshots(withBrokenRules(settings, name)));
  const run = openClusterRun(spec);
  const monitor = createInvariantMonitor(spec, run.world());
  const naive = new NaiveMonitor();
  const first = { monitor: new Map<InvariantName, number>(), naive: new Map<InvariantName, number>() };
  while (run.step < Math.min(faultySteps, 1000) && run.advance()) {
    for (const { invariant } of monitor.observe(run)) {
      if (!first.monitor.has(invariant)) first.monitor.set(invariant, run.step);
    }
    const { before, after } = run.record;
    if (before?.state === after?.state) continue; // Nothing that the naive monitor checks has changed.
    for (const invariant of naive.observe(run)) if (!first.naive.has(invariant)) first.naive.set(invariant, run.step);
  }
  return first;
}

test.each(NOTICED)('the monitor reports what a naive one finds, and no later: %s', (name, noticed) => {
  let broken = 0;
  for (const seed of sampleSeeds([noticed], 10)) {
    const { monitor, naive } = firstSteps(seed, name);
    const earliest = Math.min(...monitor.values());
    for (const [invariant, step] of naive) {
      broken++;
      expect(earliest, `seed ${seed}, ${invariant}`).toBeLessThanOrEqual(step);
      // These invariants do not depend on others, so the monitor must detect them directly.
      if (!['electionSafety', 'stateMachineSafety', 'commitIndexOrder', 'logTermsOrder'].includes(invariant)) continue;
      expect(monitor.get(invariant) ?? Infinity, `seed ${seed}, ${invariant}`).toBeLessThanOrEqual(step);
    }
  }
  expect(broken).toBeGreaterThan(0);
});
