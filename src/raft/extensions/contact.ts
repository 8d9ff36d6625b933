import { replacedAt } from '#base/arrays.ts';
import { becomeFollower } from '../basic/all-servers.ts';
import { majorityOf, type ServerId } from '../configuration.ts';
import type { AppendEntriesResponse, RequestVoteRequest } from '../messages.ts';
import type { Leader, Server } from '../server.ts';
import type { LeaderTurn } from '../turn.ts';
import { decideBy, note, replaceByCopy, type Turn } from '../turn.ts';
import { extendLease } from './lease.ts';

/**
 * Contact between a leader and the others: who heard from whom, and when. By this a leader steps down (CheckQuorum), a
 * server ignores candidates (stickiness) or refuses pre-votes, and a leader answers reads (rounds).
 */

/** Whether a server remembers when it heard from its leader. PreVote and stickiness need to know. */
export function remembersLeader({ config }: Turn): boolean {
  return config.stickiness || config.preVote;
}

/** Whether a leader remembers when each server answered. CheckQuorum, PreVote and stickiness need to know. */
export function remembersAnswers({ config }: Pick<Turn, 'config'>): boolean {
  return config.checkQuorum || config.stickiness || config.preVote;
}

/**
 * How long ago the server heard from a leader or, if it leads itself, from a majority. Null if it knows no leader, or if it
 * does not remember such times.
 */
export function sinceContactUs(turn: Turn, server: Server): number | null {
  if (server.role === 'leader') return remembersAnswers(turn) ? sinceQuorumUs(turn, server) : null;
  return server.heardLeaderUs === null ? null : turn.localUs - server.heardLeaderUs;
}

/** Any response of the leader's own term counts as contact, also a rejection: its sender follows this leader. */
export function rememberAnswer(turn: Turn, leader: Leader, from: ServerId): void {
  replaceByCopy(turn, leader).heardUs = replacedAt(leader.heardUs, from, turn.localUs);
}

/** How long ago a majority had answered, by the leader's own clock. The leader always hears itself. */
function sinceQuorumUs(turn: Turn, leader: Leader): number {
  const heardUs = (id: ServerId): number => (id === leader.id ? turn.localUs : (leader.heardUs[id] ?? 0));
  const { configurationOf, majorityIndex } = turn.protocol;
  return turn.localUs - majorityIndex(configurationOf(leader), heardUs, leader.id);
}

/**
 * With `checkQuorum` a leader steps down if no majority has answered it for an election timeout. It stays in its term and
 * keeps its vote. The leader asks this with every heartbeat. Says whether it stepped down.
 */
export function stepsDownWithoutQuorum(turn: Turn): boolean {
  const { server, config } = turn;
  if (server.role !== 'leader') return false;
  const values = { sinceContactUs: sinceQuorumUs(turn, server), electionTimeoutUs: config.electionTimeoutUs };
  const decision = decideBy(turn, 'checkQuorumRule', values);
  if (!decision.outcome) return false;
  replaceByCopy(turn, server).leaderId = null;
  becomeFollower(turn, 'stepsDown', decision);
  return true;
}

/**
 * With `stickiness` a server that hears from a leader ignores vote requests, unless the leader itself told the candidate
 * to start the election. The server does not answer either: its answer would be of an older term, and tell the candidate
 * nothing. It refuses an older request as always.
 */
export function ignoresCandidate(turn: Turn, request: RequestVoteRequest): boolean {
  if (request.byTransfer) return false;
  const { server, config } = turn;
  const sinceUs = sinceContactUs(turn, server);
  if (sinceUs === null) return false;
  const decision = decideBy(turn, 'stickinessRule', {
    requestTerm: request.term,
    currentTerm: server.currentTerm,
    sinceContactUs: sinceUs,
    electionTimeoutUs: config.electionTimeoutUs,
  });
  if (decision.outcome) note(turn, () => ({ type: 'CandidateIgnored', candidate: request.candidateId, decision }));
  return decision.outcome;
}

// Rounds

/**
 * Begins the next heartbeat round unless one is open, and returns whether it did. The leader's later requests belong to
 * that round.
 */
export function beginRound(turn: LeaderTurn): boolean {
  recountOpenRound(turn);
  const leader = turn.server;
  const { rounds } = leader;
  if (rounds.confirmed < rounds.started) return false;
  const next = replaceByCopy(turn, leader);
  next.rounds = { ...rounds, started: rounds.started + 1, startedUs: turn.localUs };
  note(turn, () => ({ type: 'RoundBegun', round: rounds.started + 1 }));
  confirmRound(turn, next);
  return true;
}

/** Only responses to requests of this round count. A rejection counts too: its sender follows this leader. */
export function roundAnswered(turn: Turn, leader: Leader, from: ServerId, response: AppendEntriesResponse): void {
  const { rounds } = leader;
  if (rounds.confirmed === rounds.started) return;
  const round = response.round ?? 0;
  if (round <= (rounds.answered[from] ?? 0)) return;
  const next = replaceByCopy(turn, leader);
  next.rounds = { ...rounds, answered: replacedAt(rounds.answered, from, round) };
  confirmRound(turn, next);
}

/**
 * After a configuration change, the servers that have already answered the open round may be a majority. If the others
 * are down, no further response would trigger the count.
 */
export function recountOpenRound(turn: LeaderTurn): void {
  const leader = turn.server;
  const isOpen = leader.rounds.confirmed < leader.rounds.started;
  if (isOpen && hasMajorityAnswered(turn, leader)) confirmRound(turn, leader);
}

/** The leader always counts as having answered its own latest round. */
function lastRoundAnsweredBy({ id: leaderId, rounds }: Leader, id: ServerId): number {
  return id === leaderId ? rounds.started : (rounds.answered[id] ?? 0);
}

function hasMajorityAnswered({ protocol }: Turn, leader: Leader): boolean {
  const configuration = protocol.configurationOf(leader);
  const round = protocol.majorityIndex(configuration, (id) => lastRoundAnsweredBy(leader, id), leader.id);
  return round >= leader.rounds.started;
}

function confirmRound(turn: Turn, leader: Leader): void {
  const { rounds } = leader;
  const { started: round } = rounds;
  const confirmed = hasMajorityAnswered(turn, leader);
  note(turn, () => {
    const { voters } = turn.protocol.configurationOf(leader);
    const answers = voters.filter((id) => lastRoundAnsweredBy(leader, id) >= round).length;
    return { type: 'RoundAnswered', round, answers, needed: majorityOf(voters.length), confirmed };
  });
  if (!confirmed) return;
  replaceByCopy(turn, leader).rounds = extendLease(turn, { ...rounds, confirmed: rounds.started });
}
