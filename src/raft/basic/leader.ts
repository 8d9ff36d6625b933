import { replacedAt } from '#base/arrays.ts';
import { clamp } from '#base/clamp.ts';
import { type Command, NO_OP, type RequestTag } from '../command.ts';
import { type Configuration, membersOf, type ServerId } from '../configuration.ts';
import {
  beginRound,
  rememberAnswer,
  remembersAnswers,
  roundAnswered,
  stepsDownWithoutQuorum,
} from '../extensions/contact.ts';
import { entriesToResend, heartbeatPassesDisk } from '../extensions/disk.ts';
import { handleDuplicateInLog } from '../extensions/duplicate-commands.ts';
import { keepsLease } from '../extensions/lease.ts';
import { completesProbe, endPipeline, inFlightAfter, rollBack, sendThroughPipeline } from '../extensions/pipelining.ts';
import { endSnapshot } from '../extensions/snapshots.ts';
import { flowOf, NO_PIPELINE, NO_ROUNDS, NO_SNAPSHOT_TRANSFERS } from '../extensions/state.ts';
import { refusesWhileTransferring, retryOrAbortTransfer, sendTimeoutNowWhenReady } from '../extensions/transfer.ts';
import type { Entry } from '../log.ts';
import type { AppendEntriesResponse } from '../messages.ts';
import type { CommitValues } from '../rules/basic.ts';
import { type Decision, rules } from '../rules.ts';
import {
  type Candidate,
  type Follower,
  followersOf,
  isReplicationTarget,
  type Leader,
  MutableLeader,
} from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, isLeaderTurn, note, replaceByCopy, startLeading, type Turn } from '../turn.ts';
import { adoptNewerTerm, commitTo, isStaleResponse } from './all-servers.ts';
import { sendAppendEntries } from './append-entries.ts';

/** The rules for leaders (figure 2 of the Raft paper, "Rules for Servers"), in the order of the paper. */

/**
 * Returns the server as a new leader, which knows nothing about the other logs: nextIndex is just after its own last
 * entry, matchIndex is 0. `heardUs` is the initial last-contact time for every follower, on the leader's clock.
 */
export function asLeader(
  from: Candidate | Follower,
  votesGranted: readonly ServerId[],
  heardUs: number,
): MutableLeader {
  const size = Math.max(from.id, ...membersOf(from.configuration)) + 1;
  const filled = (value: number): number[] => new Array<number>(size).fill(value);
  const leader = new MutableLeader(from, {
    nextIndex: filled(from.log.lastIndex + 1),
    matchIndex: filled(0),
    votesGranted,
    awaiting: filled(0),
    inFlight: NO_PIPELINE,
    heardUs: filled(heardUs),
    change: null,
    rounds: NO_ROUNDS,
    installing: NO_SNAPSHOT_TRANSFERS,
    transfer: null,
    obeysBelow: filled(0),
  });

  leader.leaderId = from.id;
  leader.heardLeaderUs = null;
  leader.partial = null;
  return leader;
}

/** "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server." This ends the other elections. */
export function becomeLeader(turn: Turn, candidate: Candidate, decision: Decision): void {
  const leader = asLeader(candidate, candidate.votesGranted, remembersAnswers(turn) ? turn.localUs : 0);
  const { currentTerm: term } = leader;
  startLeading(turn, leader);
  turn.effects.push({ type: 'StopElectionTimer' }, { type: 'ResetHeartbeatTimer' });
  note(turn, () => ({ type: 'RoleChanged', from: 'candidate', to: 'leader', term, edge: 'wins', decision }));
  if (candidate.byTransfer) note(turn, () => ({ type: 'TransferDone', term }));
  turn.protocol.appendFirstEntry(turn);
  if (keepsLease(turn.config)) beginRound(turn);
  sendHeartbeats(turn);
}

