import type { ClusterAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { resolveProtocolSetting } from '#engine/protocols/index.ts';
import { paxosProtocol } from '#engine/protocols/paxos.ts';
import { listPaxosChosenValues } from '#engine/protocols/process-state.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { createTestSpec } from '../safety/spec.ts';

export type ProtocolParameters = { readonly [name: string]: number };

/** Returns a spec of servers that run Paxos, with these link settings. */
export function paxosSpec(
  servers: number,
  numbers: ProtocolParameters = {},
  link: Partial<NetworkLink> = {},
): ClusterSpec {
  const spec = createTestSpec({ servers, clients: 0 });
  const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);
  const smallProtocol = paxosProtocol(resolveProtocolSetting({ numbers }, names, () => 1));
  return { ...spec, smallProtocol, links: spec.links.map((original) => ({ ...original, ...link })) };
}

export function processOrder(server: number, what: string): ClusterAction {
  return { do: 'tell', address: server, order: { type: 'Act', what, to: null } };
}

/**
 * Tracks every value that a majority has accepted under one proposal number, no matter when each server accepted it.
 */
export class ChosenValueTracker {
  readonly values = new Set<unknown>();
  private readonly acceptors = new Map<unknown, Set<number>>();
  private readonly majority: number;

  constructor(servers: number) {
    this.majority = Math.floor(servers / 2) + 1;
  }

  observe({ record: { before, after } }: ClusterRun): void {
    if (after?.state.kind !== 'process' || before?.state === after.state) return;
    const { accepted } = after.state.values;
    if (!Array.isArray(accepted)) return;
    const [number, value] = accepted as readonly unknown[];
    const acceptors = this.acceptors.get(number) ?? new Set();
    this.acceptors.set(number, acceptors.add(after.address));
    if (acceptors.size >= this.majority) this.values.add(value);
  }
}

export function listChosenValues(hosts: ClusterRun['hosts']): readonly string[] {
  return listPaxosChosenValues(hosts.flatMap(({ state }) => (state.kind === 'process' ? [state.values] : [])));
}
