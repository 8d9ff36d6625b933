import { decideMayStartElection } from '#analysis/logs/winners.ts';
import { ELECTION_TIMER } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { type Candidate, cloneServer, type Leader, type Server } from '#raft/server.ts';
import {
  type ClusterView,
  dryRunRaftStep,
  getServerAsIfRunning,
  isLeader,
  simulateBecomingCandidate,
  withWritesCompleted,
} from '#timeline/cluster-view.ts';
import { analyzeVoteMajority, ownVotePersistedConditions, type VoteMajorityAnalysis } from './ballot.ts';
import {
  type ConditionRemedy,
  createCondition,
  estimateEffortToSatisfy,
  IMPOSSIBLE_EFFORT,
  serverRunningCondition,
  type WhyNotCondition,
} from './condition.ts';

/*
 * A server's way to leadership is a chain: it runs, it may stand, its timer expires, it wins the pre-vote if there is
 * one, it stores its own vote, and a majority votes for it. Each link is a condition that holds or is still missing.
 *
 * The chain is followed on a copy of the server, with the engine's own steps, so that broken and custom rules apply. The
 * copy is given whatever is missing: a restart, an expired timer, completed writes, and the cheapest votes that would be
 * enough. The other servers stay as they are, so no rival moves in the meantime.
 *
 * A server can have two elections to offer: the ongoing one, whose timer has already expired, and the one after its next
 * timeout. The ongoing one counts for as long as it can be won.
 */

/** What must happen before a server becomes leader. Both lists have the conditions that hold as well as the others. */
export interface ElectionProspect {
  readonly id: ServerId;
  /** The conditions for becoming a candidate, in the order of the chain. They end with `mayStand` if that fails. */
  readonly starting: readonly WhyNotCondition[];
  /** The conditions for winning as a candidate. Empty if it cannot become one, or if its own vote is a majority. */
  readonly winning: readonly WhyNotCondition[];
  /** Its state after that win, with all writes completed. Null if it cannot stand, or no votes in reach are enough. */
  readonly leader: Leader | null;
  /** How much is missing, for ranking prospects. It has no unit, and is `IMPOSSIBLE_EFFORT` if `leader` is null. */
  readonly effort: number;
}

/** Evaluates a server's current or next election by dry-running the engine's own steps from its present state. */
export function evaluateElectionProspect(view: ClusterView, id: ServerId): ElectionProspect | null {
  const server = getServerAsIfRunning(view, id);
  return server === null ? null : (evaluateOngoingElection(view, server) ?? evaluateNewElection(view, server));
}

/** Evaluates a new election after the server's next timeout, ignoring any ongoing one. */
export function evaluateNextElectionProspect(view: ClusterView, id: ServerId): ElectionProspect | null {
  const server = getServerAsIfRunning(view, id);
  return server === null ? null : evaluateNewElection(view, server, evaluateOngoingElection(view, server) !== null);
}

function startConditions(view: ClusterView, server: Server): WhyNotCondition[] {
  const { id, role } = server;
  const decision = decideMayStartElection(view, server);
  const may = createCondition({ key: 'mayStand', server: id, role }, decision.rule, decision.outcome);
  return [serverRunningCondition(view, id), may];
}

/** Evaluates the election that the server has started. Null if there is none or it can no longer be won. */
function evaluateOngoingElection(view: ClusterView, server: Server): ElectionProspect | null {
  const base = startConditions(view, server);
  if (server.role === 'pre-candidate') {
    const pre = analyzeVoteMajority(view, server);
    if (pre.chosen === null) return null;
    const starting = [...base, timerExpiredCondition(view, server, true), pre.majority];
    return evaluateCandidacy(view, server, starting, simulateBecomingCandidate(view, server));
  }
  if (server.role !== 'candidate') return null;
  const starting = [...base, timerExpiredCondition(view, server, true)];
  const going = evaluateCandidacy(view, server, starting, server);
  return going.leader === null ? null : going;
}

/**
 * Evaluates the election that starts when the timer next expires. `isOpen` says that the ongoing one can still be won,
 * and changes only the wording.
 */
function evaluateNewElection(view: ClusterView, server: Server, isOpen = false): ElectionProspect {
  const base = startConditions(view, server);
  const { id } = server;
  if (base.some(({ claim, holds }) => claim.key === 'mayStand' && !holds)) return createProspect(id, base, [], null);
  const fired = dryRunRaftStep(view, server, { type: 'ElectionTimerFired' }).server;
  const pre = fired.role === 'pre-candidate' ? [analyzeVoteMajority(view, fired).majority] : [];
  // A timeout gives a candidate a new term. If it does not, a broken rule has made this election its last.
  const isLast = fired.role === 'candidate' && fired.currentTerm === server.currentTerm;
  const outlook = { ...(isOpen && { isOpen }), ...(isLast && { isLast }) };
  const starting = [...base, timerExpiredCondition(view, server, false, outlook), ...pre];
  return evaluateCandidacy(view, server, starting, simulateBecomingCandidate(view, server));
}

/**
 * Adds the second half of the chain. `server` is the present state, and `contender` the state in which it asks for
 * votes: the same for an ongoing candidacy, and otherwise a dry run's result.
 */
function evaluateCandidacy(
  view: ClusterView,
  server: Server,
  starting: readonly WhyNotCondition[],
  contender: Server,
): ElectionProspect {
  const { id } = server;
  const withOwnVote = withWritesCompleted(view, contender);
  if (isLeader(withOwnVote)) return createProspect(id, starting, [], withOwnVote);
  if (withOwnVote.role !== 'candidate' || contender.role !== 'candidate') return createProspect(id, starting, [], null);
  const poll = analyzeVoteMajority(view, withOwnVote);
  // Only an ongoing candidacy has a write of its own vote that can be pending.
  const own =
    server.role === 'candidate' && server.currentTerm === contender.currentTerm
      ? ownVotePersistedConditions(view, server)
      : [];
  return createProspect(id, starting, [...own, poll.majority], simulateWinningElection(view, withOwnVote, poll));
}

