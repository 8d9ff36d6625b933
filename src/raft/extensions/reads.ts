import { List } from '#base/list.ts';
import { adoptNewerTerm, isStaleRequest, isStaleResponse } from '../basic/all-servers.ts';
import { sendHeartbeats } from '../basic/leader.ts';
import type { Command, DirectRead, RequestTag } from '../command.ts';
import type { ServerId } from '../configuration.ts';
import type { ReadIndexRequest, ReadIndexResponse } from '../messages.ts';
import type { Decision } from '../rules.ts';
import type { Leader, Server } from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, isLeaderTurn, note, replaceByCopy, send, type Turn } from '../turn.ts';
import { beginRound, recountOpenRound } from './contact.ts';
import { NO_READS, type ReadAsker, type WaitingRead } from './state.ts';
import { mayBeReplacedByOrder } from './transfer.ts';

/** Reads that leave no entry in the log (§6.4): by a round of heartbeats, by the leader's lease, or local ones. */

/** A client asks for a read that leaves no entry in the log. `advanceReads` answers it, in this step or later. */
export function readReceived(turn: Turn, mode: DirectRead, command: Command, tag: RequestTag, minIndex: number): void {
  const { server } = turn;
  const asker: ReadAsker = { type: 'client', command, minIndex };
  if (mode === 'local') {
    const asked = { leader: server.id, term: server.currentTerm, readIndex: 0, round: 0, confirmed: true };
    keep(turn, { asker, tag, mode, ...asked });
    const decision = decideBy(turn, 'monotonicReadRule', { lastApplied: server.lastApplied, minIndex });
    if (!decision.outcome) note(turn, () => ({ type: 'ReadWaits', tag, decision }));
  } else if (server.role === 'leader') takeRead(turn, server, asker, tag, mode);
  else forward(turn, server, asker, tag, mode);
}

function keep(turn: Turn, read: WaitingRead): void {
  const { server } = turn;
  replaceByCopy(turn, server).reads = server.reads.push(changed(read, {}));
}

/**
 * Copies a read field by field, so that all reads share one object shape. Spreading would create many shapes, which
 * makes scanning thousands of reads ten times slower.
 */
function changed(read: WaitingRead, change: Partial<Pick<WaitingRead, 'readIndex' | 'round' | 'confirmed'>>) {
  const { asker, tag, mode, leader, term } = read;
  const { readIndex = read.readIndex, round = read.round, confirmed = read.confirmed } = change;
  return { asker, tag, mode, leader, term, readIndex, round, confirmed };
}

/** A follower asks its leader for a readIndex. If it knows no leader, it refuses the read. */
function forward(turn: Turn, server: Server, asker: ReadAsker, tag: RequestTag, mode: DirectRead): void {
  const { leaderId: leader, currentTerm: term } = server;
  const open = { readIndex: null, round: 0, confirmed: false } as const;
  const read: WaitingRead = { asker, tag, mode, leader: leader ?? 0, term, ...open };
  if (leader === null) {
    refuseRead(turn, read);
    return;
  }
  note(turn, () => ({ type: 'ReadForwarded', tag, mode, leader }));
  keep(turn, read);
  send(turn, leader, { type: 'ReadIndexRequest', term, read: tag, lease: mode === 'lease' });
}

/** The leader answers by its lease, or the read waits for a round that begins after now. */
function takeRead(turn: Turn, leader: Leader, asker: ReadAsker, tag: RequestTag, mode: DirectRead): void {
  const own = { asker, tag, leader: leader.id, term: leader.currentTerm, round: 0 };
  if (mode === 'lease') {
    const decision = decideLease(turn, leader);
    note(turn, () => ({ type: 'LeaseChecked', tag, decision }));
    if (decision.outcome) {
      keep(turn, { ...own, mode, readIndex: leader.commitIndex, confirmed: true });
      return;
    }
  }
  note(turn, () => ({ type: 'ReadStarted', tag, round: leader.rounds.started + 1 }));
  keep(turn, { ...own, mode: 'readIndex', readIndex: null, confirmed: false });
}

