import type { ServerId } from '../configuration.ts';
import { remembersLeader } from '../extensions/contact.ts';
import { restoreVoteIfCaughtUp, sendWithoutDiskWait, supersededFrom } from '../extensions/disk.ts';
import { replaceLog } from '../extensions/latest-configuration.ts';
import { type EntryRange, entriesOf, type Log } from '../log.ts';
import type { AppendEntriesRequest, ConflictHint, InstallSnapshotRequest } from '../messages.ts';
import type { FollowerCommitValues } from '../rules/basic.ts';
import { type Decision, rules } from '../rules.ts';
import type { LeaderTurn } from '../turn.ts';
import { type Conflict, decideBy, note, recordsDecisions, replaceByCopy, send, type Turn } from '../turn.ts';
import { adoptNewerTerm, becomeFollower, commitTo, isStaleRequest } from './all-servers.ts';

/** The AppendEntries RPC (figure 2 of the Raft paper): "invoked by leader to replicate log entries; also used as heartbeat". */

/**
 * Sends these entries to a follower. With `parallelLeaderWrite` they leave while the leader is still writing, and with
 * `heartbeatsPassDisk` a heartbeat does, which must then carry only entries that are on disk.
 */
export function sendAppendEntries(
  turn: LeaderTurn,
  follower: ServerId,
  entries: EntryRange,
  isHeartbeat = entries.count === 0,
): void {
  const leader = turn.server;
  const { first: firstIndex, count } = entries;
  const prevLogIndex = firstIndex - 1;
  if (count > 0 && turn.config.explain) note(turn, () => ({ type: 'BatchSent', follower, firstIndex, count }));

  const request = {
    type: 'AppendEntriesRequest',
    term: leader.currentTerm,
    leaderId: leader.id,
    prevLogIndex,
    prevLogTerm: leader.log.termAt(prevLogIndex) ?? 0,
    entries,
    leaderCommit: leader.commitIndex,
    round: leader.rounds.started === 0 ? undefined : leader.rounds.started,
  } as const;

  const { parallelLeaderWrite, heartbeatsPassDisk } = turn.config;
  if (parallelLeaderWrite || (heartbeatsPassDisk && isHeartbeat)) sendWithoutDiskWait(turn, leader, follower, request);
  else send(turn, follower, request);
}

/**
 * A server receives entries or a heartbeat.
 *
 * 1. "Reply false if term < currentTerm."
 * 2. "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm."
 * 3. "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all
 *    that follow it."
 * 4. "Append any new entries not already in the log."
 * 5. "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)."
 */
export function appendEntriesReceived(turn: Turn, from: ServerId, request: AppendEntriesRequest): void {
  adoptNewerTerm(turn, request);
  if (isStaleRequest(turn, from, request.term)) {
    // The reply carries the current term, in which the request's round would pass for a different round.
    answer(turn, from, { ...request, round: undefined }, false, null);
    return;
  }
  followLeader(turn, request);
  const accepted = logMatches(turn, request);
  if (accepted) storeEntries(turn, request);
  turn.protocol.followLeaderCommit(turn, request, accepted);
  if (accepted && turn.server.mayVote === 'onceCaughtUp') restoreVoteIfCaughtUp(turn, request);
  const explains = !accepted && turn.config.conflictHint;
  answer(turn, from, request, accepted, explains ? buildConflictHint(turn.server.log, request) : null);
}

/**
 * "If AppendEntries RPC received from new leader: convert to follower." Only the leader of the current term sends entries
 * and snapshots. Hearing from it resets the election timer.
 */
export function followLeader(turn: Turn, request: AppendEntriesRequest | InstallSnapshotRequest): void {
  const { server } = turn;
  // Two leaders in one term: Election Safety is violated already.
  if (server.role === 'leader') return;

  if (server.role !== 'follower') {
    const values = { leaderTerm: request.term, currentTerm: server.currentTerm, isCandidate: true };
    const decision = decideBy(turn, 'currentLeaderRule', values);
    if (decision.outcome) becomeFollower(turn, 'discoversLeader', decision);
  }

  const { leaderId } = request;
  const heardLeaderUs = remembersLeader(turn) ? turn.localUs : null;
  if (turn.server.leaderId !== leaderId)
    note(turn, () => ({ type: 'LeaderHeard', leader: leaderId, term: request.term }));
  if (turn.server.leaderId !== leaderId || turn.server.heardLeaderUs !== heardLeaderUs) {
    const next = replaceByCopy(turn, turn.server);
    next.leaderId = leaderId;
    next.heardLeaderUs = heardLeaderUs;
  }

  turn.effects.push({ type: 'ResetElectionTimer' });
}

/** Whether the log holds the entry that comes right before the new ones. */
function logMatches(turn: Turn, { prevLogIndex, prevLogTerm, leaderId }: AppendEntriesRequest): boolean {
  const { log } = turn.server;
  const termThere = log.termAt(prevLogIndex) ?? null;
  if (termThere === prevLogTerm && !recordsDecisions(turn)) return true;
  // A snapshot covers committed entries only, and those are the same in every log.
  const isCovered = prevLogIndex > 0 && prevLogIndex < log.baseIndex;
  const termAtPrevLogIndex = isCovered ? prevLogTerm : prevLogIndex === 0 ? null : termThere;
  const decision = decideBy(turn, 'logMatchingCheck', { prevLogIndex, prevLogTerm, termAtPrevLogIndex });
  note(turn, () => ({ type: 'ConsistencyChecked', leader: leaderId, matched: decision.outcome, decision }));
  return decision.outcome;
}

