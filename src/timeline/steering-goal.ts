import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress, parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';

/** The goal of a steering command. A scenario names the command by this goal. */
export interface SteeringGoal {
  readonly kind: 'elect' | 'replicate';
  readonly server: ServerId;
  /** The follower that gets the copy. Absent if all get it that the leader can reach. */
  readonly to?: ServerId;
}

export function formatSteeringGoal({ kind, server, to }: SteeringGoal): string {
  const name = `${kind} ${formatAddress(server)}`;
  return to === undefined ? name : `${name} to ${formatAddress(to)}`;
}

/** The name must have been validated. */
export function parseSteeringGoal(name: string): SteeringGoal {
  const [kind, server = '', , to] = name.split(' ');
  const goal = { kind: kind === 'elect' ? 'elect' : 'replicate', server: parseAddressOrThrow(server) } as const;
  return to === undefined ? goal : { ...goal, to: parseAddressOrThrow(to) };
}

/** Lists the servers at which the goal holds: the elected one, or the followers that have the leader's last entry. */
export function listServersAtGoal({ kind, server, to }: SteeringGoal, world: World): ServerId[] {
  const states = listRaftStates(world);
  const leader = states.find(({ id, role }) => id === server && role === 'leader');
  if (leader === undefined) return [];
  if (kind === 'elect') return [server];

  const { lastIndex, lastTerm } = leader.log;
  const receivers = states.filter(({ id }) => id !== server && id === (to ?? id));
  return receivers.filter(({ log }) => log.termAt(lastIndex) === lastTerm).map(({ id }) => id);
}
