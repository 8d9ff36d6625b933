import type { ServerId } from '../configuration.ts';
import type { WriteCompleted } from '../inputs-and-effects.ts';
import type { EntryRange } from '../log.ts';
import type { AppendEntriesRequest, Message, PreVoteRequest, RequestVoteRequest } from '../messages.ts';
import type { Decision } from '../rules.ts';
import type { Candidate, Leader, Server } from '../server.ts';
import { decideBy, note, recordsDecisions, replaceByCopy, send, sendEarly, type Turn } from '../turn.ts';
import { keepsLease } from './lease.ts';
import { mayVoteToTerm, type SupersededEntries } from './state.ts';

/** A server's own disk: how far the log is known to be on it, and what a server must not do after its disk was emptied. */

/**
 * A finished write says that the log is on disk up to its last entry, unless entries that it wrote have been replaced
 * since. That holds even if the same entries have come back.
 */
export function entriesDurable(turn: Turn, write: WriteCompleted): void {
  const { server } = turn;
  const { log, superseded, durableIndex } = server;
  const { term: writeTerm, lastIndex, lastTerm } = write;
  const termThere = log.termAt(lastIndex) ?? null;
  if (superseded === null && termThere === lastTerm && !recordsDecisions(turn)) {
    if (lastIndex > durableIndex) replaceByCopy(turn, server).durableIndex = lastIndex;
    return;
  }

  const { fromIndex: replacedFrom, term: replacedInTerm } = superseded ?? { fromIndex: null, term: null };
  const values = { writeTerm, lastIndex, lastTerm, termThere, replacedFrom, replacedInTerm };
  const decision = decideBy(turn, 'completedWriteRule', values);
  const counts = decision.outcome && lastIndex > durableIndex;
  // Writes complete in order, so no older write is still pending.
  const isOver = superseded !== null && writeTerm >= superseded.term;
  if (counts || isOver) {
    const next = replaceByCopy(turn, server);
    next.durableIndex = counts ? lastIndex : durableIndex;
    next.superseded = isOver ? null : superseded;
  }

  if (!decision.outcome) note(turn, () => ({ type: 'WriteSuperseded', lastIndex, decision }));
  else if (counts || isOver) note(turn, () => ({ type: 'EntriesDurable', lastIndex, decision }));
}

/**
 * Whether vote requests leave while the candidate's new term is still being written. With leases, those of a transfer
 * must not: after a crash the target could follow the old leader again and let it resume its lease, while a request
 * that overrides stickiness is still on its way.
 */
export function requestsVotesDuringWrite({ config }: Turn, { byTransfer }: Candidate): boolean {
  return config.overlapVoteWrite && !(byTransfer && keepsLease(config));
}

/** Whether a heartbeat leaves without the entries that the leader's disk is still writing. */
export function heartbeatPassesDisk({ config }: Turn, { durableIndex, log }: Leader): boolean {
  return config.heartbeatsPassDisk && !config.parallelLeaderWrite && durableIndex < log.lastIndex;
}

/**
 * Returns the entries of such a heartbeat: those of the unanswered request, once they are on disk. The disk of a busy
 * leader may never be idle, and a lost request must still be sent again.
 */
export function entriesToResend({ log, nextIndex, awaiting, durableIndex }: Leader, follower: ServerId): EntryRange {
  const first = nextIndex[follower] ?? 1;
  const last = awaiting[follower] ?? 0;
  const isDurable = first <= last && last <= durableIndex;
  return log.range(first, isDurable ? last - first + 1 : 0);
}

/**
 * Sends a request without waiting for the leader's disk, provided that its vote for itself is durable. A leader that
 * forgot that vote could lead the same term again, with another log.
 */
export function sendWithoutDiskWait(turn: Turn, leader: Leader, follower: ServerId, request: Message): void {
  if (leader.votesGranted.includes(leader.id)) sendEarly(turn, follower, request, 'atOnce');
  else send(turn, follower, request);
}

/**
 * Records that the entries from `fromIndex` on are replaced. Writes that began earlier do not make the new entries
 * durable.
 */
export function supersededFrom(server: Server, fromIndex: number): SupersededEntries {
  const earlier = server.superseded?.fromIndex ?? fromIndex;
  return { fromIndex: Math.min(earlier, fromIndex), term: server.currentTerm };
}

// With `catchUpBeforeVote`, a server that restarts with an empty disk in a running cluster allows for the fact that it
// may have voted before, and that its lost entries may have counted toward a commit (§3.8).

/** Why the server must not vote in this term, not even for itself. Null if it may. */
export function refusalToVote(turn: Turn, requestTerm: number): Decision | null {
  const { mayVote } = turn.server;
  if (mayVote === 'always') return null;
  const decision = decideBy(turn, 'emptiedServerRule', { requestTerm, votesAfter: mayVoteToTerm(mayVote) });
  return decision.outcome ? null : decision;
}

/** Whether a server that is asked for a vote or a pre-vote must not give any. */
export function withholdsVote(turn: Turn, { term, candidateId }: RequestVoteRequest | PreVoteRequest): boolean {
  const decision = refusalToVote(turn, term);
  if (decision === null) return false;
  note(turn, () => ({ type: 'VoteWithheld', candidate: candidateId, decision }));
  return true;
}

/**
 * The follower has accepted a request. It has caught up when it has all that the leader has committed, and that includes an
 * entry of the leader's own term: before, the leader may not know what is committed. The follower votes again in later
 * terms only, because in this one it may have voted already.
 */
export function restoreVoteIfCaughtUp(turn: Turn, { leaderId: leader, leaderCommit }: AppendEntriesRequest): void {
  const { commitIndex, log, currentTerm } = turn.server;
  if (commitIndex < leaderCommit || log.termAt(commitIndex) !== currentTerm) return;
  replaceByCopy(turn, turn.server).mayVote = { afterTerm: currentTerm };
  note(turn, () => ({ type: 'LogRegained', leader, lastIndex: commitIndex }));
}
