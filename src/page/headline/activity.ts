import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { World } from '../../engine/cluster/types.ts';
import { isQuorum, votersOf } from '../../raft/configuration.ts';
import type { LeadershipStatus } from '../../run/why-not/stall.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';

/**
 * Says what the newest leader is doing, and names the RPC that it uses. Null unless a majority follows it, because then
 * what keeps it from working matters more.
 */
export function describeLeaderActivity(
  { hosts }: World,
  { leaders: [status] }: LeadershipStatus,
  { activity }: Messages['narration'],
  name: HostNamer,
): string | null {
  const servers = hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  const leader = servers.find(({ id }) => id === status?.server);
  if (leader === undefined || status?.state !== 'followed' || status.answers.length === 0) return null;
  const { id, log, commitIndex, currentTerm, configuration } = leader;
  const last = log.entryAt(log.lastIndex);
  // Entries of older terms wait for a new one, however many servers store them, so they do not count as being copied.
  if (log.lastIndex > commitIndex && last?.term === currentTerm) {
    const count = log.lastIndex - commitIndex;
    return activity.copies(name(id), count === 1 ? formatCommandLabel(last.command) : activity.entries(count));
  }
  const committed = log.entryAt(commitIndex);
  const isNews = servers.some((other) => status.answers.includes(other.id) && other.commitIndex < commitIndex);
  if (isNews && committed?.term === currentTerm) {
    const voters = votersOf(configuration);
    const storing = voters.filter((voter) => {
      const disk = hosts.find(({ address }) => address === voter)?.disk;
      return disk?.log.termAt(commitIndex) === currentTerm;
    });
    if (isQuorum(configuration, storing))
      return activity.commits(name(id), formatCommandLabel(committed.command), storing.length, voters.length);
  }
  return activity.idle(name(id), currentTerm);
}