/**
 * Returns the candidate's state after the chosen voters have elected it, or null. A voter with a newer term refuses
 * this election, but its refusal tells the candidate that term. The win then comes in the term after the newest.
 */
function simulateWinningElection(view: ClusterView, candidate: Candidate, poll: VoteMajorityAnalysis): Leader | null {
  if (poll.chosen === null) return null;
  const newest = Math.max(0, ...poll.chosen.map((id) => view.server(id)?.currentTerm ?? 0));
  if (newest <= candidate.currentTerm) return applyGrantedVotes(view, candidate, poll.chosen);
  const message = { type: 'RequestVoteResponse', term: newest, voteGranted: false } as const;
  const from = poll.chosen[0] ?? candidate.id;
  const updated = cloneServer(dryRunRaftStep(view, candidate, { type: 'MessageReceived', from, message }).server);
  // A custom rule may ignore the term of a response, but no server wins before it has learnt that term.
  updated.currentTerm = newest;
  const contender = withWritesCompleted(view, simulateBecomingCandidate(view, updated));
  return contender.role === 'candidate' ? applyGrantedVotes(view, contender, poll.chosen) : null;
}

function createProspect(
  id: ServerId,
  starting: readonly WhyNotCondition[],
  winning: readonly WhyNotCondition[],
  leader: Leader | null,
): ElectionProspect {
  return {
    id,
    starting,
    winning,
    leader,
    effort: leader === null ? IMPOSSIBLE_EFFORT : estimateEffort([...starting, ...winning]),
  };
}

/** Estimates the effort of satisfying these conditions. For a majority, only the chosen voters count. */
function estimateEffort(conditions: readonly WhyNotCondition[]): number {
  let distance = 0;
  for (const condition of conditions) {
    if (condition.holds) continue;
    const { claim } = condition;
    if (claim.key !== 'majority') distance += estimateEffortToSatisfy([condition]);
    else if (claim.chosen === null) distance += IMPOSSIBLE_EFFORT;
    else {
      for (const { claim: ballot, parts } of condition.parts) {
        if (ballot.key === 'ballot' && claim.chosen.includes(ballot.voter)) distance += estimateEffortToSatisfy(parts);
      }
    }
  }
  return distance;
}

/** Returns the candidate as leader after the chosen votes, with all writes completed. Null if they are not enough. */
function applyGrantedVotes(view: ClusterView, candidate: Candidate, chosen: readonly ServerId[]): Leader | null {
  let server: Server = candidate;
  for (const voter of chosen) {
    const message = { type: 'RequestVoteResponse', term: candidate.currentTerm, voteGranted: true } as const;
    server = dryRunRaftStep(view, server, { type: 'MessageReceived', from: voter, message }).server;
  }
  const leader = withWritesCompleted(view, server);
  return isLeader(leader) ? leader : null;
}

/**
 * The condition that the election timer has expired. It holds exactly if the election in question is the ongoing one
 * (`isCandidate`). For the next election, a server that has already stood needs its timer to expire `again`.
 */
function timerExpiredCondition(
  view: ClusterView,
  server: Server,
  isCandidate: boolean,
  outlook: { readonly isOpen?: true; readonly isLast?: true } = {},
): WhyNotCondition {
  const { id, role } = server;
  const dueAtUs = view.electionDueUs(id);
  // A timer keeps running while its server is frozen.
  const isOverdue = dueAtUs !== null && dueAtUs < view.world.nowUs;
  const again = role !== 'follower' && !isCandidate;
  const next: ConditionRemedy[] = [];
  if (!isCandidate && view.isRunning(id)) {
    next.push({ kind: 'act', actions: [{ do: 'fireTimer', server: id, timer: ELECTION_TIMER }] });
    if (dueAtUs !== null && !isOverdue) next.push({ kind: 'timer', server: id, timer: ELECTION_TIMER, dueAtUs });
  }
  const timeoutRule = again && role === 'pre-candidate' ? 'repeatPreVoteRequests' : 'electionTimeoutRule';
  const rule = again && hasLostVoteToRival(view, server) ? 'splitVote' : timeoutRule;
  const claim = { key: 'timerOut', server: id, dueAtUs, again, ...(isOverdue && { isOverdue }), ...outlook } as const;
  return createCondition(claim, rule, isCandidate, { next });
}

/**
 * Whether the vote is split: a voter has refused because it voted for another server in this term. A lost request or an
 * outdated log also fails an election, but involves no rival.
 */
function hasLostVoteToRival(view: ClusterView, server: Server): boolean {
  if (server.role !== 'candidate') return false;
  return server.votesRefused.some((id) => {
    const voter = view.server(id);
    return voter?.currentTerm === server.currentTerm && voter.votedFor !== null && voter.votedFor !== server.id;
  });
}

/** Returns the servers that could become leader next, the easiest first. `fits` filters them by their logs. */
export function rankElectionProspects(
  view: ClusterView,
  fits: (server: Server) => boolean = () => true,
): readonly ElectionProspect[] {
  return view.serverIds
    .filter((id) => {
      const server = view.server(id);
      return server !== null && server.role !== 'leader' && fits(server);
    })
    .map((id) => evaluateElectionProspect(view, id))
    .filter((found) => found !== null)
    .sort((a, b) => a.effort - b.effort);
}
