import { weakMemoize } from '#base/memoize.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { Server } from '#raft/server.ts';

/**
 * Lists the servers that are down and have been removed, so that nobody waits for their restart. Such a server still
 * lists itself as a member, so the others are asked: the one with the newest log, and all that run.
 */
export const listRemovedServers = weakMemoize((world: World): readonly ServerId[] => {
  const hosts = listServerHosts(world);
  const down = hosts.filter(({ up }) => !up).map(({ state }) => state.raft);
  if (down.length === 0) return [];

  const running = hosts.filter(({ up }) => up).map(({ state }) => state.raft);
  const newest = [...running, ...down].reduce((best, other) =>
    isAtLeastAsUpToDate(best.log, other.log) ? best : other,
  );
  const lists = ({ configuration }: Server, id: ServerId): boolean => membersOf(configuration).includes(id);
  return down
    .filter((server) => lists(server, server.id) && ![newest, ...running].some((other) => lists(other, server.id)))
    .map(({ id }) => id);
});

/**
 * Lists the removed servers that are down, and those that run on without knowing it: the running server that has
 * committed the most has committed a configuration without them.
 */
export const listFormerMembers = weakMemoize((world: World): readonly ServerId[] => {
  const running = listServerHosts(world).flatMap(({ up, state }) => (up ? state.raft : []));
  const [witness] = running.toSorted((a, b) => b.commitIndex - a.commitIndex);
  if (witness === undefined || witness.configurationIndex === 0 || witness.commitIndex < witness.configurationIndex)
    return listRemovedServers(world);

  const isUnaware = ({ id, configuration, configurationIndex }: Server): boolean =>
    configurationIndex < witness.configurationIndex &&
    membersOf(configuration).includes(id) &&
    !membersOf(witness.configuration).includes(id);
  return [...listRemovedServers(world), ...running.filter(isUnaware).map(({ id }) => id)];
});
