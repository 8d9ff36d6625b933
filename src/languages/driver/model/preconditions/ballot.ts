import { decidePoll, getPoll, tallyVotes } from '#analysis/tallies/tally.ts';
import { ELECTION_TIMER, HEARTBEAT_TIMER, type WireMessage } from '#engine/cluster/types.ts';
import { localToVirtualTime } from '#engine/simulation/clock.ts';
import { isVoter, type ServerId, votersOf } from '#raft/configuration.ts';
import type { Message, PreVoteRequest, RequestVoteRequest } from '#raft/messages.ts';
import { logIsUpToDate, type VoteValues, voteIsFree } from '#raft/rules/basic.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import { leaderIsSilent } from '#raft/rules/extensions.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import type { Decision } from '#raft/rules.ts';
import type { Candidate, PreCandidate, Server } from '#raft/server.ts';
import { type ClusterView, dryRunRaftStep, findDecisionByRule, getServerAsIfRunning } from '#timeline/cluster-view.ts';
import {
  bidirectionalLinkConditions,
  type ConditionClaim,
  type ConditionRemedy,
  chooseCheapestSufficientSet,
  createCondition,
  estimateEffortToSatisfy,
  findInFlightMessageRemedy,
  findPendingWriteRemedy,
  overruledCondition,
  serverRunningCondition,
  type WhyNotCondition,
} from './condition.ts';

type Asker = PreCandidate | Candidate;
type VoteRequest = RequestVoteRequest | PreVoteRequest;
type VoteKind = Extract<ConditionClaim, { key: 'ballot' }>['of'];

/** Builds the condition that a voter votes for `asker`, who need not be a candidate yet. */
export function buildVoteCondition(
  view: ClusterView,
  asker: Asker,
  voter: ServerId,
  request: Message | null,
): WhyNotCondition {
  const of: VoteKind = asker.role === 'candidate' ? 'votes' : 'preVotes';
  const given = asker.role === 'candidate' ? asker.votesGranted : asker.preVotesGranted;
  const refusedBy = asker.role === 'candidate' ? asker.votesRefused : asker.preVotesRefused;
  const isUnderWay = isRequestingVotes(view, asker);
  const isSent = isUnderWay && isVoteInFlight(view, asker, voter);
  // A vote replaces its voter's refusal of an earlier request.
  const refused = refusedBy.includes(voter) && !isSent;
  const about = { key: 'ballot', of, voter, candidate: asker.id, isUnderWay, refused } as const;

  if (given.includes(voter) || refused) {
    return createCondition({ ...about, would: false }, getVoteRuleName(of), given.includes(voter));
  }

  // A vote that has been given counts when it arrives, whatever has happened to the voter since.
  if (isSent) {
    const parts = [voteArrivedCondition(view, asker, voter, of)];
    return createCondition({ ...about, would: true, isSent: true }, getVoteRuleName(of), false, { parts });
  }

  const conditions = isVoteRequest(request) ? listVoterConditions(view, asker, voter, request) : [];
  // An outdated log or a rule that says no outlasts every other obstacle, so it comes first.
  const lasting = conditions.filter(isLastingRefusal);
  const parts = [
    ...lasting,
    serverRunningCondition(view, voter),
    ...bidirectionalLinkConditions(view, asker.id, voter),
    ...conditions.filter((condition) => !isLastingRefusal(condition)),
    voteArrivedCondition(view, asker, voter, of),
  ];
  const would = parts.every(({ claim, holds }) => holds || claim.key === 'voteArrived');
  return createCondition({ ...about, would }, getVoteRuleName(of), false, { parts });
}

function isLastingRefusal({ claim, holds }: WhyNotCondition): boolean {
  return (claim.key === 'upToDate' || claim.key === 'allowed') && !holds;
}

function isVoteInFlight(view: ClusterView, { id, role, currentTerm }: Asker, voter: ServerId): boolean {
  const [type, term] =
    role === 'candidate' ? ['RequestVoteResponse', currentTerm] : ['PreVoteResponse', currentTerm + 1];
  const grants = (message: WireMessage): boolean =>
    message.type === type && 'voteGranted' in message && message.voteGranted && message.term === term;
  return view.findMessagesInFlight(voter, id, grants).some(({ doomed }) => !doomed);
}