/** With `noOpOnElection` a leader can commit older entries without waiting for a command: it appends an empty entry. */
export function appendNoOp(turn: Turn): void {
  if (!turn.config.noOpOnElection) return;
  const { log, currentTerm: term } = turn.server;
  replaceByCopy(turn, turn.server).log = log.append({ term, command: NO_OP });
  note(turn, () => ({ type: 'EntriesAppended', firstIndex: log.lastIndex + 1, count: 1 }));
}

/** "Repeat during idle periods to prevent election timeouts." What was not answered is sent again. */
export function heartbeatTimerFired(turn: LeaderTurn): void {
  if (turn.config.checkQuorum && stepsDownWithoutQuorum(turn)) return;
  if (keepsLease(turn.config)) beginRound(turn);
  turn.effects.push({ type: 'ResetHeartbeatTimer' });
  sendHeartbeats(turn);
  retryOrAbortTransfer(turn);
}

/**
 * "If command received from client: append entry to local log, respond after entry applied to state machine." Every other
 * server refuses the command and names the leader that it knows.
 */
export function commandReceived(turn: Turn, command: Command, tag: RequestTag | null): void {
  if (!isLeaderTurn(turn)) {
    refuse(turn, tag);
    return;
  }

  const { server } = turn;
  if (refusesWhileTransferring(turn, server, tag)) return;
  if (turn.config.sessions === 'scanLog' && handleDuplicateInLog(turn, server, command)) return;
  const log = server.log.append(turn.protocol.newEntry(server, command));
  const { lastIndex: index, lastTerm: term } = log;
  replaceByCopy(turn, server).log = log;
  note(turn, () => ({ type: 'EntriesAppended', firstIndex: index, count: 1 }));
  if (tag !== null) turn.effects.push({ type: 'Track', index, term, tag });
  replicateToAll(turn);
}

export function newEntry({ currentTerm: term }: Leader, command: Command): Entry {
  return { term, command };
}

function refuse(turn: Turn, tag: RequestTag | null): void {
  const { leaderId: leaderHint } = turn.server;
  note(turn, () => ({
    type: 'CommandRefused',
    tag,
    leaderHint,
    decision: decideBy(turn, 'leaderOnlyRule', { isLeader: false }),
  }));
  if (tag !== null) turn.effects.push({ type: 'Refuse', tag, leaderHint, reason: 'notLeader' });
}

/** Sends AppendEntries to all followers, including those that are up to date. */
export function sendHeartbeats(turn: LeaderTurn): void {
  for (const follower of followersOf(turn.server)) replicateTo(turn, follower, true);
}

/** Sends entries to all followers that are missing some. */
export function replicateToAll(turn: LeaderTurn): void {
  for (const follower of followersOf(turn.server)) replicateTo(turn, follower, false);
}

/**
 * "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex." The next
 * entries follow when these are answered. `always`: the follower gets a request now, whether it misses entries or not.
 */
function replicateTo(turn: LeaderTurn, follower: ServerId, always: boolean): void {
  if (replicatesByExtension(turn, follower, always)) return;
  const leader = turn.server;
  const nextIndex = leader.nextIndex[follower] ?? 1;
  const awaiting = leader.awaiting[follower] ?? 0;
  const missesEntries = leader.log.lastIndex >= nextIndex;
  if (!always && !(missesEntries && awaiting === 0)) return;
  const entries = leader.log.range(nextIndex, turn.config.maxEntriesPerAppend);
  const last = entries.count === 0 ? 0 : nextIndex + entries.count - 1;
  if (last !== awaiting) replaceByCopy(turn, leader).awaiting = replacedAt(leader.awaiting, follower, last);
  sendAppendEntries(turn, follower, entries, always);
}

/**
 * Lets an extension take over replication to a follower, to send something else or at another time. Returns false if
 * none does.
 */
