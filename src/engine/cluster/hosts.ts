import type { Server } from '#raft/server.ts';
import type { Address } from '../simulation/types.ts';
import type { ClusterHost, World } from './types.ts';

type Cluster = Pick<World, 'hosts'>;

/** A host that runs Raft, as opposed to a client or a process of a small protocol. */
export type ServerHost = ClusterHost & { readonly state: { readonly kind: 'server' } };

export function isServerHost(host: ClusterHost | null | undefined): host is ServerHost {
  return host?.state.kind === 'server';
}

/** Returns the host's Raft state, or null if it is not a server. */
export function getRaftState(host: ClusterHost | null | undefined): Server | null {
  return isServerHost(host) ? host.state.raft : null;
}

/** Returns the Raft state of the server at this address, or null if there is none. */
export function findRaftState({ hosts }: Cluster, address: Address | null): Server | null {
  return getRaftState(hosts.find((host) => host.address === address));
}

/** Lists the hosts that run Raft, including crashed ones. */
export function listServerHosts({ hosts }: Cluster): ServerHost[] {
  return hosts.filter(isServerHost);
}

/** Lists the Raft state of every server, including crashed ones. */
export function listRaftStates(cluster: Cluster): Server[] {
  return listServerHosts(cluster).map((host) => host.state.raft);
}

/** Lists the clients that have never been given anything to do. */
export function listIdleClients({ hosts }: World): Address[] {
  return hosts
    .filter(({ state }) => state.kind === 'client' && state.requestCount + state.errandCount === 0)
    .map(({ address }) => address);
}
