import { isCommitSafe } from '#analysis/logs/entry-verdict.ts';
import {
  findLatestConfiguration,
  getLeadershipStatus,
  type LeadershipStatus,
  listUnavailable,
  type UnavailableVoters,
} from '#analysis/preconditions/stall.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterSpec, FinishedOperation, World } from '#engine/cluster/types.ts';
import { type ServerId, votersOf } from '#raft/configuration.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { LONG_WAIT_US, listEndingsSince, WATCHED_UNITS } from './service.ts';
import { listWaitingCommands } from './unserved.ts';

/** What is true at the moment of a question, and what clients have got lately. It takes no simulation. */
export interface ClusterFacts extends Pick<LeadershipStatus, 'leaders' | 'candidates'> {
  /** False if a custom or broken rule may commit without a majority, or lose what is committed. */
  readonly isCommitSafe: boolean;
  readonly unavailable: UnavailableVoters;
  /** The running servers that are no voters. Empty while a majority follows a leader. */
  readonly nonVoters: readonly ServerId[];
  /** The running voters whose logs are much shorter than the leader's. */
  readonly behind: readonly { readonly server: ServerId; readonly leader: ServerId; readonly entries: number }[];
  /** Null if no command has failed lately. */
  readonly clients: ClientResults | null;
  /** How many commands wait, and when the oldest was given. Null unless that is long ago. */
  readonly overdue: { readonly count: number; readonly sinceUs: number } | null;
}

/** The commands that have ended since `sinceUs`, and how many of them did not succeed for each reason. */
interface ClientResults {
  readonly sinceUs: number;
  readonly ended: number;
  readonly failures: readonly { readonly reason: FailureReason; readonly count: number }[];
}

type FailureReason = Exclude<FinishedOperation['reason'], 'applied'>;

/** Fewer entries than this may just be on their way. */
export const MIN_ENTRIES_BEHIND = 5;

export function getClusterFacts(spec: ClusterSpec, world: World, isScripted: boolean): ClusterFacts {
  const view = new ClusterView(spec, world);
  const { leaders, candidates } = getLeadershipStatus(spec, world);
  const leader = findCurrentLeader(world)?.raft;
  const behind =
    leader === undefined
      ? []
      : votersOf(leader.configuration).flatMap((server) => {
          const entries = leader.log.lastIndex - (view.server(server)?.log.lastIndex ?? 0);
          return view.isRunning(server) && entries >= MIN_ENTRIES_BEHIND
            ? [{ server, leader: leader.id, entries }]
            : [];
        });

  const clients = getClientResults(world, world.nowUs - WATCHED_UNITS * spec.electionTimeout.highUs, isScripted);
  const unavailable = listUnavailable(view, view.serverIds);
  const nonVoters = leaders.some(({ state }) => state === 'followed') ? [] : listNonVoters(view);

  return {
    leaders,
    candidates,
    isCommitSafe: isCommitSafe(spec),
    unavailable,
    nonVoters,
    behind,
    clients,
    overdue: getOverdueCommands(world),
  };
}

/** Servers can disagree about the configuration, so a server counts only if its own agrees. */
function listNonVoters(view: ClusterView): ServerId[] {
  const latest = findLatestConfiguration(view);
  return view.serverIds.filter((id) => {
    const server = view.server(id);
    if (latest === null || server === null || !view.isRunning(id)) return false;
    return ![latest, view.configurationOf(server)].flatMap(votersOf).includes(id);
  });
}

function getOverdueCommands({ hosts, nowUs }: World): ClusterFacts['overdue'] {
  const waiting = hosts.flatMap(({ state }) => (state.kind === 'client' ? listWaitingCommands(state) : []));
  const sinceUs = waiting.reduce((earliestUs, { startedAtUs }) => Math.min(earliestUs, startedAtUs), Infinity);
  return nowUs - sinceUs > LONG_WAIT_US ? { count: waiting.length, sinceUs } : null;
}

/**
 * Counts from the first recent failure on, so that the good times before an outage do not dilute it. A script has no
 * times with which to say where the count begins, so there all recent commands count.
 */
function getClientResults({ hosts }: World, earliestUs: number, isScripted: boolean): ClientResults | null {
  const endings = listEndingsSince(hosts, earliestUs).map(({ ending }) => ending);
  const counts = new Map<FailureReason, number>();
  let sinceUs = isScripted ? earliestUs : Infinity;
  for (const { reason, finishedAtUs } of endings) {
    if (reason === 'applied') continue;
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
    sinceUs = Math.min(sinceUs, finishedAtUs);
  }
  if (counts.size === 0) return null;
  const failures = [...counts].map(([reason, count]) => ({ reason, count })).sort((a, b) => b.count - a.count);
  return { sinceUs, ended: endings.filter(({ finishedAtUs }) => finishedAtUs >= sinceUs).length, failures };
}
