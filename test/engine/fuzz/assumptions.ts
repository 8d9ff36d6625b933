import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import {
  type ClusterAction,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  isClientOrder,
} from '#engine/cluster/types.ts';
import { getClockRate } from '#engine/simulation/clock.ts';

/** What docs/reference/raft.md asks of a run before it promises anything. */
export type Assumption =
  /** No state is edited, and no decision is forced. */
  | 'serversFollowRaft'
  /** No disk is wiped (P10). */
  | 'disksKeepData'
  /** Single-server changes are ordered only with `commitBeforeChange` (P90). */
  | 'changesAreGuarded'
  /**
   * With leases, stickiness is on, the clocks stay within their allowance and are not set back, and no election timer
   * fires early (P132).
   */
  | 'leasesAreSound'
  /** With `scanLog`, no snapshot removes a command from the log (P126). */
  | 'scannedLogIsComplete';

/** What Raft's own safety argument needs. */
export const RAFT_ASSUMPTIONS: readonly Assumption[] = ['serversFollowRaft', 'disksKeepData', 'changesAreGuarded'];

/** Lists the assumptions that the current settings of the servers break. */
export function listBrokenBySettings(spec: ClusterSpec, run: ClusterRun): Assumption[] {
  const { reads, sessions, snapshotEntries } = spec.raft;
  const broken: Assumption[] = [];
  if (reads === 'lease' && !supportsLeases(spec, run)) broken.push('leasesAreSound');
  if (sessions === 'scanLog' && snapshotEntries > 0) broken.push('scannedLogIsComplete');
  return broken;
}

/** Lists the assumptions that an action, which the run has just taken, breaks. */
export function listBrokenByAction(action: ClusterAction, spec: ClusterSpec, run: ClusterRun): Assumption[] {
  const usesLeases = spec.raft.reads === 'lease';

  switch (action.do) {
    case 'wipe':
      return ['disksKeepData'];
    case 'decide':
      return ['serversFollowRaft'];
    case 'fireTimer':
      return usesLeases && action.timer === ELECTION_TIMER ? ['leasesAreSound'] : [];
    case 'setClock':
      return usesLeases && (action.jumpUs ?? 0) < 0 ? ['leasesAreSound'] : listBrokenBySettings(spec, run);
    case 'setSwitches':
    case 'join':
      return listBrokenBySettings(spec, run);
    case 'tell':
      return listBrokenByOrder(action, spec, run);
    default:
      return [];
  }
}

function listBrokenByOrder(
  { address, order }: Extract<ClusterAction, { do: 'tell' }>,
  spec: ClusterSpec,
  run: ClusterRun,
): Assumption[] {
  if (isClientOrder(order)) return [];

  switch (order.type) {
    case 'Edit':
    case 'Decide':
      return ['serversFollowRaft'];
    case 'TakeSnapshot':
      return spec.raft.sessions === 'scanLog' ? ['scannedLogIsComplete'] : [];
    case 'ChangeConfiguration': {
      const { membership, commitBeforeChange } = getServerRaftConfig(spec, address, false, run.host(address).switches);
      return membership === 'single' && !commitBeforeChange ? ['changesAreGuarded'] : [];
    }
    default:
      return [];
  }
}

function supportsLeases(spec: ClusterSpec, run: ClusterRun): boolean {
  const servers = listServerHosts(run);
  const areSticky = servers.every((host) => getServerRaftConfig(spec, host.address, false, host.switches).stickiness);

  const rates = servers.map(({ clock }) => getClockRate(clock));
  const allowedRate = (Math.min(...rates) * (100 + spec.raft.clockDriftPercent)) / 100;
  return areSticky && Math.max(...rates) <= allowedRate;
}
