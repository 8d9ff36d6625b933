import { getSpecLink } from '#engine/cluster/cluster.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';

/** Compares all connections between a server and the other servers with the scenario's. Null if they differ, or it has none. */
export function findConnectionSpeed(
  spec: ClusterSpec,
  { hosts, links }: Pick<World, 'hosts' | 'links'>,
  server: Address,
): 'slow' | 'usual' | null {
  const classify = (from: Address, to: Address): 'slow' | 'usual' | null => {
    // Servers come first among the hosts, in the order of their numbers.
    const link = links[(from - 1) * hosts.length + to - 1];
    const { lowUs, highUs } = getSpecLink(spec, from, to);
    if (link?.lowUs === lowUs && link.highUs === highUs) return 'usual';
    return link !== undefined && link.lowUs > highUs ? 'slow' : null;
  };

  const others = hosts.map(({ address }) => address).filter((other) => other !== server && !isClient(other));
  const [first = null, ...rest] = others.flatMap((other) => [classify(server, other), classify(other, server)]);
  return rest.every((speed) => speed === first) ? first : null;
}