function replicatesByExtension(turn: LeaderTurn, follower: ServerId, always: boolean): boolean {
  const leader = turn.server;
  const nextIndex = leader.nextIndex[follower] ?? 1;
  if (nextIndex <= leader.log.baseIndex) {
    turn.protocol.sendSnapshot(turn, leader, follower, always);
    return true;
  }
  if (leader.installing.length > 0) endSnapshot(turn, leader, follower);
  if (leader.inFlight.length > 0 && flowOf(turn.server, follower) === 'replicate') {
    if (turn.config.pipelining) {
      sendThroughPipeline(turn, follower, always);
      return true;
    }
    endPipeline(turn, follower);
  }
  if (!always || !heartbeatPassesDisk(turn, leader)) return false;
  sendAppendEntries(turn, follower, entriesToResend(turn.server, follower), true);
  return true;
}

/** Handles an AppendEntries response, which tells the leader how far the follower's log matches its own. */
export function appendEntriesResponseReceived(turn: Turn, from: ServerId, response: AppendEntriesResponse): void {
  adoptNewerTerm(turn, response);
  if (isStaleResponse(turn, from, response.term, 'leader')) return;
  if (!isLeaderTurn(turn) || !isReplicationTarget(turn.server, from)) return;
  if (remembersAnswers(turn)) rememberAnswer(turn, turn.server, from);
  roundAnswered(turn, turn.server, from, response);
  if (response.success) accepted(turn, turn.server, from, response);
  else rejected(turn, turn.server, from, response);
}

/** "If successful: update nextIndex and matchIndex for follower." */
function accepted(turn: LeaderTurn, leader: Leader, from: ServerId, response: AppendEntriesResponse): void {
  const { protocol } = turn;
  const acknowledgedIndex = protocol.acknowledgedIndex(response, leader, from);
  const values = { acknowledgedIndex, matchIndex: leader.matchIndex[from] ?? 0 };
  const advances = rules.matchIndexRule(values);
  const answered = isAnswered(leader, from, response.matchIndex);
  const isNew = advances || answered || completesProbe(turn, leader, from, acknowledgedIndex);
  const nextIndex = protocol.nextIndexAfter(leader.nextIndex[from] ?? 1, acknowledgedIndex, isNew);
  if (nextIndex === null) return;
  const next = replaceByCopy(turn, leader);
  next.nextIndex = replacedAt(leader.nextIndex, from, nextIndex);
  next.matchIndex = advances ? replacedAt(leader.matchIndex, from, acknowledgedIndex) : leader.matchIndex;
  next.awaiting = answered ? replacedAt(leader.awaiting, from, 0) : leader.awaiting;
  next.inFlight = inFlightAfter(turn, leader, from, acknowledgedIndex);
  continueAfterAppendSuccess(turn, leader, from, values);
}

/** After a follower's matchIndex has advanced, tries to commit more and sends the next entries. */
export function continueAfterAppendSuccess(
  turn: LeaderTurn,
  leader: Leader,
  follower: ServerId,
  values: Acknowledged,
): void {
  noteMatch(turn, follower, values);
  if (rules.matchIndexRule(values)) advanceCommitIndex(turn);
  replicateTo(turn, follower, false);
  if (leader.transfer?.to === follower) sendTimeoutNowWhenReady(turn);
}

/**
 * Returns the index that the response itself acknowledges. What the leader has sent or appended since does not count.
 */
export function acknowledgedIndex({ matchIndex }: AppendEntriesResponse): number {
  return matchIndex;
}

/** Returns nextIndex after a successful response. A delayed success never lowers it. */
export function nextIndexAfter(nextIndex: number, acknowledged: number, isNew: boolean): number | null {
  return isNew ? Math.max(nextIndex, acknowledged + 1) : null;
}

/**
 * The index up to which a follower stores the leader's log, according to this response and to the leader's previous
 * knowledge.
 */
interface Acknowledged {
  readonly acknowledgedIndex: number;
  readonly matchIndex: number;
}

/** Records a trace event for an acknowledgement, even if it tells the leader nothing new. */
function noteMatch(turn: Turn, follower: ServerId, values: Acknowledged): void {
  note(turn, () => {
    const decision = decideBy(turn, 'matchIndexRule', values);
    const { acknowledgedIndex: acknowledged, matchIndex: from } = values;
    const advances = decision.outcome;
    return {
      type: advances ? 'MatchAdvanced' : 'MatchKept',
      follower,
      from,
      to: advances ? acknowledged : from,
      decision,
    };
  });
}

