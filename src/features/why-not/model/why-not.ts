import { findTermAt, hasEntry, type LogMoment } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { assertNever } from '#base/assert.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterSpec, World } from '#engine/cluster/types.ts';
import { type AppliedRequest, findAppliedRequest } from '#languages/driver/model/preconditions/applied-request.ts';
import { buildVoteCondition } from '#languages/driver/model/preconditions/ballot.ts';
import { clientResponseConditions } from '#languages/driver/model/preconditions/client-answer.ts';
import {
  type ConditionClaimKey,
  serverRunningCondition,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import {
  evaluateElectionProspect,
  evaluateNextElectionProspect,
} from '#languages/driver/model/preconditions/election.ts';
import { findCurrentOrNextLeader } from '#languages/driver/model/preconditions/leadership.ts';
import {
  entryApplyConditions,
  entryCommitConditions,
  entryStoreConditions,
  isEntryCommittedOnAnyServer,
} from '#languages/driver/model/preconditions/replication.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { ClusterView, dryRunRaftStep, simulateBecomingCandidate } from '#timeline/cluster-view.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findClosestElection } from './obstacle.ts';
import { leaveScript } from './trial-start.ts';

/**
 * Builds the question about a log index: about the leader's entry there, or else the one with the newest term. If that
 * is committed but the leader does not know it, asks why the leader has not applied it. Null if no server has an entry
 * there.
 */
export function createQuestionForLogIndex(moment: LogMoment, index: number): WhyNotQuestion | null {
  const { world } = moment;
  const servers = listRaftStates(world);
  const leader = findCurrentLeader(world)?.raft ?? null;
  const findTerm = ({ log }: Server): number | undefined => findTermAt(moment, log, index);
  const term =
    (leader === null ? undefined : findTerm(leader)) ?? Math.max(0, ...servers.map((server) => findTerm(server) ?? 0));
  if (term === 0) return null;
  const isCommittedSomewhere = servers.some(
    (server) => server.commitIndex >= index && hasEntry(server.log, { index, term }),
  );
  if (isCommittedSomewhere && leader !== null && leader.commitIndex < index) {
    return { kind: 'apply', server: leader.id, index, term };
  }
  return { kind: 'commit', index, term };
}

/** Why something has not happened: its preconditions, in the order in which they become true. */
export interface WhyNotAnswer {
  readonly question: WhyNotQuestion;
  /** True if it has in fact happened. */
  readonly happened: boolean;
  readonly conditions: readonly WhyNotCondition[];
}

/**
 * Answers a question about one moment of a run. For a question about a client's request, `applied` says whether a
 * leader has already answered it.
 */
export function answerWhyNotQuestion(
  spec: ClusterSpec,
  world: World,
  question: WhyNotQuestion,
  applied: AppliedRequest | null = null,
): WhyNotAnswer {
  const free = leaveScript({ spec, world });
  const view = new ClusterView(free.spec, free.world);
  const happened = hasHappened(view, question);
  return {
    question,
    happened,
    conditions: happened ? [] : markLaterConditions(buildConditions(view, question, applied)),
  };
}

/** The claims that read the leader's state. */
const CLAIMS_ABOUT_LEADER: readonly ConditionClaimKey[] = [
  ...(['holdsEntry', 'ownTermEntry', 'stored', 'acknowledged', 'written', 'isSentTo', 'arrived', 'allowed'] as const),
  ...(['termNotOlder', 'committed', 'takesCommands', 'termCommitted', 'confirmed', 'answers', 'knowsLeader'] as const),
];

/** Without a leader that can stay, the conditions after the election are evaluated for the next one. */
function markLaterConditions(
  conditions: readonly WhyNotCondition[],
  onceLeader: ServerId | null = null,
): readonly WhyNotCondition[] {
  let next = onceLeader;
  return conditions.map((condition) => {
    const { claim, holds, parts } = condition;
    if (claim.key === 'leads') {
      if (!holds && claim.server !== claim.deposed) next = claim.server;
      return condition;
    }
    const later = next !== null && CLAIMS_ABOUT_LEADER.includes(claim.key) ? { onceLeader: next } : {};
    return { ...condition, ...later, parts: markLaterConditions(parts, next) };
  });
}

/** Answers a question at a step of a timeline, whose history it reads where the state does not tell enough. */
export function answerWhyNotAt(timeline: Timeline, step: number, question: WhyNotQuestion): WhyNotAnswer {
  const world = timeline.worldAt(step);
  const applied = question.kind === 'answer' ? findAppliedRequest(timeline, world, question) : null;
  return answerWhyNotQuestion(timeline.spec, world, question, applied);
}

function hasHappened(view: ClusterView, question: WhyNotQuestion): boolean {
  switch (question.kind) {
    case 'commit':
      return isEntryCommittedOnAnyServer(view, question.index, question.term);
    case 'lead':
      return view.server(question.server)?.role === 'leader';
    case 'anyLeader':
      return findCurrentLeader(view.world) !== null;
    case 'stand':
      return view.server(question.server)?.role === 'candidate';
    case 'vote':
      return hasVoted(view, question.voter, question.candidate);
    case 'store': {
      const server = view.server(question.server);
      return server !== null && hasEntry(server.log, question);
    }
    case 'apply': {
      const server = view.server(question.server);
      return server !== null && server.lastApplied >= question.index;
    }
    case 'answer': {
      const [waiting] = clientResponseConditions(view, question.client, question.request);
      return waiting?.claim.key === 'waiting' && waiting.claim.outcome === 'ok';
    }
    default:
      return assertNever(question);
  }
}

function hasVoted(view: ClusterView, voter: ServerId, candidate: ServerId): boolean {
  const its = view.server(voter);
  const theirs = view.server(candidate);
  if (its === null || theirs === null) return false;
  // A vote that has been counted stays, although the voter may have gone on to a later term.
  if ('votesGranted' in theirs && theirs.votesGranted.includes(voter)) return true;
  return its.votedFor === candidate && its.currentTerm === theirs.currentTerm;
}

function buildConditions(
  view: ClusterView,
  question: WhyNotQuestion,
  applied: AppliedRequest | null,
): readonly WhyNotCondition[] {
  switch (question.kind) {
    case 'commit':
      return entryCommitConditions(view, question.index, question.term);
    case 'lead': {
      const prospect = evaluateElectionProspect(view, question.server);
      return prospect === null ? [] : [...prospect.starting, ...prospect.winning];
    }
    case 'anyLeader':
      // The list is about the same server as the short answer, unless no running server may start an election.
      return (
        findClosestElection(view)?.conditions ?? findCurrentOrNextLeader(view).conditions.flatMap(({ parts }) => parts)
      );
    case 'stand':
      return evaluateElectionProspect(view, question.server)?.starting ?? [];
    case 'vote':
      return voteConditions(view, question.voter, question.candidate);
    case 'store':
      return entryStoreConditions(view, question.server, question.index, question.term);
    case 'apply':
      return entryApplyConditions(view, question.server, question.index, question.term);
    case 'answer':
      return clientResponseConditions(view, question.client, question.request, applied);
    default:
      return assertNever(question);
  }
}

/** Returns the conditions for a voter to vote for a server, which must first be a candidate. */
function voteConditions(view: ClusterView, voter: ServerId, candidate: ServerId): readonly WhyNotCondition[] {
  const server = view.server(candidate);
  if (server === null) return [];

  const isCandidate = server.role === 'candidate' && !server.votesRefused.includes(voter);
  const prospect =
    server.role === 'candidate'
      ? evaluateNextElectionProspect(view, candidate)
      : evaluateElectionProspect(view, candidate);
  const before = isCandidate ? [serverRunningCondition(view, candidate)] : (prospect?.starting ?? []);
  const asker = isCandidate ? server : simulateBecomingCandidate(view, server);
  if (asker.role !== 'candidate') return before;

  const request = dryRunRaftStep(view, asker, { type: 'HeartbeatTimerFired' }).sends.find(({ to }) => to === voter);
  const { parts } = buildVoteCondition(view, asker, voter, request?.message ?? null);

  // A vote counts as given before its response arrives. Only a candidate with an outdated term needs a response first,
  // to learn the newer term and start another election.
  const isOlder = parts.some(({ claim, holds }) => claim.key === 'termNotOlder' && !holds);
  if (!isOlder) return [...before, ...parts.filter(({ claim }) => !(claim.key === 'linked' && claim.from === voter))];
  const again = (evaluateNextElectionProspect(view, candidate)?.starting ?? []).filter(({ holds }) => !holds);
  return [...before, ...parts.slice(0, -1), ...again, ...parts.slice(-1)];
}
