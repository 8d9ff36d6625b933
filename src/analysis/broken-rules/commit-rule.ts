import { getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';

/** Under a custom, broken or forced rule, a leader may commit without an entry of its own term. */
export function hasRaftCommitRule(
  { rules, broken }: ClusterSpec,
  { hosts }: Pick<World, 'hosts'>,
  leader: Server,
): boolean {
  const isForced = hosts.some(
    ({ state }) => state.kind === 'server' && state.raft === leader && (state.forced?.length ?? 0) > 0,
  );
  return (
    rules?.commit === undefined &&
    !isForced &&
    !broken.some((name) => getBrokenRule(name).falls?.includes('commitOwnTerm'))
  );
}
