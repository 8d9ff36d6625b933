import { createEngine } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { CommitHistory } from '#timeline/commitments.ts';
import { ScriptDriver } from './driver.ts';
import { KnownEntries } from './entries.ts';

/** A moment of a Raft run. What its spec plans for later does not happen. */
export interface DriverStart {
  readonly spec: ClusterSpec;
  readonly world: World;
  /** The servers' names, besides S1, S2 and so on. */
  readonly names?: readonly string[];
}

/** Returns a driver that has frozen the election timers, so that nothing happens unless an instruction asks for it. */
export function startDriver({ spec, world, names }: DriverStart): ScriptDriver {
  const servers = listRaftStates(world);
  const driver = new ScriptDriver(
    createEngine({ ...spec, actions: [] }),
    world,
    servers.map(({ id }) => names?.[id - 1] ?? formatAddress(id)),
    new KnownEntries(servers.map(({ log }) => log)),
    CommitHistory.of(world),
  );
  for (const server of driver.servers) driver.freeze(server);
  return driver;
}
