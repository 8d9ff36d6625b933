import { type Tally, tallyCopies, tallyVotes } from '#analysis/tallies/tally.ts';
import type { Address } from '#engine/simulation/types.ts';
import { isQuorum, majorityOf, votersOf } from '#raft/configuration.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import { listServerAddresses } from './topology.ts';

/**
 * Returns `first` and as many of the servers after it on the ring as leave a majority of the voters to the others. If it
 * can, it leaves them a majority that is running.
 */
export function chooseMinority(view: ClusterView, first: Address): Address[] {
  const servers = listServerAddresses(view.world);
  const start = servers.indexOf(first);
  const maxSize = servers.length - majorityOf(servers.length);
  const needsRunning = canOthersElect(view, [first]);

  const minority = [first];
  for (const next of [...servers.slice(start + 1), ...servers.slice(0, start)]) {
    const larger = [...minority, next];
    const others = servers.filter((server) => !larger.includes(server));
    const leavesMajority = needsRunning ? canOthersElect(view, larger) : isMajority(view, others);
    if (minority.length < maxSize && leavesMajority) minority.push(next);
  }
  return minority;
}

/** Whether the running servers outside a group are a majority. */
export function canOthersElect(view: ClusterView, group: readonly Address[]): boolean {
  const others = listServerAddresses(view.world).filter((id) => !group.includes(id) && view.host(id)?.up === true);
  return isMajority(view, others);
}

function isMajority(view: ClusterView, servers: readonly Address[]): boolean {
  const informed = view.findBestInformed();
  // The processes of a small protocol have no configuration.
  return informed === null || isQuorum(view.configurationOf(informed), servers);
}

/** What the servers of one side of a partition can count among themselves. */
interface GroupTallies {
  readonly votes: Tally;
  readonly copies: Tally;
  /** The voters that are not counted, because they have crashed. */
  readonly crashed: readonly Address[];
}

/**
 * Counts the votes and copies that a group of servers can gather, by the newest configuration that it knows. Null for a
 * small protocol.
 */
export function tallyGroup(view: ClusterView, group: readonly Address[]): GroupTallies | null {
  const server = view.findBestInformed(group) ?? view.findBestInformed();
  if (server === null) return null;

  const up = group.filter((id) => view.host(id)?.up === true);
  return {
    votes: tallyVotes(view, server, { of: 'votes', term: server.currentTerm + 1, granted: up, refused: [] }),
    copies: tallyCopies(view, server, server.log.lastIndex + 1, up),
    crashed: votersOf(view.configurationOf(server)).filter((id) => group.includes(id) && !up.includes(id)),
  };
}