export function isVoteRequest(message: WireMessage | null): message is VoteRequest {
  return message?.type === 'RequestVoteRequest' || message?.type === 'PreVoteRequest';
}

function getVoteRuleName(of: VoteKind): RuleName {
  return of === 'votes' ? 'voteRule' : 'preVoteRule';
}

/** Whatever the objections that Raft knows, the voter's own answer decides whether it would give its vote. */
function listVoterConditions(
  view: ClusterView,
  asker: Asker,
  voter: ServerId,
  message: VoteRequest,
): WhyNotCondition[] {
  const conditions = listVoterObjections(view, asker, voter, message);
  const server = getServerAsIfRunning(view, voter);
  if (server === null || conditions.some(({ holds }) => !holds)) return conditions;
  const { sends, notes } = dryRunRaftStep(view, server, { type: 'MessageReceived', from: asker.id, message });
  if (sends.some((send) => 'voteGranted' in send.message && send.message.voteGranted)) return conditions;
  const withheld = findDecisionByRule(notes, 'emptiedServerRule');
  if (withheld !== null) return [createCondition({ key: 'hasDisk', voter }, withheld.rule, false)];
  const decision = findDecisionByRule(notes, 'voteRule') ?? findDecisionByRule(notes, 'preVoteRule');
  return [...conditions, overruledCondition(view, { server: voter, other: asker.id, decides: 'vote' }, decision)];
}

/**
 * Lists everything that keeps the voter from granting its vote now. The voter itself would report only the first
 * reason.
 */
function listVoterObjections(
  view: ClusterView,
  asker: Asker,
  voter: ServerId,
  request: VoteRequest,
): WhyNotCondition[] {
  const server = getServerAsIfRunning(view, voter);
  if (server === null) return [];

  const from = asker.id;
  const { notes } = dryRunRaftStep(view, server, { type: 'MessageReceived', from, message: request });
  const preVote = findDecisionByRule(notes, 'preVoteRule');
  if (preVote !== null) return buildPreVoteRuleConditions(view, asker, voter, preVote);

  const stale = findDecisionByRule(notes, 'staleRequestRule');
  const parts =
    stale === null ? [] : [termNotOlderCondition(view, from, voter, request.term, server.currentTerm, stale)];

  // If the request is stale, evaluate the candidate's next one instead. It will have learned the voter's term and
  // incremented it.
  const message = stale === null ? request : { ...request, term: server.currentTerm + 1 };
  const again = dryRunRaftStep(view, server, { type: 'MessageReceived', from, message });
  const ignored = findDecisionByRule(again.notes, 'stickinessRule');
  if (ignored !== null) parts.push(noLeaderContactCondition(view, voter, from, ignored));

  const heard = dryRunRaftStep(view, server, { type: 'MessageReceived', from, message }, { stickiness: false });
  const vote = findDecisionByRule(heard.notes, 'voteRule');
  if (vote === null) return parts;

  const byRaft = buildVoteRuleConditions(view, from, server, vote);
  // A rule that says no would still do so once the other obstacles are gone.
  const isOverruled = parts.length > 0 && !vote.outcome && byRaft.every(({ holds }) => holds);
  const overruled = isOverruled
    ? [overruledCondition(view, { server: voter, other: from, decides: 'vote' }, vote)]
    : [];
  return [...parts, ...byRaft, ...overruled];
}

/**
 * Builds Raft's two conditions: the voter has not voted for another server, and the candidate's log is up to date. One
 * that is false is left out if the rule in use does not ask for it.
 */
function buildVoteRuleConditions(
  view: ClusterView,
  candidate: ServerId,
  voter: Server,
  decision: Decision<'voteRule'>,
): WhyNotCondition[] {
  const { values } = decision;
  const isFree = voteIsFree(values);
  const isUpToDate = logIsUpToDate(values);
  const refusesAnyway = !decision.outcome && !view.decide(voter, 'voteRule', { ...values, votedFor: null }).outcome;
  return [
    ...(isFree || !decision.outcome ? [voteFreeCondition(view, candidate, voter.id, values, isFree)] : []),
    ...(isUpToDate || refusesAnyway ? [logUpToDateCondition(candidate, voter.id, values, isUpToDate, decision)] : []),
  ];
}