/** Whether the leader may answer a read without asking a majority. */
function decideLease(turn: Turn, leader: Leader): Decision {
  return decideBy(turn, 'leaseRule', {
    termAtCommitIndex: leader.log.termAt(leader.commitIndex) ?? 0,
    currentTerm: leader.currentTerm,
    localUs: turn.localUs,
    leaseUntilUs: leader.rounds.leaseUntilUs,
    mayBeReplaced: mayBeReplacedByOrder(leader),
  });
}

/** A follower asks for a readIndex. The leader answers when it is confirmed. Another server says at once that it cannot. */
export function readIndexRequestReceived(turn: Turn, from: ServerId, request: ReadIndexRequest): void {
  adoptNewerTerm(turn, request);
  const { server } = turn;
  const tag = request.read;
  if (!isStaleRequest(turn, from, request.term) && server.role === 'leader') {
    takeRead(turn, server, { type: 'server', id: from }, tag, request.lease ? 'lease' : 'readIndex');
    return;
  }
  send(turn, from, { type: 'ReadIndexResponse', term: server.currentTerm, read: tag, readIndex: null });
}

/** The follower now knows which entry it has to apply before it answers, or that it asked the wrong server. */
export function readIndexResponseReceived(turn: Turn, from: ServerId, response: ReadIndexResponse): void {
  adoptNewerTerm(turn, response);
  if (isStaleResponse(turn, from, response.term, 'follower')) return;

  const { server } = turn;
  const { client, request } = response.read;
  const isMeant = ({ tag, leader, confirmed }: WaitingRead): boolean =>
    !confirmed && leader === from && tag.client === client && tag.request === request;
  const reads = server.reads.toArray();
  const meant = reads.filter(isMeant);
  if (meant.length === 0) return;

  const { readIndex } = response;
  if (readIndex === null) {
    replaceByCopy(turn, server).reads = List.of(reads.filter((read) => !isMeant(read)));
    for (const read of meant) refuseRead(turn, read);
    return;
  }

  const confirm = (read: WaitingRead) => (isMeant(read) ? changed(read, { readIndex, confirmed: true }) : read);
  replaceByCopy(turn, server).reads = List.of(reads.map(confirm));
  note(turn, () => ({ type: 'ReadIndexKnown', readIndex }));
}

/** Advances every waiting read as far as possible. Called at the end of each step while reads are waiting. */
export function advanceReads(turn: Turn): void {
  const { before, server } = turn;
  const stuck = areEarlierReadsStuck(turn) ? before.reads : NO_READS;
  const others = server.reads.toArray(stuck.length);
  const confirmed = isLeaderTurn(turn) ? confirmReads(turn, turn.server, others) : others;
  const waiting = confirmed.filter((read) => !isSettled(turn, read));
  if (confirmed === others && waiting.length === others.length) return;
  replaceByCopy(turn, turn.server).reads = waiting.reduce((reads, read) => reads.push(read), stuck);
}

/**
 * Thousands of reads can wait at a leader without a majority. The previous step advanced them as far as possible, so
 * they can be skipped unless this step changed something that they wait for.
 */
function areEarlierReadsStuck({ before, server, input, protocol }: Turn): boolean {
  if (before.reads.length === 0 || input.type === 'StateGiven') return false;
  if (before.role !== 'leader' || server.role !== 'leader') return false;
  if (before.configuration !== server.configuration) return false;
  const hasSameProgress = before.rounds === server.rounds && before.lastApplied === server.lastApplied;
  return hasSameProgress && protocol.hasCommittedInTerm(before) === protocol.hasCommittedInTerm(server);
}

type Reads = readonly WaitingRead[];

/** One round confirms all reads that arrived before it began. Returns the same array if no read has changed. */
function confirmReads(turn: LeaderTurn, leader: Leader, asked: Reads): Reads {
  const { protocol } = turn;
  const reads = protocol.hasCommittedInTerm(leader) ? takeReadIndexes(turn, leader, asked) : asked;
  if (reads.some(({ round }) => round > leader.rounds.confirmed)) recountOpenRound(turn);

  const needed = reads.some(({ round }) => round > leader.rounds.started);
  if (needed && beginRound(turn)) sendHeartbeats(turn);

  const confirming = turn.server;
  const isDue = ({ round, confirmed }: WaitingRead): boolean =>
    !confirmed && round > 0 && protocol.isRoundAnswered(confirming, round);
  return reads.some(isDue) ? reads.map((read) => (isDue(read) ? changed(read, { confirmed: true }) : read)) : reads;
}

