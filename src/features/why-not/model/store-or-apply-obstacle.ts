import { type EntryId, findConflictingCommittedEntry, findEntryCopies } from '#analysis/logs/entry-copies.ts';
import { isCommitSafe } from '#analysis/logs/entry-verdict.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ObservedMoment } from '#languages/driver/model/observed-moment.ts';
import { serverRunningCondition } from '#languages/driver/model/preconditions/condition.ts';
import { replicationTargetCondition } from '#languages/driver/model/preconditions/replication.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import { findObstacle, type Obstacle } from './obstacle.ts';

/**
 * Returns an obstacle that keeps a server from storing or applying an entry regardless of any election, or null. The
 * most permanent obstacles are checked first.
 */
export function findStoreOrApplyObstacle(
  moment: ObservedMoment,
  view: ClusterView,
  question: EntryId & { readonly server: ServerId },
): Obstacle | null {
  const { server } = question;
  const { holders } = findEntryCopies(moment, question);

  // Under a wrong rule, a committed entry can still be replaced.
  const isCommitFinal = isCommitSafe(moment.spec) && moment.violations.length === 0;
  const rival = isCommitFinal ? findConflictingCommittedEntry(moment, question) : null;
  if (rival !== null) return { kind: 'committedRival', rival, isLasting: true };

  const exclusion = findExclusion(view, server, holders);
  if (exclusion !== null) return exclusion;

  if (!view.isRunning(server)) return findObstacle(view, [serverRunningCondition(view, server)]);

  const areStopped = holders.length > 0 && holders.every((id) => !view.isRunning(id));
  return areStopped ? { kind: 'stoppedHolders', holders, isLasting: true } : null;
}

/** Checks the leader's configuration or, without a leader, those of all the servers that could supply the entry. */
function findExclusion(view: ClusterView, server: ServerId, holders: readonly ServerId[]): Obstacle | null {
  const leader = findCurrentLeader(view.world)?.raft;
  if (leader?.id === server) return null;
  if (leader !== undefined) return findObstacle(view, [replicationTargetCondition(leader, server)]);

  const configurations = holders.flatMap((id) => view.server(id) ?? []).map((holder) => view.configurationOf(holder));
  const isMember = configurations.some((configuration) => membersOf(configuration).includes(server));
  return isMember || holders.length === 0 ? null : { kind: 'nonMember', server, isLasting: true };
}
