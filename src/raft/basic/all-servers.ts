import type { ServerId } from '../configuration.ts';
import { abandonChange } from '../extensions/latest-configuration.ts';
import { staysBoundByLease } from '../extensions/lease.ts';
import { considerSnapshot, dropPartial } from '../extensions/snapshots.ts';
import type { Message, PreVoteRequest } from '../messages.ts';
import type { RoleTransition } from '../notes.ts';
import type { Decision } from '../rules.ts';
import { MutableFollower, type Role } from '../server.ts';
import { decideBy, note, replaceByCopy, type Turn } from '../turn.ts';

/** The rules for all servers (figure 2 of the Raft paper, "Rules for Servers"). */

/**
 * "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower." The server has no
 * vote in that term yet, and knows no leader. After this it handles the message. PreVote requests are different: nobody is
 * in the term that they name.
 */
export function adoptNewerTerm(turn: Turn, message: Exclude<Message, PreVoteRequest>): void {
  const { currentTerm } = turn.server;
  // Nearly every message is of the current term.
  if (message.term <= currentTerm && !turn.protocol.asksEveryRule) return;
  const decision = decideBy(turn, 'newerTermRule', { messageTerm: message.term, currentTerm });
  if (!decision.outcome) return;

  const next = replaceByCopy(turn, turn.server);
  next.currentTerm = message.term;
  next.votedFor = null;
  if (next.mayVote !== 'onceCaughtUp') next.mayVote = 'always';
  next.leaderId = null;
  if (!staysBoundByLease(turn, message)) next.heardLeaderUs = null;
  if (next.partial !== null) dropPartial(turn);

  note(turn, () => ({ type: 'TermChanged', from: currentTerm, to: message.term, decision }));
  becomeFollower(turn, 'discoversNewTerm', decision);
}

/**
 * The server becomes a follower in the current term, or stays one. A leader that steps down starts its election timer. A
 * candidate keeps its running timer: a newer term alone resets nothing.
 */
export function becomeFollower(turn: Turn, edge: RoleTransition, decision?: Decision): void {
  const { server } = turn;
  const { role } = server;
  if (role === 'follower') return;

  if (role === 'leader' && server.change !== null) abandonChange(turn, server.change);
  turn.server = new MutableFollower(server);
  if (role === 'leader') turn.effects.push({ type: 'Abandon' }, { type: 'ResetElectionTimer' });
  turn.effects.push({ type: 'StopHeartbeatTimer' });
  note(turn, () => ({
    type: 'RoleChanged',
    from: role,
    to: 'follower',
    term: turn.server.currentTerm,
    edge,
    ...(decision && { decision }),
  }));
}

/** Whether a request is of an older term. The server refuses it, and answers with the current term. */
export function isStaleRequest(turn: Turn, from: ServerId, requestTerm: number): boolean {
  const { currentTerm } = turn.server;
  if (requestTerm >= currentTerm && !turn.protocol.asksEveryRule) return false;
  const decision = decideBy(turn, 'staleRequestRule', { requestTerm, currentTerm });
  if (decision.outcome) note(turn, () => ({ type: 'StaleRequestRefused', from, decision }));
  return decision.outcome;
}

/** Whether a response is of an older term, or the server's role has changed since it sent the request. */
export function isStaleResponse(turn: Turn, from: ServerId, responseTerm: number, role: Role): boolean {
  const { currentTerm } = turn.server;
  const roleExpected = turn.server.role === role;
  if (responseTerm >= currentTerm && roleExpected && !turn.protocol.asksEveryRule) return false;
  const decision = decideBy(turn, 'staleResponseRule', { responseTerm, currentTerm, roleExpected });
  if (decision.outcome) note(turn, () => ({ type: 'StaleResponseIgnored', from, decision }));
  return decision.outcome;
}

/**
 * "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine." Everything up to the new
 * commitIndex is applied at once, in order, each entry once.
 */
export function commitTo(turn: Turn, index: number): void {
  const { server } = turn;
  const known = Math.min(index, server.log.lastIndex);
  for (let next = server.lastApplied + 1; next <= known; next++) {
    const entry = server.log.entryAt(next);
    if (entry !== undefined) turn.effects.push({ type: 'Apply', index: next, entry });
  }

  const next = replaceByCopy(turn, server);
  next.commitIndex = index;
  next.lastApplied = Math.max(server.lastApplied, known);
  if (turn.config.snapshotEntries > 0) considerSnapshot(turn);
}