/** Keeps the entries that the log already has. The first conflicting one is removed, with all that follow it. */
function storeEntries(turn: Turn, request: AppendEntriesRequest): void {
  const { entries, prevLogIndex } = request;
  const conflict = turn.protocol.firstConflict(turn.server.log, request, turn);
  if (conflict !== null) removeConflict(turn, conflict);
  const { log } = turn.server;
  const known = Math.max(0, log.lastIndex - prevLogIndex);
  if (known >= entries.count) return;
  note(turn, () => ({ type: 'EntriesAppended', firstIndex: log.lastIndex + 1, count: entries.count - known }));
  replaceLog(turn, appendAll(log, entries, known), log.lastIndex + 1);
}

/**
 * Returns the first entry with the same index but a different term, or null. Entries covered by a snapshot cannot
 * conflict.
 */
export function firstConflict(
  log: Log,
  { entries, prevLogIndex }: AppendEntriesRequest,
  turn: Turn | null,
): Conflict | null {
  for (let offset = 0; offset < entries.count; offset++) {
    const index = prevLogIndex + 1 + offset;
    if (index > log.lastIndex) return null;
    const newTerm = entries.log.termAt(entries.first + offset) ?? 0;
    if (index <= log.baseIndex) continue;
    const values = { existingTerm: log.termAt(index) ?? 0, newTerm };
    const isAsked = turn?.protocol.asksEveryRule === true;
    if (isAsked ? decideBy(turn, 'conflictRule', values, index).outcome : rules.conflictRule(values))
      return { index, newTerm };
  }
  return null;
}

function removeConflict(turn: Turn, { index, newTerm }: Conflict): void {
  const { log } = turn.server;
  note(turn, () => ({
    type: 'LogTruncated',
    fromIndex: index,
    removed: entriesOf(log.range(index, log.lastIndex)),
    decision: decideBy(turn, 'conflictRule', { existingTerm: log.termAt(index) ?? 0, newTerm }, index),
  }));
  const superseded = supersededFrom(turn.server, index);
  const durableIndex = Math.min(turn.server.durableIndex, index - 1);
  replaceLog(turn, log.truncateFrom(index), index);
  const next = replaceByCopy(turn, turn.server);
  next.durableIndex = durableIndex;
  next.superseded = superseded;
}

function appendAll(log: Log, entries: EntryRange, offset: number): Log {
  let longer = log;
  for (let place = offset; place < entries.count; place++) {
    const entry = entries.log.entryAt(entries.first + place);
    if (entry !== undefined) longer = longer.append(entry);
  }
  return longer;
}

/**
 * Adopts the leader's commitIndex, but only as far as the request proves that the follower's log matches the leader's.
 */
export function followLeaderCommit(turn: Turn, request: AppendEntriesRequest, accepted: boolean): void {
  if (!accepted) return;
  const { leaderCommit, prevLogIndex, entries } = request;
  const lastNewIndex = prevLogIndex + entries.count;
  const { commitIndex } = turn.server;
  if (Math.min(leaderCommit, lastNewIndex) <= commitIndex && !turn.protocol.asksEveryRule) return;
  const values = { leaderCommit, lastNewIndex, commitIndex };
  const decision = decideBy(turn, 'followerCommitRule', values);
  const index = decision.outcome ? turn.protocol.followerCommitIndex(values, turn) : commitIndex;
  if (index > commitIndex) commitAsFollower(turn, index, () => decision);
}

export function followerCommitIndex({ leaderCommit, lastNewIndex }: FollowerCommitValues): number {
  return Math.min(leaderCommit, lastNewIndex);
}

export function commitAsFollower(turn: Turn, index: number, decide: () => Decision<'followerCommitRule'>): void {
  const { commitIndex } = turn.server;
  note(turn, () => ({ type: 'CommitDecided', from: commitIndex, to: index, decision: decide() }));
  commitTo(turn, index);
}

/** With `conflictHint`: returns the conflicting term and its first index, or where the log ends. */
function buildConflictHint(log: Log, request: AppendEntriesRequest): ConflictHint {
  const term = log.termAt(request.prevLogIndex);
  if (term === undefined) return { term: null, index: log.lastIndex + 1 };
  return { term, index: log.firstIndexOfTermAt(request.prevLogIndex) };
}

function answer(
  turn: Turn,
  to: ServerId,
  request: AppendEntriesRequest,
  success: boolean,
  conflict: ConflictHint | null,
): void {
  const { prevLogIndex, entries, round } = request;
  send(turn, to, {
    type: 'AppendEntriesResponse',
    term: turn.server.currentTerm,
    success,
    matchIndex: success ? prevLogIndex + entries.count : 0,
    prevLogIndex,
    conflict,
    round,
    logLost: !success && turn.server.mayVote === 'onceCaughtUp' ? true : undefined,
  });
}
