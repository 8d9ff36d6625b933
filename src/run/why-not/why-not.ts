import { assertNever } from '../../base/assert.ts';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import type { ClusterSpec, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { ServerId } from '../../raft/configuration.ts';
import { ballotOf } from './ballot.ts';
import { answerConditions } from './client-answer.ts';
import { type Condition, running } from './condition.ts';
import { asCandidate, prospectAnew, prospectOf } from './election.ts';
import { leadershipIn } from './leadership.ts';
import { applyConditions, commitConditions, hasEntry, isCommitted, storeConditions } from './replication.ts';
import { Sight, tryStep } from './sight.ts';

/** Something that has not happened, and that a user can ask about. */
export type WhyNotQuestion =
  /** The entry is not committed. */
  | { readonly kind: 'commit'; readonly index: number; readonly term: number }
  /** The server does not lead. */
  | { readonly kind: 'lead'; readonly server: ServerId }
  | { readonly kind: 'anyLeader' }
  /** The server did not become a candidate. */
  | { readonly kind: 'stand'; readonly server: ServerId }
  /** The voter has not given its vote to this server. */
  | { readonly kind: 'vote'; readonly voter: ServerId; readonly candidate: ServerId }
  /** The server does not have the entry. */
  | { readonly kind: 'store'; readonly server: ServerId; readonly index: number; readonly term: number }
  /** The server has not applied the entry. */
  | { readonly kind: 'apply'; readonly server: ServerId; readonly index: number; readonly term: number }
  /** The client has no answer. */
  | { readonly kind: 'answer'; readonly client: Address; readonly request: number };

/**
 * What somebody means who asks about an index: the leader's entry there, or else the one of the newest term. Where that is
 * committed and the leader does not know it, the leader is what the question is about. Null if nobody has an entry there.
 */
export function entryQuestion(world: World, index: number): WhyNotQuestion | null {
  const servers = world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  const leader = findCurrentLeader(world)?.raft ?? null;
  const term = leader?.log.termAt(index) ?? Math.max(0, ...servers.map(({ log }) => log.termAt(index) ?? 0));
  if (term === 0) return null;
  const isCommittedSomewhere = servers.some((server) => server.commitIndex >= index && hasEntry(server, index, term));
  if (isCommittedSomewhere && leader !== null && leader.commitIndex < index) {
    return { kind: 'apply', server: leader.id, index, term };
  }
  return { kind: 'commit', index, term };
}

/** Why something has not happened: the conditions for it, in the order in which they come true. */
export interface WhyNot {
  readonly question: WhyNotQuestion;
  /** Whether it has happened after all. */
  readonly happened: boolean;
  readonly conditions: readonly Condition[];
}

/** Answers a question about one moment of a run. `SinceWhen` finds since when each condition has been as it is. */
export function whyNot(spec: ClusterSpec, world: World, question: WhyNotQuestion): WhyNot {
  const sight = new Sight(spec, world);
  const happened = hasHappened(sight, question);
  return { question, happened, conditions: happened ? [] : conditionsOf(sight, question) };
}

/** Whether it has happened. */
function hasHappened(sight: Sight, question: WhyNotQuestion): boolean {
  switch (question.kind) {
    case 'commit':
      return isCommitted(sight, question.index, question.term);
    case 'lead':
      return sight.server(question.server)?.role === 'leader';
    case 'anyLeader':
      return findCurrentLeader(sight.world) !== null;
    case 'stand':
      return sight.server(question.server)?.role === 'candidate';
    case 'vote':
      return hasVoted(sight, question.voter, question.candidate);
    case 'store': {
      const server = sight.server(question.server);
      return server !== null && hasEntry(server, question.index, question.term);
    }
    case 'apply': {
      const server = sight.server(question.server);
      return server !== null && server.lastApplied >= question.index;
    }
    case 'answer': {
      const [waiting] = answerConditions(sight, question.client, question.request);
      return waiting?.claim.key === 'waiting' && waiting.claim.outcome === 'ok';
    }
    default:
      return assertNever(question);
  }
}

function hasVoted(sight: Sight, voter: ServerId, candidate: ServerId): boolean {
  const [its, theirs] = [sight.server(voter), sight.server(candidate)];
  return its !== null && theirs !== null && its.votedFor === candidate && its.currentTerm === theirs.currentTerm;
}

function conditionsOf(sight: Sight, question: WhyNotQuestion): readonly Condition[] {
  switch (question.kind) {
    case 'commit':
      return commitConditions(sight, question.index, question.term);
    case 'lead': {
      const prospect = prospectOf(sight, question.server);
      return prospect === null ? [] : [...prospect.starting, ...prospect.winning];
    }
    case 'anyLeader':
      return leadershipIn(sight).conditions.flatMap(({ parts }) => parts);
    case 'stand':
      return prospectOf(sight, question.server)?.starting ?? [];
    case 'vote':
      return voteConditions(sight, question.voter, question.candidate);
    case 'store':
      return storeConditions(sight, question.server, question.index, question.term);
    case 'apply':
      return applyConditions(sight, question.server, question.index, question.term);
    case 'answer':
      return answerConditions(sight, question.client, question.request);
    default:
      return assertNever(question);
  }
}

/** Why a voter has not voted for a server. That server has to be a candidate first. */
function voteConditions(sight: Sight, voter: ServerId, candidate: ServerId): readonly Condition[] {
  const server = sight.server(candidate);
  if (server === null) return [];
  const isCandidate = server.role === 'candidate' && !server.votesRefused.includes(voter);
  const prospect = server.role === 'candidate' ? prospectAnew(sight, candidate) : prospectOf(sight, candidate);
  const before = isCandidate ? [running(sight, candidate)] : (prospect?.starting ?? []);
  const asker = isCandidate ? server : asCandidate(sight, server);
  if (asker.role !== 'candidate') return before;
  const request = tryStep(sight, asker, { type: 'HeartbeatTimerFired' }).sends.find(({ to }) => to === voter);
  const { parts } = ballotOf(sight, asker, voter, request?.message ?? null);
  // The vote counts as given before its response arrives. Only a candidate of an older term needs a response first: it
  // has to hear of the newer term and start another election.
  const isOlder = parts.some(({ claim, holds }) => claim.key === 'termNotOlder' && !holds);
  if (!isOlder) return [...before, ...parts.filter(({ claim }) => !(claim.key === 'linked' && claim.from === voter))];
  const again = (prospectAnew(sight, candidate)?.starting ?? []).filter(({ holds }) => !holds);
  return [...before, ...parts.slice(0, -1), ...again, ...parts.slice(-1)];
}
