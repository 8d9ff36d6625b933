import { formatAddress, parseAddress } from '#engine/cluster/names.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { QueryScalar } from './values.ts';

/**
 * The servers that a query can refer to: the cluster size if they are called `S1`, `S2` and so on, or else their names
 * in address order. A recorded trace keeps its author's numbers, which may start at `S0`.
 */
export type QueryServers = number | readonly string[];

export function listServerNames(servers: QueryServers): readonly string[] {
  return typeof servers === 'number'
    ? Array.from({ length: servers }, (_, index) => formatAddress(index + 1))
    : servers;
}

/** Resolves a server's name. Its standard name stays valid unless another server has taken it. */
export function findServerAddress(servers: QueryServers, name: string): Address | null {
  const names = listServerNames(servers);
  if (names.includes(name)) return names.indexOf(name) + 1;
  const address = parseAddress(name);
  return address !== null && address <= names.length ? address : null;
}

/** Translates a server's standard name to its name in `servers`. Other values are returned unchanged. */
export function renameServer(servers: QueryServers, value: QueryScalar): QueryScalar {
  if (typeof servers === 'number') return value;
  return servers.find((_, index) => formatAddress(index + 1) === value) ?? value;
}
