import { type Tally, tallyCopies, tallyVotes } from '#analysis/tallies/tally.ts';
import type { Address } from '#engine/simulation/types.ts';
import { isQuorum, majorityOf, votersOf } from '#raft/configuration.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import { listServerAddresses } from './topology.ts';

/** Returns `first` and as many of the servers after it on the ring as leave a majority of the voters to the others. */
export function chooseMinority(view: ClusterView, first: Address): Address[] {
  const servers = listServerAddresses(view.world);
  const informed = view.findBestInformed();
  const start = servers.indexOf(first);
  const maxSize = servers.length - majorityOf(servers.length);

  const minority = [first];
  for (const next of [...servers.slice(start + 1), ...servers.slice(0, start)]) {
    const others = servers.filter((server) => server !== next && !minority.includes(server));
    // The processes of a small protocol have no configuration.
    const leavesMajority = informed === null || isQuorum(view.configurationOf(informed), others);
    if (minority.length < maxSize && leavesMajority) minority.push(next);
  }
  return minority;
}

/** What the servers of one side of a partition can count among themselves. */
interface GroupTallies {
  readonly votes: Tally;
  readonly copies: Tally;
  /** The voters that are not counted, because they have crashed. */
  readonly crashed: readonly Address[];
}

/** A group goes by the newest configuration that it knows. Null for a small protocol. */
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
