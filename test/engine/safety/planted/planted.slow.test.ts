import { describe, expect, test } from 'vitest';
import { set } from '../../../raft/support.ts';
import type { ClusterOptions } from '../../../raft/test-cluster.ts';
import { PLANTED_FAULTS } from './faults.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

/** An instant disk lets a single step append, apply and compact an entry, which a slow one spreads over several. */
const SETTINGS = (['instant', 'slow'] as const).flatMap((disks) =>
  [0, 1, 2].map((snapshotEntries) => ({ disks, snapshotEntries })),
);
type Setting = (typeof SETTINGS)[number];

const CASES = Object.entries(PLANTED_FAULTS).flatMap(([invariant, faults]) =>
  faults.map((fault) => [invariant, fault.name, fault] as const),
);

/** Returns a cluster in the state that `PlantedFault.plant` expects. */
function prepareCluster({ disks, snapshotEntries }: Setting, options: ClusterOptions = {}): ScriptedCluster {
  const cluster = new ScriptedCluster({
    ...options,
    write: disks === 'slow' ? [1, 3] : [0, 0],
    raft: { ...options.raft, noOpOnElection: false, snapshotEntries },
  });

  const followers = cluster.spec.configuration.filter((id) => id !== 1);
  return cluster
    .timeOut(1)
    .settle(1, ...followers)
    .commit(1, followers, set('x', 1))
    .commit(1, followers, set('x', 2))
    .heartbeat(1)
    .settle(1, ...followers);
}

describe.each(SETTINGS)('with $disks disks and snapshotEntries $snapshotEntries', (setting) => {
  test.each(CASES)('the monitor checks %s: %s', (invariant, _, fault) => {
    const cluster = prepareCluster(setting, fault.options);
    expect(cluster.broken).toEqual([]);
    expect(cluster.raft(1).log.baseIndex > 0).toBe(setting.snapshotEntries > 0);

    fault.plant(cluster);

    expect(cluster.broken).toContain(invariant);
  });
});