/** Builds the conditions for a pre-vote. Those about the term and an earlier vote are listed only if they are unmet. */
function buildPreVoteRuleConditions(
  view: ClusterView,
  asker: Asker,
  voter: ServerId,
  decision: Decision<'preVoteRule'>,
): WhyNotCondition[] {
  const { values, outcome } = decision;
  const { id: candidate } = asker;
  const contact = noLeaderContactCondition(view, voter, candidate, decision, leaderIsSilent(values));
  const log = logUpToDateCondition(candidate, voter, values, logIsUpToDate(values), decision);

  if (outcome) return [contact, log].filter(({ holds }) => holds);

  const objection = findVoteObjection(values);
  if (objection === 'olderTerm') {
    const { requestTerm, currentTerm } = values;
    return [termNotOlderCondition(view, candidate, voter, requestTerm, currentTerm, decision), contact, log];
  }
  if (objection === 'voted') return [voteFreeCondition(view, candidate, voter, values, false), contact, log];
  return [contact, log];
}

/** The condition that the voter has not heard from a leader for an election timeout. Waiting satisfies it. */
function noLeaderContactCondition(
  view: ClusterView,
  voter: ServerId,
  candidate: ServerId,
  decision: Decision<'preVoteRule' | 'stickinessRule'>,
  holds = false,
): WhyNotCondition {
  const { sinceContactUs, electionTimeoutUs } = decision.values;
  const leftUs = electionTimeoutUs - (sinceContactUs ?? electionTimeoutUs);
  const clock = view.host(voter)?.clock ?? null;
  const untilUs = localToVirtualTime(clock, view.localUs(voter) + leftUs);
  const leads = view.server(voter)?.role === 'leader';
  const hasRestarted = sinceContactUs !== null && view.server(voter)?.leaderId === null;
  const claim = { key: 'noContact', voter, candidate, leads, hasRestarted, sinceContactUs, electionTimeoutUs } as const;
  const next: ConditionRemedy[] = holds ? [] : [{ kind: 'wait', server: voter, untilUs }];
  return createCondition(claim, decision.rule, holds, { next });
}

/** The failed condition for a request with an outdated term. Its sender must learn the newer term and ask again. */
function termNotOlderCondition(
  view: ClusterView,
  asker: ServerId,
  server: ServerId,
  askedTerm: number,
  currentTerm: number,
  decision: Decision | null,
): WhyNotCondition {
  const claim = { key: 'termNotOlder', asksFor: 'vote', asker, askedTerm, server, currentTerm } as const;
  const next = findInFlightMessageRemedy(
    view,
    server,
    asker,
    (message) => 'term' in message && message.term > askedTerm,
  );
  return createCondition(claim, decision?.rule ?? 'staleRequestRule', false, { next });
}

/** The condition that the voter has not voted for another server in this term. */
function voteFreeCondition(
  view: ClusterView,
  candidate: ServerId,
  voter: ServerId,
  { votedFor, currentTerm }: VoteValues,
  holds: boolean,
): WhyNotCondition {
  const claim = { key: 'voteFree', voter, candidate, votedFor, term: currentTerm } as const;
  const again: ConditionRemedy = {
    kind: 'act',
    actions: [{ do: 'fireTimer', server: candidate, timer: ELECTION_TIMER }],
  };
  return createCondition(claim, 'oneVotePerTerm', holds, { next: holds || !view.isRunning(candidate) ? [] : [again] });
}

/** The condition that the candidate's log is at least as up to date as the voter's. */
function logUpToDateCondition(
  candidate: ServerId,
  voter: ServerId,
  values: VoteValues,
  holds: boolean,
  decision: Decision,
): WhyNotCondition {
  const claim = {
    key: 'upToDate',
    voter,
    candidate,
    candidateLastTerm: values.candidateLastLogTerm,
    candidateLastIndex: values.candidateLastLogIndex,
    lastTerm: values.lastLogTerm,
    lastIndex: values.lastLogIndex,
  } as const;
  return createCondition(claim, decision.rule === 'preVoteRule' ? 'preVoteLogCheck' : 'voteRule', holds);
}

