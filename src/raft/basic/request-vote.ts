import type { ServerId } from '../configuration.ts';
import { ignoresCandidate } from '../extensions/contact.ts';
import { requestsVotesDuringWrite, withholdsVote } from '../extensions/disk.ts';
import type { PreVoteRequest, RequestVoteRequest } from '../messages.ts';
import type { VoteValues } from '../rules/basic.ts';
import { type Candidate, peersOf, type Server } from '../server.ts';
import { decideBy, note, replaceByCopy, send, sendEarly, type Turn } from '../turn.ts';
import { adoptNewerTerm, isStaleRequest } from './all-servers.ts';

/** The RequestVote RPC (figure 2 of the Raft paper): "invoked by candidates to gather votes". */

/**
 * Sends RequestVote to every other voter that has not answered yet. With `overlapVoteWrite`, the requests leave while
 * the candidate's own vote is still being written; the log that they describe is already on disk.
 */
export function requestVotes(turn: Turn, candidate: Candidate): void {
  const request: RequestVoteRequest = {
    type: 'RequestVoteRequest',
    term: candidate.currentTerm,
    candidateId: candidate.id,
    lastLogIndex: candidate.log.lastIndex,
    lastLogTerm: candidate.log.lastTerm,
    byTransfer: candidate.byTransfer,
  };

  const configuration = turn.protocol.configurationOf(candidate);
  for (const peer of peersOf({ id: candidate.id, configuration })) {
    const answered = candidate.votesGranted.includes(peer) || candidate.votesRefused.includes(peer);
    if (answered) continue;
    if (requestsVotesDuringWrite(turn, candidate)) sendEarly(turn, peer, request, 'afterEarlierWrites');
    else send(turn, peer, request);
  }
}

/**
 * A server is asked for its vote.
 *
 * 1. "Reply false if term < currentTerm."
 * 2. "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote."
 *
 * Its election timer starts again only if it grants the vote.
 */
export function requestVoteReceived(turn: Turn, from: ServerId, request: RequestVoteRequest): void {
  if (turn.config.stickiness && ignoresCandidate(turn, request)) return;

  adoptNewerTerm(turn, request);
  if (isStaleRequest(turn, from, request.term) || withholdsVote(turn, request)) {
    answer(turn, from, false);
    return;
  }

  const { server } = turn;
  const decision = decideBy(turn, 'voteRule', voteValues(server, request));
  const granted = decision.outcome;
  note(turn, () => ({ type: 'VoteDecided', candidate: request.candidateId, granted, decision }));

  if (granted) {
    if (server.votedFor !== request.candidateId) replaceByCopy(turn, server).votedFor = request.candidateId;
    turn.effects.push({ type: 'ResetElectionTimer' });
  }
  answer(turn, from, granted);
}

function answer(turn: Turn, to: ServerId, voteGranted: boolean): void {
  send(turn, to, { type: 'RequestVoteResponse', term: turn.server.currentTerm, voteGranted });
}

/** What the vote rule compares. A pre-vote looks at the same logs in the same way. */
export function voteValues(server: Server, request: RequestVoteRequest | PreVoteRequest): VoteValues {
  return {
    requestTerm: request.term,
    currentTerm: server.currentTerm,
    votedFor: server.votedFor,
    candidateId: request.candidateId,
    candidateLastLogTerm: request.lastLogTerm,
    lastLogTerm: server.log.lastTerm,
    candidateLastLogIndex: request.lastLogIndex,
    lastLogIndex: server.log.lastIndex,
  };
}
