import { replacedAt } from '#base/arrays.ts';
import type { Order, RequestTag } from '../command.ts';
import type { ServerId } from '../configuration.ts';
import type { Note } from '../notes.ts';
import type { Decision } from '../rules.ts';
import type { Leader } from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, isLeaderTurn, note, replaceByCopy, send, type Turn } from '../turn.ts';
import type { Transfer } from './state.ts';

/** Leadership transfer on the leader's side (§3.10). The target's side is in timeout-now.ts. */

type TransferOrder = Extract<Order, { readonly type: 'TransferLeadership' }>;
type AbortReason = Extract<Note, { readonly type: 'TransferAborted' }>['reason'];

/**
 * The leader stops taking commands and brings the target up to date. An order with another target replaces the one before.
 * An order that names the leader itself ends the transfer.
 */
export function transferOrdered(turn: Turn, order: TransferOrder): void {
  const { server, config } = turn;
  const values = {
    enabled: config.leadershipTransfer,
    isLeader: server.role === 'leader',
    targetIsVoter: turn.protocol.configurationOf(server).voters.includes(order.to),
    targetIsSelf: order.to === server.id,
  };
  const decision = decideBy(turn, 'transferTargetRule', values);

  if (!isLeaderTurn(turn)) {
    note(turn, () => ({ type: 'OrderRefused', order, decision }));
    return;
  }

  const before = turn.server.transfer;
  if (before !== null && values.enabled && values.targetIsSelf && !decision.outcome)
    giveUp(turn, before, 'ordered', decision);
  else if (!decision.outcome) note(turn, () => ({ type: 'OrderRefused', order, decision }));
  else if (before?.to === order.to) {
    // The same order again does not give the transfer more time.
    note(turn, () => ({ type: 'OrderRefused', order, decision: decideTimeout(turn, before) }));
  } else {
    if (before !== null) giveUp(turn, before, 'replaced', decision);
    beginTransfer(turn, turn.server, order.to, decision);
  }
}

function beginTransfer(turn: Turn, leader: Leader, to: ServerId, decision: Decision): void {
  replaceByCopy(turn, leader).transfer = { to, startedUs: turn.localUs };
  note(turn, () => ({ type: 'TransferStarted', to, decision }));
  sendTimeoutNowWhenReady(turn);
}

/** Once the target stores the leader's whole log, the leader tells it to start an election. */
export function sendTimeoutNowWhenReady(turn: Turn): void {
  const { server } = turn;
  if (server.role !== 'leader' || server.transfer === null) return;
  const { to } = server.transfer;
  const values = { matchIndex: server.matchIndex[to] ?? 0, lastLogIndex: server.log.lastIndex };
  const decision = decideBy(turn, 'transferReadyRule', values);
  if (!decision.outcome) return;
  note(turn, () => ({ type: 'TargetCaughtUp', to, decision }));
  replaceByCopy(turn, server).obeysBelow = replacedAt(server.obeysBelow, to, server.log.lastIndex + 1);
  sendTimeoutNow(turn, server, to);
}

function wasSentTimeoutNow(leader: Leader, target: ServerId): boolean {
  return (leader.obeysBelow[target] ?? 0) > leader.log.lastIndex;
}

/** By the term and the last index the target can tell whether the TimeoutNow still holds when it arrives. */
function sendTimeoutNow(turn: Turn, leader: Leader, to: ServerId): void {
  const { currentTerm: term, id: leaderId, log } = leader;
  send(turn, to, { type: 'TimeoutNowRequest', term, leaderId, lastLogIndex: log.lastIndex });
}

/** With every heartbeat the leader gives up a transfer that takes too long, or asks the target again. */
export function retryOrAbortTransfer(turn: LeaderTurn): void {
  const { server } = turn;
  if (server.transfer === null) return;
  const { transfer } = server;
  const late = decideTimeout(turn, transfer);
  if (late.outcome) giveUp(turn, transfer, 'timeout', late);
  else if (!turn.protocol.configurationOf(server).voters.includes(transfer.to)) {
    const values = { enabled: true, isLeader: true, targetIsVoter: false, targetIsSelf: false };
    const decision = decideBy(turn, 'transferTargetRule', values);
    if (!decision.outcome) giveUp(turn, transfer, 'targetRemoved', decision);
  } else if (wasSentTimeoutNow(server, transfer.to)) sendTimeoutNow(turn, server, transfer.to);
}

function decideTimeout(turn: Turn, { startedUs }: Transfer): Decision {
  const values = { sinceStartUs: turn.localUs - startedUs, electionTimeoutUs: turn.config.electionTimeoutUs };
  return decideBy(turn, 'transferTimeoutRule', values);
}

function giveUp(turn: LeaderTurn, { to }: Transfer, reason: AbortReason, decision: Decision): void {
  replaceByCopy(turn, turn.server).transfer = null;
  note(turn, () => ({ type: 'TransferAborted', to, reason, decision }));
}

/** A leader takes no commands until the transfer is over. */
export function refusesWhileTransferring(turn: Turn, leader: Leader, tag: RequestTag | null): boolean {
  if (leader.transfer === null) return false;
  const decision = decideBy(turn, 'transferPauseRule', { transferTo: leader.transfer.to });
  if (!decision.outcome) return false;
  note(turn, () => ({ type: 'CommandRefused', tag, leaderHint: null, decision }));
  if (tag !== null) turn.effects.push({ type: 'Refuse', tag, leaderHint: null, reason: 'transferInProgress' });
  return true;
}

/**
 * Whether another server may depose this leader at once, because the leader told it to and stickiness does not apply
 * then. This holds during a transfer, and for a server that was sent TimeoutNow and is not known to have stored
 * anything since. During that time the leader's lease is invalid.
 */
export function mayBeReplacedByOrder(leader: Leader): boolean {
  return leader.transfer !== null || leader.obeysBelow.some((_, id) => mayObeyTimeoutNow(leader, id));
}

export function mayObeyTimeoutNow({ obeysBelow, matchIndex }: Leader, id: ServerId): boolean {
  return (matchIndex[id] ?? 0) < (obeysBelow[id] ?? 0);
}
