import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterRun, TraceEvent } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Role } from '#raft/server.ts';

/**
 * What the latest step of a run did. Raft's trace events say so where there are any. A step of edited code that departs
 * from Raft has none, so its state and its reply are read instead.
 */

export interface RoleChange {
  readonly server: ServerId;
  readonly to: Role;
  readonly term: number;
}

/** A new election counts too, although the role stays the same. A crash or an edit by hand does not. */
export function listRoleChanges({ events, record }: ClusterRun): RoleChange[] {
  const changes: RoleChange[] = [];
  for (const { server, fact } of events) {
    if (fact.type === 'RoleChanged' && server !== null) changes.push({ server, to: fact.to, term: fact.term });
  }

  const before = getRaftState(record.before);
  const state = record.after?.state;
  if (before === null || state?.kind !== 'server' || state.program === undefined) return changes;
  if (changes.length > 0 || record.action?.do === 'tell') return changes;

  const { id, role, currentTerm } = state.raft;
  const isNew = role !== before.role || (role !== 'follower' && currentTerm !== before.currentTerm);
  return isNew ? [{ server: id, to: role, term: currentTerm }] : [];
}

interface Ballot {
  readonly voter: ServerId;
  readonly candidate: ServerId;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly isGranted: boolean;
  /** The decision, or else the sending of the reply. */
  readonly event: TraceEvent;
}

const BALLOT_EVENTS = ['VoteDecided', 'PreVoteDecided', 'VoteWithheld', 'CandidateIgnored', 'StaleRequestRefused'];

/** Returns how a server has answered a request for its vote or pre-vote. Null for any other step. */
export function findBallot({ events, record: { envelope } }: ClusterRun): Ballot | null {
  if (envelope === null) return null;
  const { from, to, message } = envelope;
  if (message.type !== 'RequestVoteRequest' && message.type !== 'PreVoteRequest') return null;

  const request = { voter: to, candidate: from, term: message.term, isPreVote: message.type === 'PreVoteRequest' };
  const decided = events.findLast(({ fact }) => BALLOT_EVENTS.includes(fact.type));
  if (decided !== undefined)
    return { ...request, isGranted: 'granted' in decided.fact && decided.fact.granted, event: decided };

  for (const event of events) {
    const reply = event.fact.type === 'MessageSent' ? event.fact.envelope.message : null;
    if (reply !== null && 'voteGranted' in reply) return { ...request, isGranted: reply.voteGranted, event };
  }
  return null;
}
