import { ELECTION_TIMER, HEARTBEAT_TIMER, type WireMessage } from '../../engine/cluster/types.ts';
import { localToVirtualTime } from '../../engine/simulation/clock.ts';
import { countVotes } from '../../raft/basic/candidate.ts';
import { isVoter, type ServerId } from '../../raft/configuration.ts';
import { countPreVotes } from '../../raft/extensions/pre-vote.ts';
import type { Message, PreVoteRequest, RequestVoteRequest } from '../../raft/messages.ts';
import { logIsUpToDate, type VoteValues, voteIsFree } from '../../raft/rules/basic.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import { leaderIsSilent, type PreVoteValues, requestIsNotOlder, voteWouldBeFree } from '../../raft/rules/extensions.ts';
import { type Decision, decide } from '../../raft/rules.ts';
import { type Candidate, type PreCandidate, peersOf } from '../../raft/server.ts';
import {
  type Condition,
  type ConditionClaim,
  chooseNearest,
  condition,
  effortOf,
  linkedBothWays,
  messageUnderWay,
  type Next,
  running,
  writeUnderWay,
} from './condition.ts';
import { asRunning, decisionIn, type Sight, tryStep } from './sight.ts';

type Asker = PreCandidate | Candidate;
type VoteRequest = RequestVoteRequest | PreVoteRequest;
type VoteKind = Extract<ConditionClaim, { key: 'ballot' }>['of'];

/** What has to happen before a voter votes for `asker`. The asker need not be a candidate yet. */
export function ballotOf(sight: Sight, asker: Asker, voter: ServerId, request: Message | null): Condition {
  const of: VoteKind = asker.role === 'candidate' ? 'votes' : 'preVotes';
  const given = asker.role === 'candidate' ? asker.votesGranted : asker.preVotesGranted;
  const said = asker.role === 'candidate' ? asker.votesRefused : asker.preVotesRefused;
  const refused = said.includes(voter);
  const isUnderWay = isAsking(sight, asker);
  const about = { key: 'ballot', of, voter, candidate: asker.id, isUnderWay, refused } as const;
  if (given.includes(voter) || refused) {
    return condition({ ...about, would: false }, ruleOf(of), given.includes(voter));
  }
  const conditions = isVoteRequest(request) ? wantsOf(sight, asker, voter, request) : [];
  const parts = [
    running(sight, voter),
    ...linkedBothWays(sight, asker.id, voter),
    ...conditions,
    voteArrived(sight, asker, voter, of),
  ];
  const would = parts.every(({ claim, holds }) => holds || claim.key === 'voteArrived');
  return condition({ ...about, would }, ruleOf(of), false, { parts });
}

function isVoteRequest(message: Message | null): message is VoteRequest {
  return message?.type === 'RequestVoteRequest' || message?.type === 'PreVoteRequest';
}

function ruleOf(of: VoteKind): RuleName {
  return of === 'votes' ? 'voteRule' : 'preVoteRule';
}

/** Everything that keeps the voter from agreeing now, by its own decisions. It would only name the first of them. */
function wantsOf(sight: Sight, asker: Asker, voter: ServerId, request: VoteRequest): Condition[] {
  const server = asRunning(sight, voter);
  if (server === null) return [];
  const from = asker.id;
  const { notes } = tryStep(sight, server, { type: 'MessageReceived', from, message: request });
  const preVote = decisionIn(notes, 'preVoteRule');
  if (preVote !== null) return preVoteParts(sight, asker, voter, preVote);
  const stale = decisionIn(notes, 'staleRequestRule');
  const parts = stale === null ? [] : [termNotOlder(sight, from, voter, request.term, server.currentTerm, stale)];
  // A candidate that hears of a newer term starts another election, in the term after that.
  const message = stale === null ? request : { ...request, term: server.currentTerm + 1 };
  const again = tryStep(sight, server, { type: 'MessageReceived', from, message });
  const ignored = decisionIn(again.notes, 'stickinessRule');
  if (ignored !== null) parts.push(noContact(sight, voter, from, ignored));
  const heard = tryStep(sight, server, { type: 'MessageReceived', from, message }, { stickiness: false });
  const vote = decisionIn(heard.notes, 'voteRule');
  return vote === null ? parts : [...parts, ...voteParts(sight, from, voter, vote)];
}

