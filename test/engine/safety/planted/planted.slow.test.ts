import { describe, expect, test } from 'vitest';
import type { InvariantName } from '#engine/safety/invariants.ts';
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

/**
 * Real violations that the monitor does not report, by invariant and position in `PLANTED_FAULTS`. The test fails as soon
 * as one is reported, so that its row gets deleted.
 */
const KNOWN_MISSES: readonly (readonly [InvariantName, position: number, isMissed: (setting: Setting) => boolean])[] = [
  ['matchIndexIsTrue', 1, ({ snapshotEntries }) => snapshotEntries > 0],
];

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

    const isKnownMiss = KNOWN_MISSES.some(
      ([name, position, isMissed]) =>
        name === invariant && PLANTED_FAULTS[name][position] === fault && isMissed(setting),
    );
    if (isKnownMiss) expect(cluster.broken, 'a row of KNOWN_MISSES is obsolete').not.toContain(invariant);
    else expect(cluster.broken).toContain(invariant);
  });
});
