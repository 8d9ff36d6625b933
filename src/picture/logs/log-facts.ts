import { listSortedKeyValues, type StateMachine } from '#engine/cluster/machine.ts';
import type { ServerMember, World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { type FlowState, flowOf } from '#raft/extensions/state.ts';
import type { Log } from '#raft/log.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import { followersOf, type Leader } from '#raft/server.ts';
import type { Switches } from '#raft/switches.ts';
import { listRemovedServers } from '#timeline/removed-servers.ts';

/** The data of one server that its row in the log view shows. */
export interface LogRowData {
  readonly address: Address;
  readonly member: ServerMember;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  readonly disk: Log;
  readonly diskTerm: number;
  readonly diskVote: Address | null;
  /** Whether the server was shut down and removed. */
  readonly isRemoved: boolean;
}

/** Formats the contents of a state machine in key order, such as `x=3 y=9`. */
export function formatStateMachine(machine: StateMachine): string {
  return listSortedKeyValues(machine)
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
}

export function listLogRows(world: World): LogRowData[] {
  return world.hosts.flatMap(({ address, state, up, paused, disk }) => {
    if (state.kind !== 'server') return [];
    // A recorded run has no disks.
    const { log, currentTerm, votedFor } = disk ?? state.raft;
    const status = { isUp: up, isPaused: paused, isRemoved: !up && listRemovedServers(world).includes(address) };
    return { address, member: state, ...status, disk: log, diskTerm: currentTerm, diskVote: votedFor };
  });
}

/** The entries that are actually committed: those of `log` up to `index`. */
export interface CommittedPrefix {
  readonly log: Log;
  readonly index: number;
  /** An earlier committed prefix, whose log still has the entries that a snapshot has replaced in `log`. */
  readonly before: CommittedPrefix | null;
}

/** Returns the term of the committed entry at an index. Null if there is none, or if only snapshots ever had it. */
export function findCommittedTerm(fact: CommittedPrefix | null, index: number): number | null {
  if (fact === null || index > fact.index) return null;
  return index >= fact.log.baseIndex ? (fact.log.termAt(index) ?? null) : findCommittedTerm(fact.before, index);
}

/**
 * Returns the leader whose progress is displayed: the selected one, or else the running leader with the highest term.
 */
export function pickDisplayedLeader(rows: readonly LogRowData[], selected: Address | null): Leader | null {
  const leaders = rows.flatMap(({ member: { raft }, isUp }) => (isUp && raft.role === 'leader' ? [raft] : []));
  return leaders.find(({ id }) => id === selected) ?? leaders.sort((a, b) => b.currentTerm - a.currentTerm)[0] ?? null;
}

export function findMostUpToDateRow(rows: readonly LogRowData[]): LogRowData | null {
  let best: LogRowData | null = null;
  for (const row of rows)
    if (best === null || !isAtLeastAsUpToDate(best.member.raft.log, row.member.raft.log)) best = row;
  return best;
}

/**
 * Returns the row of the newest leader. If that leader has crashed or stepped down, the most up-to-date log stands in
 * for it, even if a leader of an older term is still running.
 */
export function findNewestLeaderRow(rows: readonly LogRowData[]): LogRowData | null {
  const leader = pickDisplayedLeader(rows, null);
  const best = findMostUpToDateRow(rows);
  if (leader === null || leader.currentTerm < (best?.member.raft.log.lastTerm ?? 0)) return best;
  return rows.find(({ address }) => address === leader.id) ?? best;
}

/**
 * Returns the first index at which a log's term differs from the reference's, or null if they agree where both have
 * entries.
 */
export function findFirstConflictIndex(log: Log, reference: Log | null): number | null {
  if (reference === null || reference === log) return null;
  let index = Math.min(log.lastIndex, reference.lastIndex);
  const shared = Math.max(log.baseIndex, reference.baseIndex);
  if (index <= shared || log.termAt(index) === reference.termAt(index)) return null;
  // By logMatching, all entries before a match also match, so search backwards for the last match.
  while (index > shared && log.termAt(index) !== reference.termAt(index)) index--;
  return index + 1;
}

/** The flow-control state of a leader's replication to one follower. */
export interface ReplicationFlow {
  readonly state: FlowState;
  /** The number of in-flight requests when pipelining. When probing, 1 if a response is awaited and 0 otherwise. */
  readonly underWay: number;
  readonly window: number;
}

/** Returns null if `pipelining` is off or the leader does not replicate to this server. */
export function getReplicationFlow(
  leader: Leader,
  follower: Address,
  { pipelining, maxInFlight }: Pick<Switches, 'pipelining' | 'maxInFlight'>,
): ReplicationFlow | null {
  if (!pipelining || !followersOf(leader).includes(follower)) return null;
  const state = flowOf(leader, follower);
  const awaited = (leader.awaiting[follower] ?? 0) === 0 ? 0 : 1;
  const underWay = state === 'replicate' ? (leader.inFlight[follower]?.length ?? 0) : awaited;
  return { state, underWay, window: maxInFlight };
}
