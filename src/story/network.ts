import { groupBy } from '#base/arrays.ts';
import type { World } from '#engine/cluster/types.ts';
import { areConnected } from '#engine/simulation/links.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { StoryRow } from './rows.ts';
import { findFact, type StoryStep } from './story-step.ts';

/**
 * Returns the groups of a partition, in which servers reach each other exactly if they are in the same group. An intact
 * network is one group. Null if the cuts form no such groups, as with a one-way cut.
 */
export function findPartition({
  hosts,
  links,
}: Pick<World, 'hosts' | 'links'>): readonly (readonly Address[])[] | null {
  const servers = hosts.map(({ address }) => address).filter((address) => !isClient(address));
  const listReached = (from: Address): Address[] =>
    servers.filter((to) => to === from || links[(from - 1) * hosts.length + to - 1]?.cut !== true);
  const groups = groupBy(servers, (server) => listReached(server).join());
  return groups.every((group) => listReached(group[0]).join() === group.join()) ? groups : null;
}

/** Returns whether a server can get an answer from another one. */
export function canExchange(network: Pick<World, 'hosts' | 'links'>, server: Address, other: Address): boolean {
  const isRunning = network.hosts.some(({ address, up, paused }) => address === other && up && !paused);
  return isRunning && areConnected(network, server, other);
}

/** Returns the steps in which a row's messages are lost, except those that a partition or a crashed server explains. */
export function listUnexplainedLosses({ kind, steps, losses }: StoryRow): StoryStep[] {
  return [...steps, ...losses].filter((step) => {
    if (step.transit?.fate !== 'lost') return false;
    const { from, to, message } = step.transit.envelope;
    const reason = findFact(step, 'MessageLost')?.reason;
    // Clients have no lane, so nothing else would show why their message did not arrive.
    if (isClient(from) || isClient(to) || reason === 'dropped') return true;
    if (message.type === 'Telling' && message.name === 'PAY') return true;
    if (step.transit.isLostToFormerCut === true) return false;
    // The next heartbeat follows anyway, and the small protocols react to a crash by the message that it loses.
    if (message.type === 'AppendEntriesRequest' && message.entries.count === 0 && kind !== 'read') return false;
    return reason === 'cut' ? findPartition(step) === null : reason !== 'down' || kind === 'lesson';
  });
}
