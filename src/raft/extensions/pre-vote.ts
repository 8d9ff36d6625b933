import { appended } from '#base/arrays.ts';
import { adoptNewerTerm, isStaleResponse } from '../basic/all-servers.ts';
import { mayStartElection, startElection } from '../basic/candidate.ts';
import { voteValues } from '../basic/request-vote.ts';
import { type Configuration, countVotersAmong, majority, type ServerId } from '../configuration.ts';
import type { PreVoteRequest, PreVoteResponse } from '../messages.ts';
import type { Note } from '../notes.ts';
import type { PreVoteCount } from '../rules/extensions.ts';
import type { Decision } from '../rules.ts';
import { MutablePreCandidate, type PreCandidate, peersOf } from '../server.ts';
import { decideBy, note, replaceByCopy, send, type Turn } from '../turn.ts';
import { sinceContactUs } from './contact.ts';
import { withholdsVote } from './disk.ts';

/** PreVote (§9.6): before a server starts an election, it asks whether a majority would vote for it. */

/** The election timer ran out. With `preVote` a server first asks whether it could win. Nothing durable changes. */
export function preVoteTimerFired(turn: Turn): void {
  const decision = mayStartElection(turn);
  if (decision === null) return;

  const { server } = turn;
  const asker = new MutablePreCandidate(server, { preVotesGranted: [], preVotesRefused: [] });
  asker.leaderId = null;
  asker.heardLeaderUs = null;
  turn.server = asker;
  note(turn, () => ({
    type: 'RoleChanged',
    from: server.role,
    to: 'pre-candidate',
    term: asker.currentTerm,
    edge: server.role === 'follower' ? 'timesOut' : 'timesOutAgain',
    decision,
  }));

  turn.effects.push({ type: 'ResetElectionTimer' }, { type: 'ResetHeartbeatTimer' });
  requestPreVotes(turn, asker);
  countPreVote(turn, asker, asker.id, true);
}

/** Asks every other voter that has not answered yet about the next term. */
export function requestPreVotes(turn: Turn, asker: PreCandidate): void {
  const request: PreVoteRequest = {
    type: 'PreVoteRequest',
    term: asker.currentTerm + 1,
    candidateId: asker.id,
    lastLogIndex: asker.log.lastIndex,
    lastLogTerm: asker.log.lastTerm,
  };
  const configuration = turn.protocol.configurationOf(asker);
  for (const peer of peersOf({ id: asker.id, configuration })) {
    const answered = asker.preVotesGranted.includes(peer) || asker.preVotesRefused.includes(peer);
    if (!answered) send(turn, peer, request);
  }
}

/**
 * A server says whether it would vote for the asker. This changes nothing in the server, not even its term: nobody is in
 * the term that the request names. A grant repeats that term, a refusal names the server's own.
 */
export function preVoteReceived(turn: Turn, from: ServerId, request: PreVoteRequest): void {
  const { server } = turn;
  if (withholdsVote(turn, request)) {
    send(turn, from, { type: 'PreVoteResponse', term: server.currentTerm, voteGranted: false });
    return;
  }
  const decision = decideBy(turn, 'preVoteRule', {
    ...voteValues(server, request),
    sinceContactUs: sinceContactUs(turn, server),
    electionTimeoutUs: turn.config.electionTimeoutUs,
  });
  const granted = decision.outcome;
  note(turn, () => ({ type: 'PreVoteDecided', candidate: request.candidateId, granted, decision }));
  const term = granted ? request.term : server.currentTerm;
  send(turn, from, { type: 'PreVoteResponse', term, voteGranted: granted });
}

/** A refusal may teach the asker a newer term. A grant never does. */
export function preVoteResponseReceived(turn: Turn, from: ServerId, response: PreVoteResponse): void {
  const { term, voteGranted } = response;
  if (!voteGranted) adoptNewerTerm(turn, response);
  // The term in which the pre-candidate asked. A refusal is never stale, because its sender may have fallen behind.
  const askedIn = voteGranted ? term - 1 : Math.max(term, turn.server.currentTerm);
  if (isStaleResponse(turn, from, askedIn, 'pre-candidate')) return;
  if (turn.server.role === 'pre-candidate') countPreVote(turn, turn.server, from, voteGranted);
}

/** Each voter counts once. A pre-vote replaces a refusal, which may have answered an earlier poll. */
function countPreVote(turn: Turn, asker: PreCandidate, voter: ServerId, granted: boolean): void {
  const { preVotesGranted, preVotesRefused } = asker;
  const hasRefused = preVotesRefused.includes(voter);
  if (preVotesGranted.includes(voter) || (hasRefused && !granted)) return;

  const counted = replaceByCopy(turn, asker);
  if (granted) counted.preVotesGranted = appended(preVotesGranted, voter);
  else counted.preVotesRefused = appended(preVotesRefused, voter);
  if (hasRefused) counted.preVotesRefused = preVotesRefused.filter((id) => id !== voter);

  const configuration = turn.protocol.configurationOf(counted);
  const votes = countVotersAmong(configuration.voters, counted.preVotesGranted);
  const needed = majority(configuration);
  startElectionWithMajority(turn, counted, (decision) => ({
    type: 'PreVoteCounted',
    voter,
    granted,
    votes,
    needed,
    decision,
  }));
}

/**
 * With a majority of pre-votes, starts the election in the term that was asked about. `toNote` builds the trace event
 * for the decision.
 */
export function startElectionWithMajority(
  turn: Turn,
  asker: PreCandidate,
  toNote?: (decision: Decision<'preVoteMajorityRule'>) => Note,
): void {
  const configuration = turn.protocol.configurationOf(asker);
  const decision = decideBy(turn, 'preVoteMajorityRule', countPreVotes(configuration, asker.preVotesGranted));
  if (toNote !== undefined) note(turn, () => toNote(decision));
  if (decision.outcome) startElection(turn, 'winsPreVotes', decision);
}

/** Counts the voters among `servers` that granted a pre-vote, like `countVotes`. */
export function countPreVotes({ voters, old }: Configuration, servers: readonly ServerId[]): PreVoteCount {
  const count = { preVotes: countVotersAmong(voters, servers), voters: voters.length };
  return old === null ? count : { ...count, oldPreVotes: countVotersAmong(old, servers), oldVoters: old.length };
}
