import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import { votersOf } from '#raft/configuration.ts';
import { advanceUntilNewLeader, openExperimentRun, sampleTimeBelow } from './elections.ts';
import type { ExperimentWorkload } from './settings.ts';

/** Whether a follower is partitioned from all other servers or only from the leader. */
export type FollowerPartitionScope = 'all' | 'leader';

/** A reconnected follower has had its effect after this many maximum election timeouts. */
const SETTLE_TIMEOUTS = 2;

/**
 * Partitions a follower for a while and then reconnects it. The leader keeps running and, with three or more servers,
 * keeps a majority. Returns 1 if it still loses leadership, 0 if not, and Infinity if there is no leader at all.
 */
export function measureLeaderDisruption(
  spec: ClusterSpec,
  from: FollowerPartitionScope,
  { cutTimeouts }: ExperimentWorkload,
  runIndex: number,
): number {
  const run = openExperimentRun(spec, runIndex);
  if (advanceUntilNewLeader(run, 0, spec) === null) return Infinity;

  const { lowUs, highUs } = spec.electionTimeout;
  const cutAtUs = run.nowUs + highUs + sampleTimeBelow(run, spec.heartbeatUs);
  while (run.advance(cutAtUs));
  const leader = findCurrentLeader(run)?.raft;
  if (leader === undefined) return Infinity;

  const voters = votersOf(leader.configuration).filter((id) => run.host(id).up);
  const followers = voters.filter((id) => id !== leader.id);
  const follower = followers[runIndex % followers.length];
  if (follower === undefined) return 0;
  const connections = (from === 'all' ? voters.filter((id) => id !== follower) : [leader.id])
    .flatMap((id) => [
      { from: follower, to: id },
      { from: id, to: follower },
    ])
    .filter((ends) => run.links[run.linkIndex(ends.from, ends.to)]?.cut === false);

  for (const ends of connections) runActionStep(run, { do: 'cut', ...ends }, cutAtUs);
  const restoredAtUs = cutAtUs + Math.round(cutTimeouts * lowUs);
  while (run.advance(restoredAtUs));
  for (const ends of connections) runActionStep(run, { do: 'heal', ...ends }, restoredAtUs);

  while (run.advance(restoredAtUs + SETTLE_TIMEOUTS * highUs));
  return Number(findCurrentLeader(run)?.raft.currentTerm !== leader.currentTerm);
}