/** Whether this answers the request with entries that the leader waits for. */
function isAnswered(leader: Leader, from: ServerId, matchIndex: number): boolean {
  const awaiting = leader.awaiting[from] ?? 0;
  return awaiting !== 0 && matchIndex >= awaiting;
}

/** "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry." */
function rejected(turn: LeaderTurn, leader: Leader, from: ServerId, response: AppendEntriesResponse): void {
  const nextIndex = leader.nextIndex[from] ?? 1;
  if (flowOf(leader, from) === 'replicate') {
    if (rollBack(turn, leader, from, response)) replicateTo(turn, from, true);
    return;
  }

  const matchIndex = leader.matchIndex[from] ?? 0;
  const { prevLogIndex } = response;
  const decision = decideBy(turn, 'rejectionRule', { prevLogIndex, nextIndex, matchIndex });
  if (!decision.outcome) {
    note(turn, () => ({ type: 'StaleRejectionIgnored', from, decision }));
    return;
  }

  const lowered = clamp(nextIndexToTry(leader, nextIndex, response), matchIndex + 1, nextIndex - 1);
  const next = replaceByCopy(turn, leader);
  next.nextIndex = replacedAt(leader.nextIndex, from, lowered);
  next.awaiting = replacedAt(leader.awaiting, from, 0);
  note(turn, () => ({ type: 'NextIndexLowered', follower: from, from: nextIndex, to: lowered, decision }));
  replicateTo(turn, from, true);
}

/** With a hint the leader skips the whole conflicting term. Without one it goes back a single entry. */
function nextIndexToTry(leader: Leader, nextIndex: number, { conflict }: AppendEntriesResponse): number {
  if (conflict === null) return nextIndex - 1;
  if (conflict.term === null) return conflict.index;
  let last = nextIndex - 1;
  while (last >= conflict.index && (leader.log.termAt(last) ?? 0) > conflict.term) last--;
  return leader.log.termAt(last) === conflict.term ? last + 1 : conflict.index;
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set
 * commitIndex = N."
 */
export function advanceCommitIndex(turn: LeaderTurn): void {
  const leader = turn.server;
  const { configurationOf, storedBy: stored } = turn.protocol;
  const configuration = configurationOf(leader);
  const index = turn.protocol.commitCandidate(turn, leader, configuration);
  if (index <= leader.commitIndex) return;
  const decision = decideBy(turn, 'commitRule', commitValues(leader, index, stored, configuration));
  const { outcome } = decision;
  const { commitIndex } = leader;
  note(turn, () => ({ type: 'CommitDecided', from: commitIndex, to: outcome ? index : commitIndex, decision }));
  if (outcome) commitTo(turn, index);
}

/** No index beyond the one that a majority stores can be committed, so the leader asks about that one alone. */
export function commitCandidate({ protocol }: Turn, leader: Leader, configuration: Configuration): number {
  return protocol.majorityIndex(configuration, (id) => protocol.storedBy(leader, id), leader.id);
}

/** The leader counts its own entries once they are on its disk. */
export function storedBy(leader: Leader, id: ServerId): number {
  return id === leader.id ? leader.durableIndex : (leader.matchIndex[id] ?? 0);
}

/** What the commit rule compares for the entry at `index`: how many voters store it, as far as the leader knows. */
export function commitValues(
  leader: Leader,
  index: number,
  stored: typeof storedBy,
  { voters, old }: Configuration = leader.configuration,
): CommitValues {
  const holders = (half: readonly ServerId[]): number => half.filter((id) => stored(leader, id) >= index).length;
  return {
    index,
    commitIndex: leader.commitIndex,
    entryTerm: leader.log.termAt(index) ?? 0,
    currentTerm: leader.currentTerm,
    stored: holders(voters),
    voters: voters.length,
    ...(old !== null && { oldStored: holders(old), oldVoters: old.length }),
  };
}
