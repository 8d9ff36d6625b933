import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { isLinkOpen } from '#engine/simulation/links.ts';
import type { Address } from '#engine/simulation/types.ts';
import { voteValues } from '#raft/basic/request-vote.ts';
import { isQuorum, votersOf } from '#raft/configuration.ts';
import type { AppendEntriesRequest, PreVoteRequest, RequestVoteRequest } from '#raft/messages.ts';
import { findVoteObjection } from '#raft/rules/votes.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getRequestOutcome } from './exchanges.ts';
import { type EntrySpan, findFact, getReceived, type StoryStep } from './story-step.ts';

/** What speaks against a request, with the values compared. `theirs` is the sender's value, `own` the receiver's. */
export type Objection =
  | { readonly kind: 'olderTerm'; readonly theirs: number; readonly own: number }
  /** With `isOutdated`, the candidate's log has changed since it sent the request. */
  | {
      readonly kind: 'olderLog' | 'shorterLog';
      readonly theirs: number;
      readonly own: number;
      readonly isOutdated?: true;
    }
  | { readonly kind: 'otherEntry'; readonly index: number; readonly theirs: number; readonly own: number }
  | { readonly kind: 'missingEntry'; readonly index: number }
  | { readonly kind: 'voted'; readonly votedFor: Address }
  | { readonly kind: 'votedForItself' | 'hearsLeader' | 'leads' | 'justStarted' | 'lostDisk' };

/**
 * Returns the first of Raft's objections to the request that a step received, whether or not the server heeded it.
 * Null if there is none.
 */
export function findObjection(step: StoryStep): Objection | null {
  const message = getReceived(step)?.message;
  const server = getRaftState(step.before);
  if (message === undefined || server === null || !message.type.endsWith('Request') || !('term' in message))
    return null;
  if (findFact(step, 'CandidateIgnored') !== undefined) return explainLoyalty(server);
  if (message.term < server.currentTerm) return { kind: 'olderTerm', theirs: message.term, own: server.currentTerm };
  if (message.type === 'AppendEntriesRequest') return findLogMismatch(message, server);
  if (message.type !== 'RequestVoteRequest' && message.type !== 'PreVoteRequest') return null;
  if (findFact(step, 'VoteWithheld') !== undefined) return { kind: 'lostDisk' };
  // The only other clause of the pre-vote rule is that the leader is silent.
  const hearsLeader = findFact(step, 'PreVoteDecided')?.granted === false && !step.differsFromEngine;
  const objection = explainVote(message, server) ?? (hearsLeader ? explainLoyalty(server) : null);
  const isAboutLog = objection?.kind === 'olderLog' || objection?.kind === 'shorterLog';
  return isAboutLog && hasLogChanged(message, step) ? { ...objection, isOutdated: true } : objection;
}

function hasLogChanged(request: RequestVoteRequest | PreVoteRequest, step: StoryStep): boolean {
  const log = listRaftStates(step).find(({ id }) => id === request.candidateId)?.log;
  return log !== undefined && (log.lastIndex !== request.lastLogIndex || log.lastTerm !== request.lastLogTerm);
}

/** With leases, a server that starts must assume that it heard from a leader just before it crashed. */
function explainLoyalty({ role, leaderId }: Server): Objection {
  if (role === 'leader') return { kind: 'leads' };
  return { kind: leaderId === null ? 'justStarted' : 'hearsLeader' };
}

function explainVote(request: RequestVoteRequest | PreVoteRequest, voter: Server): Objection | null {
  const { id, currentTerm, votedFor, log } = voter;
  const kind = findVoteObjection(voteValues(voter, request));
  switch (kind) {
    case 'olderTerm':
      return { kind, theirs: request.term, own: currentTerm };
    case 'voted':
      return votedFor === null || votedFor === id ? { kind: 'votedForItself' } : { kind, votedFor };
    case 'olderLog':
      return { kind, theirs: request.lastLogTerm, own: log.lastTerm };
    case 'shorterLog':
      return { kind, theirs: request.lastLogIndex, own: log.lastIndex };
    case null:
      return null;
  }
}

function findLogMismatch(
  { prevLogIndex: index, prevLogTerm }: AppendEntriesRequest,
  { log }: Server,
): Objection | null {
  if (index > log.lastIndex) return { kind: 'missingEntry', index };
  const own = log.termAt(index) ?? prevLogTerm;
  return own === prevLogTerm ? null : { kind: 'otherEntry', index, theirs: prevLogTerm, own };
}

export function isLogMismatch(step: StoryStep): boolean {
  const kind = findObjection(step)?.kind;
  return kind === 'missingEntry' || kind === 'otherEntry';
}

/** Returns whether a server refuses a request, or ignores a candidate. */
export function isRefusal(step: StoryStep): boolean {
  return getRequestOutcome(step) === 'refused' || findFact(step, 'CandidateIgnored') !== undefined;
}

/**
 * Returns whether the term has rival candidates, and none can win even with all free votes that it can reach. Candidates
 * whose messages cannot reach each other are no rivals: the network is why they fail.
 */
export function isSplitVote(step: StoryStep, term: number): boolean {
  const running = step.hosts.filter(({ up }) => up).flatMap((host) => getRaftState(host) ?? []);
  const inTerm = running.filter(({ currentTerm }) => currentTerm === term);
  const candidates = inTerm.filter(({ role }) => role === 'candidate');
  const canWin = ({ id, configuration }: Server): boolean =>
    votersOf(configuration).length === 0 || isQuorum(configuration, listPossibleVoters(step, id, term));

  const hasRivals = candidates.some((one) =>
    candidates.some(({ id }) => id !== one.id && isLinkOpen(step, one.id, id)),
  );
  return hasRivals && !inTerm.some(({ role }) => role === 'leader') && !candidates.some(canWin);
}

/** Returns the servers that have voted for a candidate in a term, or still can. */
export function listPossibleVoters(step: StoryStep, candidate: Address, term: number): Address[] {
  const voters = step.hosts.filter((host) => {
    const server = getRaftState(host);
    if (server === null) return false;
    if (server.currentTerm === term && server.votedFor !== null) return server.votedFor === candidate;
    // A server that has moved on may have voted in this term, and nothing says for whom.
    return server.currentTerm > term || (host.up && isLinkOpen(step, candidate, server.id));
  });
  return voters.map(({ address }) => address);
}

/** Returns the entries at the start of a span that were committed before a step, or null if there are none. */
export function findCommittedPart({ commitments }: Timeline, step: number, span: EntrySpan): EntrySpan | null {
  const latest = commitments.at(step - 1);
  const isCommitted = (index: number): boolean => {
    let point = latest;
    while (point !== null && index < point.log.baseIndex) point = point.before;
    return point !== null && index <= point.index && point.log.termAt(index) === span.log.termAt(index);
  };
  let last = span.first - 1;
  while (last < span.last && isCommitted(last + 1)) last++;
  return last < span.first ? null : { ...span, last };
}
