import { adoptNewerTerm } from '../basic/all-servers.ts';
import { startElection } from '../basic/candidate.ts';
import type { ServerId } from '../configuration.ts';
import type { TimeoutNowRequest } from '../messages.ts';
import { decideBy, note, type Turn } from '../turn.ts';
import { refusalToVote } from './disk.ts';

/**
 * The leader tells the target of a transfer to start an election at once. The target ignores this if the term is over, if
 * a log has changed since, if it is no voter, or if it leads already.
 */
export function timeoutNowReceived(turn: Turn, from: ServerId, request: TimeoutNowRequest): void {
  adoptNewerTerm(turn, request);
  const { server } = turn;

  // Entries of an older term beyond the leader's log do not show that the leader has appended anything since.
  const hasLeftovers = server.log.lastIndex > request.lastLogIndex && server.log.lastTerm < request.term;
  const stale = decideBy(turn, 'staleTimeoutNowRule', {
    requestTerm: request.term,
    currentTerm: server.currentTerm,
    leaderLastLogIndex: request.lastLogIndex,
    lastLogIndex: server.log.lastIndex,
    ...(hasLeftovers && { hasLeftovers }),
  });
  const able = decideBy(turn, 'timeoutNowRule', {
    isLeader: server.role === 'leader',
    isVoter: turn.protocol.configurationOf(server).voters.includes(server.id),
  });
  const withheld = refusalToVote(turn, server.currentTerm + 1);
  if (!stale.outcome && able.outcome && withheld === null) startElection(turn, 'toldToStand', able);
  else note(turn, () => ({ type: 'TimeoutNowIgnored', from, decision: stale.outcome ? stale : (withheld ?? able) }));
}
