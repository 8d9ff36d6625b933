import { adoptNewerTerm } from '../basic/all-servers.ts';
import { startElection } from '../basic/candidate.ts';
import type { ServerId } from '../configuration.ts';
import type { TimeoutNowRequest } from '../messages.ts';
import type { RuleValues } from '../rules.ts';
import type { Server } from '../server.ts';
import { decideBy, note, type Turn } from '../turn.ts';
import { refusalToVote } from './disk.ts';

/**
 * The leader tells the target of a transfer to start an election at once. The target ignores this if the term is over, if
 * a log has changed since, if it is no voter, or if it leads already.
 */
export function timeoutNowReceived(turn: Turn, from: ServerId, request: TimeoutNowRequest): void {
  adoptNewerTerm(turn, request);
  const { server } = turn;

  const stale = decideBy(turn, 'staleTimeoutNowRule', timeoutNowValues(server, request));
  const able = decideBy(turn, 'timeoutNowRule', {
    isLeader: server.role === 'leader',
    isVoter: turn.protocol.configurationOf(server).voters.includes(server.id),
  });
  const withheld = refusalToVote(turn, server.currentTerm + 1);
  if (!stale.outcome && able.outcome && withheld === null) startElection(turn, 'toldToStand', able);
  else note(turn, () => ({ type: 'TimeoutNowIgnored', from, decision: stale.outcome ? stale : (withheld ?? able) }));
}

/** What a server compares to tell whether a TimeoutNow is stale. */
export function timeoutNowValues(
  { currentTerm, log }: Server,
  request: TimeoutNowRequest,
): RuleValues<'staleTimeoutNowRule'> {
  // Entries of an older term beyond the leader's log do not show that the leader has appended anything since.
  const hasLeftovers = log.lastIndex > request.lastLogIndex && log.lastTerm < request.term;
  return {
    requestTerm: request.term,
    currentTerm,
    leaderLastLogIndex: request.lastLogIndex,
    lastLogIndex: log.lastIndex,
    ...(hasLeftovers && { hasLeftovers }),
  };
}