/** The vote and the logs, each by itself. A broken rule can grant the vote whatever they are. */
function voteParts(sight: Sight, candidate: ServerId, voter: ServerId, decision: Decision): Condition[] {
  const values = decision.values as unknown as VoteValues;
  const { outcome } = decision;
  return [
    voteFree(sight, candidate, voter, values, outcome || voteIsFree(values), decision),
    upToDate(candidate, voter, values, outcome || logIsUpToDate(values), decision),
  ];
}

/** The same for a pre-vote. Its term and the vote are listed only if they prevent it. */
function preVoteParts(sight: Sight, asker: Asker, voter: ServerId, decision: Decision): Condition[] {
  const values = decision.values as unknown as PreVoteValues;
  const { outcome } = decision;
  const { id: candidate } = asker;
  const contact = noContact(sight, voter, candidate, decision, outcome || leaderIsSilent(values));
  const log = upToDate(candidate, voter, values, outcome || logIsUpToDate(values), decision);
  if (outcome) return [contact, log];
  if (!requestIsNotOlder(values)) {
    const { requestTerm, currentTerm } = values;
    return [termNotOlder(sight, candidate, voter, requestTerm, currentTerm, decision), contact, log];
  }
  if (!voteWouldBeFree(values)) return [voteFree(sight, candidate, voter, values, false, decision), contact, log];
  return [contact, log];
}

/** The voter has not heard from a leader for an election timeout. Waiting is enough for that. */
function noContact(sight: Sight, voter: ServerId, candidate: ServerId, decision: Decision, holds = false): Condition {
  const { sinceContactUs, electionTimeoutUs } = decision.values as unknown as PreVoteValues;
  const leftUs = electionTimeoutUs - (sinceContactUs ?? electionTimeoutUs);
  const clock = sight.host(voter)?.clock ?? null;
  const untilUs = localToVirtualTime(clock, sight.localUs(voter) + leftUs);
  const claim = { key: 'noContact', voter, candidate, sinceContactUs, electionTimeoutUs } as const;
  const next: Next[] = holds ? [] : [{ kind: 'wait', server: voter, untilUs }];
  return condition(claim, decision.rule, holds, { decision, next });
}

/** The request is of an older term. Its sender hears of the newer term and has to ask again. */
function termNotOlder(
  sight: Sight,
  asker: ServerId,
  server: ServerId,
  askedTerm: number,
  currentTerm: number,
  decision: Decision | null,
): Condition {
  const claim = { key: 'termNotOlder', asksFor: 'vote', asker, askedTerm, server, currentTerm } as const;
  const next = messageUnderWay(sight, server, asker, (message) => 'term' in message && message.term > askedTerm);
  return condition(claim, decision?.rule ?? 'staleRequestRule', false, { decision, next });
}

/** The voter has not voted for another server in this term. */
function voteFree(
  sight: Sight,
  candidate: ServerId,
  voter: ServerId,
  { votedFor, currentTerm }: VoteValues,
  holds: boolean,
  decision: Decision,
): Condition {
  const claim = { key: 'voteFree', voter, candidate, votedFor, term: currentTerm } as const;
  const again: Next = { kind: 'act', actions: [{ do: 'fireTimer', server: candidate, timer: ELECTION_TIMER }] };
  return condition(claim, 'oneVotePerTerm', holds, { decision, next: holds || !sight.runs(candidate) ? [] : [again] });
}

/** The candidate's log is at least as up to date as the voter's. */
function upToDate(
  candidate: ServerId,
  voter: ServerId,
  values: VoteValues,
  holds: boolean,
  decision: Decision,
): Condition {
  const claim = {
    key: 'upToDate',
    voter,
    candidate,
    candidateLastTerm: values.candidateLastLogTerm,
    candidateLastIndex: values.candidateLastLogIndex,
    lastTerm: values.lastLogTerm,
    lastIndex: values.lastLogIndex,
  } as const;
  return condition(claim, decision.rule === 'preVoteRule' ? 'preVoteLogCheck' : 'voteRule', holds, { decision });
}