/**
 * Until a leader has committed an entry of its own term, its commitIndex may miss entries that an earlier leader
 * committed.
 */
export function hasCommittedInTerm({ log, commitIndex, currentTerm }: Leader): boolean {
  return log.termAt(commitIndex) === currentTerm;
}

export function isRoundAnswered({ rounds }: Leader, round: number): boolean {
  return round <= rounds.confirmed;
}

export function isApplied({ lastApplied }: Server, index: number): boolean {
  return lastApplied >= index;
}

/** A new read has to see everything that is committed by now. The round that confirms it begins later. */
function takeReadIndexes(turn: Turn, leader: Leader, reads: Reads): Reads {
  const isNew = ({ readIndex, leader: by }: WaitingRead): boolean => readIndex === null && by === leader.id;
  if (!reads.some(isNew)) return reads;
  const taken = { readIndex: leader.commitIndex, round: leader.rounds.started + 1 };
  note(turn, () => ({ type: 'ReadIndexKnown', readIndex: taken.readIndex }));
  return reads.map((read) => (isNew(read) ? changed(read, taken) : read));
}

/** Answers the read or refuses it. False if it has to wait. */
function isSettled(turn: Turn, read: WaitingRead): boolean {
  const { server } = turn;
  const { asker, readIndex } = read;
  if (!read.confirmed || readIndex === null) {
    const stillAsked = read.term === server.currentTerm && (read.leader !== server.id || server.role === 'leader');
    if (!stillAsked) refuseRead(turn, read);
    return !stillAsked;
  }

  if (asker.type === 'server') {
    const { tag } = read;
    note(turn, () => ({ type: 'ReadIndexGiven', to: asker.id, tag, readIndex, ...decisionOf(turn, read, readIndex) }));
    send(turn, asker.id, { type: 'ReadIndexResponse', term: server.currentTerm, read: tag, readIndex });
    return true;
  }

  const { command, minIndex } = asker;
  if (!turn.protocol.isApplied(server, Math.max(readIndex, minIndex))) return false;
  const { tag, mode } = read;
  const { lastApplied: index } = server;
  note(turn, () => ({ type: 'ReadServed', tag, mode, index, ...decisionOf(turn, read, readIndex) }));
  turn.effects.push({ type: 'ServeRead', tag, command, mode, index });
  return true;
}

/**
 * Returns the decision that allows answering the read now. A local read has none, unless its client has seen newer
 * state.
 */
function decisionOf(turn: Turn, { asker, mode, round }: WaitingRead, readIndex: number): { decision?: Decision } {
  const { server } = turn;
  const { lastApplied } = server;
  const minIndex = asker.type === 'client' ? asker.minIndex : 0;

  if (mode === 'local') {
    return minIndex === 0 ? {} : { decision: decideBy(turn, 'monotonicReadRule', { lastApplied, minIndex }) };
  }
  if (server.role !== 'leader' || mode === 'lease') {
    return { decision: decideBy(turn, 'followerReadRule', { readIndex, minIndex, lastApplied }) };
  }

  const values = {
    termAtCommitIndex: server.log.termAt(server.commitIndex) ?? 0,
    currentTerm: server.currentTerm,
    round,
    confirmedRound: server.rounds.confirmed,
    readIndex,
    lastApplied,
  };
  return { decision: decideBy(turn, 'readIndexRule', values) };
}

/** A read leaves nothing in the log. If it is refused, it has certainly failed, and the client can ask another server. */
function refuseRead(turn: Turn, read: WaitingRead): void {
  const { server } = turn;
  const { asker, tag } = read;
  const leaderHint = server.leaderId === server.id ? null : server.leaderId;
  const reason = read.leader === 0 ? 'noLeader' : 'leadershipLost';
  note(turn, () => ({ type: 'ReadRefused', tag, leaderHint, reason }));
  if (asker.type === 'server') {
    send(turn, asker.id, { type: 'ReadIndexResponse', term: server.currentTerm, read: tag, readIndex: null });
    return;
  }
  turn.effects.push({ type: 'Refuse', tag, leaderHint, reason: 'notLeader' });
}
