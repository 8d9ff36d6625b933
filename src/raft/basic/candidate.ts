import { appended } from '#base/arrays.ts';
import { type Configuration, countVotersAmong, isVoter, majority, type ServerId } from '../configuration.ts';
import { refusalToVote } from '../extensions/disk.ts';
import { nonVoterElectionValues } from '../extensions/latest-configuration.ts';
import type { RequestVoteResponse } from '../messages.ts';
import type { Note, RoleTransition } from '../notes.ts';
import type { VoteCount } from '../rules/basic.ts';
import type { Decision } from '../rules.ts';
import { type Candidate, MutableCandidate, type Server } from '../server.ts';
import { decideBy, note, replaceByCopy, type Turn } from '../turn.ts';
import { adoptNewerTerm, isStaleResponse } from './all-servers.ts';
import { becomeLeader } from './leader.ts';
import { requestVotes } from './request-vote.ts';

/** Elections: the rules for followers whose timer runs out, and for candidates (figure 2 of the Raft paper). */

/** "If election timeout elapses": a follower converts to candidate, and a candidate starts a new election. */
export function electionTimerFired(turn: Turn): void {
  const decision = mayStartElection(turn);
  if (decision === null) return;
  startElection(turn, turn.server.role === 'candidate' ? 'timesOutAgain' : 'timesOut', decision);
}

/** The decision by which a server starts an election when its timer runs out. Null if it must not. */
export function mayStartElection(turn: Turn): Decision | null {
  const { server } = turn;
  if (server.role === 'leader' || refusalToVote(turn, server.currentTerm + 1) !== null) return null;
  const decision = isVoter(turn.protocol.configurationOf(server), server.id)
    ? decideBy(turn, 'electionTimeoutRule', { isLeader: false, isVoter: true })
    : decideBy(turn, 'removedServerElectionRule', nonVoterElectionValues(server));
  return decision.outcome ? decision : null;
}

/**
 * "On conversion to candidate, start election: increment currentTerm, vote for self, reset election timer, send RequestVote
 * RPCs to all other servers."
 */
export function startElection(turn: Turn, edge: RoleTransition, decision: Decision): void {
  const { server } = turn;
  const candidate = turn.protocol.asCandidate(server, edge);
  turn.server = candidate;
  note(turn, () => ({ type: 'TermChanged', from: server.currentTerm, to: candidate.currentTerm }));
  note(turn, () => ({
    type: 'RoleChanged',
    from: server.role,
    to: 'candidate',
    term: candidate.currentTerm,
    edge,
    decision,
  }));
  turn.effects.push({ type: 'ResetElectionTimer' }, { type: 'ResetHeartbeatTimer' });
  requestVotes(turn, candidate);
}

/** Returns the server as a candidate without any votes. Its own vote counts once it is on disk. */
export function asCandidate(server: Server, edge: RoleTransition): MutableCandidate {
  const candidate = new MutableCandidate(server, {
    votesGranted: [],
    votesRefused: [],
    byTransfer: edge === 'toldToStand',
  });
  candidate.currentTerm = server.currentTerm + 1;
  candidate.votedFor = server.id;
  candidate.mayVote = 'always';
  candidate.leaderId = null;
  candidate.heardLeaderUs = null;
  candidate.partial = null;
  return candidate;
}

export function requestVoteResponseReceived(turn: Turn, from: ServerId, response: RequestVoteResponse): void {
  adoptNewerTerm(turn, response);
  if (isStaleResponse(turn, from, response.term, 'candidate')) return;
  if (turn.server.role === 'candidate') countVote(turn, turn.server, from, response.voteGranted);
}

/** A candidate counts its own vote from the moment when it is on disk. */
export function ownVoteDurable(turn: Turn, candidate: Candidate): void {
  countVote(turn, candidate, candidate.id, true);
}

/** Each voter counts once. A vote replaces a refusal, which may have answered a request of an older term. */
function countVote(turn: Turn, candidate: Candidate, voter: ServerId, granted: boolean): void {
  const { votesGranted, votesRefused } = candidate;
  const hasRefused = votesRefused.includes(voter);
  if (votesGranted.includes(voter) || (hasRefused && !granted)) return;

  const counted = replaceByCopy(turn, candidate);
  if (granted) counted.votesGranted = appended(votesGranted, voter);
  else counted.votesRefused = appended(votesRefused, voter);
  if (hasRefused) counted.votesRefused = votesRefused.filter((id) => id !== voter);

  const configuration = turn.protocol.configurationOf(counted);
  const votes = countVotersAmong(configuration.voters, counted.votesGranted);
  const needed = majority(configuration);
  becomeLeaderWithMajority(turn, counted, (decision) => ({
    type: 'VoteCounted',
    voter,
    granted,
    votes,
    needed,
    decision,
  }));
}

/** "If votes received from majority of servers: become leader." `toNote` builds the trace event for the decision. */
export function becomeLeaderWithMajority(
  turn: Turn,
  candidate: Candidate,
  toNote?: (decision: Decision<'electionRule'>) => Note,
): void {
  const configuration = turn.protocol.configurationOf(candidate);
  const decision = decideBy(turn, 'electionRule', countVotes(configuration, candidate.votesGranted));
  if (toNote !== undefined) note(turn, () => toNote(decision));
  if (decision.outcome && turn.protocol.mayLead(candidate, turn.config)) becomeLeader(turn, candidate, decision);
}

/**
 * A server must not lead a term that is not on its own disk yet. After a crash it could be elected in that term again,
 * with a different log. Votes can arrive that early with `overlapVoteWrite`, or in reply to requests from before a crash.
 */
export function mayLead({ id, votesGranted }: Candidate): boolean {
  return votesGranted.includes(id);
}

/** Counts the voters among `servers`. In a joint configuration, the old and new voters are counted separately. */
export function countVotes({ voters, old }: Configuration, servers: readonly ServerId[]): VoteCount {
  const count = { votes: countVotersAmong(voters, servers), voters: voters.length };
  return old === null ? count : { ...count, oldVotes: countVotersAmong(old, servers), oldVoters: old.length };
}