/** Whether the server is asking for votes at this moment. Otherwise its election is only tried out. */
function isAsking(sight: Sight, { id, role, currentTerm }: Asker): boolean {
  const server = sight.server(id);
  return sight.host(id)?.up === true && server?.role === role && server.currentTerm === currentTerm;
}

/** The request has reached the voter, and the response has come back. */
function voteArrived(sight: Sight, asker: Asker, voter: ServerId, of: VoteKind): Condition {
  const { id, currentTerm } = asker;
  const request = of === 'votes' ? 'RequestVoteRequest' : 'PreVoteRequest';
  const response = of === 'votes' ? 'RequestVoteResponse' : 'PreVoteResponse';
  const answers = (message: WireMessage): boolean =>
    message.type === response && 'voteGranted' in message && message.voteGranted && message.term >= currentTerm;
  const asks = (message: WireMessage): boolean =>
    message.type === request && 'term' in message && message.term >= currentTerm;
  const again: Next = { kind: 'act', actions: [{ do: 'fireTimer', server: id, timer: HEARTBEAT_TIMER }] };
  const underWay = [...messageUnderWay(sight, voter, id, answers), ...messageUnderWay(sight, id, voter, asks)];
  const next = !isAsking(sight, asker) ? [] : underWay.length > 0 ? underWay.slice(0, 1) : [again];
  return condition(
    { key: 'voteArrived', voter, candidate: id, of },
    of === 'votes' ? 'repeatVoteRequests' : 'repeatPreVoteRequests',
    false,
    { next },
  );
}

/** What has to happen before a candidate or pre-candidate has a majority. */
export interface MajorityNeeds {
  readonly majority: Condition;
  readonly ballots: readonly Condition[];
  /** The voters that would be enough. Null if no majority can be reached. */
  readonly chosen: readonly ServerId[] | null;
  /** The request that each voter gets. */
  readonly requests: ReadonlyMap<ServerId, Message>;
}

/** Whether these votes would be enough, or these pre-votes. */
function count({ role, configuration }: Asker, votes: readonly ServerId[]): Decision {
  return role === 'candidate'
    ? decide('electionRule', countVotes(configuration, votes))
    : decide('preVoteMajorityRule', countPreVotes(configuration, votes));
}

export function pollOf(sight: Sight, asker: Asker): MajorityNeeds {
  const { id, configuration } = asker;
  const granted = asker.role === 'candidate' ? asker.votesGranted : asker.preVotesGranted;
  const requests = new Map(tryStep(sight, asker, { type: 'HeartbeatTimerFired' }).sends.map((s) => [s.to, s.message]));
  const ballots = peersOf(asker).map((voter) => ballotOf(sight, asker, voter, requests.get(voter) ?? null));
  const own = granted.includes(id) ? granted : [...granted, id];
  const open = peersOf(asker)
    .map((voter, place) => ({ id: voter, ballot: ballots[place] }))
    .filter(({ id: voter, ballot }) => !granted.includes(voter) && ballot?.parts.length !== 0)
    .map(({ id: voter, ballot }) => ({ id: voter, effort: effortOf(ballot?.parts ?? []) }));
  const chosen = chooseNearest(open, (more) => count(asker, [...own, ...more]).outcome);
  const decision = count(asker, granted);
  const claim = {
    key: 'majority',
    of: asker.role === 'candidate' ? 'votes' : 'preVotes',
    server: id,
    isUnderWay: isAsking(sight, asker),
    given: granted,
    voters: configuration.voters,
    old: configuration.old,
    chosen,
  } as const;
  const majority = condition(claim, decision.rule, false, { decision, parts: ballots });
  return { majority, ballots, chosen, requests };
}

/** The candidate's own vote is on its disk. */
export function ownVote(sight: Sight, candidate: Candidate): Condition[] {
  if (!isVoter(candidate.configuration, candidate.id)) return [];
  const holds = candidate.votesGranted.includes(candidate.id);
  const next = holds ? [] : writeUnderWay(sight, candidate.id);
  return [condition({ key: 'ownVote', server: candidate.id }, 'durableOwnVote', holds, { next })];
}