/** Whether the server is really requesting votes at this moment, as opposed to in a hypothetical election. */
function isRequestingVotes(view: ClusterView, asker: Asker): boolean {
  const server = view.server(asker.id);
  if (view.host(asker.id)?.up !== true) return false;
  // A new round of pre-votes has the same term as the last one, but a new list of answers.
  if (asker.role === 'pre-candidate')
    return server?.role === 'pre-candidate' && server.preVotesGranted === asker.preVotesGranted;
  return server?.role === 'candidate' && server.currentTerm === asker.currentTerm;
}

/** The condition that the request has reached the voter and the response has come back. */
function voteArrivedCondition(view: ClusterView, asker: Asker, voter: ServerId, of: VoteKind): WhyNotCondition {
  const { id, currentTerm } = asker;
  const request = of === 'votes' ? 'RequestVoteRequest' : 'PreVoteRequest';
  const response = of === 'votes' ? 'RequestVoteResponse' : 'PreVoteResponse';
  const answers = (message: WireMessage): boolean =>
    message.type === response && 'voteGranted' in message && message.voteGranted && message.term >= currentTerm;
  const asks = (message: WireMessage): boolean =>
    message.type === request && 'term' in message && message.term >= currentTerm;

  const again: ConditionRemedy = { kind: 'act', actions: [{ do: 'fireTimer', server: id, timer: HEARTBEAT_TIMER }] };
  const underWay = [
    ...findInFlightMessageRemedy(view, voter, id, answers),
    ...findInFlightMessageRemedy(view, id, voter, asks),
  ];
  const next = !isRequestingVotes(view, asker) ? [] : underWay.length > 0 ? underWay.slice(0, 1) : [again];

  return createCondition(
    { key: 'voteArrived', voter, candidate: id, of },
    of === 'votes' ? 'repeatVoteRequests' : 'repeatPreVoteRequests',
    false,
    { next },
  );
}

/** What must happen before a candidate or pre-candidate has a majority. */
export interface VoteMajorityAnalysis {
  readonly majority: WhyNotCondition;
  /** A set of voters that would complete the majority, or null if no majority is reachable. */
  readonly chosen: readonly ServerId[] | null;
}

export function analyzeVoteMajority(view: ClusterView, asker: Asker): VoteMajorityAnalysis {
  const { id } = asker;
  const configuration = view.configurationOf(asker);
  const peers = votersOf(configuration).filter((voter) => voter !== id);
  const poll = getPoll(asker);
  const { granted } = poll;
  const requests = new Map(
    dryRunRaftStep(view, asker, { type: 'HeartbeatTimerFired' }).sends.map((s) => [s.to, s.message]),
  );
  const ballots = peers.map((voter) => buildVoteCondition(view, asker, voter, requests.get(voter) ?? null));

  const own = granted.includes(id) ? granted : [...granted, id];
  const open = peers
    .map((voter, index) => ({ id: voter, ballot: ballots[index] }))
    .filter(({ id: voter, ballot }) => !granted.includes(voter) && ballot?.parts.length !== 0)
    .map(({ id: voter, ballot }) => ({ id: voter, effort: estimateEffortToSatisfy(ballot?.parts ?? []) }));
  const chosen = chooseCheapestSufficientSet(
    open,
    (more) => decidePoll(view, asker, { ...poll, granted: [...own, ...more] }).outcome,
  );

  const decision = decidePoll(view, asker, poll);
  const claim = {
    key: 'majority',
    of: poll.of,
    server: id,
    isUnderWay: isRequestingVotes(view, asker),
    tally: tallyVotes(view, asker, poll),
    chosen,
  } as const;
  const majority = createCondition(claim, decision.rule, false, { parts: ballots });
  return { majority, chosen };
}

/** Returns the condition that the candidate's own vote is on disk. Empty if the candidate is not a voter. */
export function ownVotePersistedConditions(view: ClusterView, candidate: Candidate): WhyNotCondition[] {
  if (!isVoter(candidate.configuration, candidate.id)) return [];
  const holds = candidate.votesGranted.includes(candidate.id);
  const next = holds ? [] : findPendingWriteRemedy(view, candidate.id);
  return [createCondition({ key: 'ownVote', server: candidate.id }, 'durableOwnVote', holds, { next })];
}
