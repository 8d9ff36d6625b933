import { isAgainstRaft } from '#timeline/decisions.ts';
import { getRequestOutcome } from '../exchanges.ts';
import {
  getLeaderCommit,
  getLogChange,
  getReceived,
  getServerStates,
  isWrongStep,
  type StoryStep,
} from '../story-step.ts';
import { getDeliveryKind } from './messages.ts';
import type { Statement } from './types.ts';

/** Reads the routine changes of a step that goes against Raft or violates an invariant. */
export function readDetails(step: StoryStep): Statement[] {
  if (!isWrongStep(step)) return [];
  const readers = [
    readHeartbeat,
    readUnheededReply,
    readStateChanges,
    readAcknowledgement,
    readMatchIndex,
    readEarlyAnswer,
  ];
  return readers.flatMap((read) => read(step));
}

function readHeartbeat(step: StoryStep): Statement[] {
  const envelope = getReceived(step);
  if (envelope?.message.type !== 'AppendEntriesRequest' || envelope.message.entries.count > 0) return [];
  // The arrival of a late one is told anyway.
  const isNews = step.transit?.isLate === false && getRequestOutcome(step) === 'accepted';
  return isNews ? [{ kind: 'acceptsHeartbeat', leader: envelope.from }] : [];
}

/**
 * Reads the arrival of a reply that no other statement tells of, because it changes nothing: a refused pre-vote whose
 * newer term is not adopted, or a vote that edited code does not count. The note on the step refers to this arrival.
 */
function readUnheededReply(step: StoryStep): Statement[] {
  const envelope = getReceived(step);
  const server = getServerStates(step)?.is;
  // An unusual arrival is told anyway.
  if (envelope === null || server === undefined || getDeliveryKind(step) !== 'punctual') return [];

  const { from, message } = envelope;
  const { difference } = step;
  const keepsOldTerm = message.type === 'PreVoteResponse' && !message.voteGranted && message.term > server.currentTerm;
  const isMiscounted = 'voteGranted' in message && difference?.kind === 'variable' && difference.name === 'votes';
  return keepsOldTerm || isMiscounted ? [{ kind: 'receives', from, message, manner: 'punctual' }] : [];
}

function readStateChanges(step: StoryStep): Statement[] {
  const states = getServerStates(step);
  if (states === null) return [];
  const { was, is } = states;

  const statements: Statement[] = [];
  if (is.votedFor === null && was.votedFor !== null && was.currentTerm === is.currentTerm)
    statements.push({ kind: 'forgetsVote', term: is.currentTerm });
  if (getReceived(step) !== null && getLeaderCommit(step) === null && is.commitIndex !== was.commitIndex)
    statements.push({ kind: 'movesCommitIndex', before: was.commitIndex, index: is.commitIndex });
  return statements;
}

function readAcknowledgement(step: StoryStep): Statement[] {
  const request = getReceived(step)?.message;
  const reply = step.sent.at(-1)?.message;
  if (request?.type !== 'AppendEntriesRequest' || reply?.type !== 'AppendEntriesResponse' || !reply.success) return [];
  // A reply that ends at the last appended entry would only repeat the statement about that append.
  const isNews = reply.matchIndex !== getLogChange(step).added?.last && reply.matchIndex > 0;
  return isNews ? [{ kind: 'acknowledges', index: reply.matchIndex }] : [];
}

function readMatchIndex(step: StoryStep): Statement[] {
  const { was, is } = getServerStates(step) ?? {};
  const follower = getReceived(step)?.from;
  if (was?.role !== 'leader' || is?.role !== 'leader' || follower === undefined) return [];

  const index = is.matchIndex[follower] ?? 0;
  // A leader starts a new member at 0, whatever that server has just acknowledged.
  if (index === 0 && is.configurationIndex !== was.configurationIndex) return [];

  // The copies are not in doubt where only the commit is wrong.
  const isWrongCommit = step.facts.some((fact) => fact.type === 'CommitDecided' && isAgainstRaft(fact.decision));
  const isInDoubt =
    (step.differsFromEngine && !isWrongCommit) ||
    step.violations.some(({ invariant }) => invariant === 'matchIndexIsTrue');
  return isInDoubt && index !== (was.matchIndex[follower] ?? 0) ? [{ kind: 'movesMatchIndex', follower, index }] : [];
}

function readEarlyAnswer(step: StoryStep): Statement[] {
  if (!step.differsFromEngine || getLeaderCommit(step) !== null) return [];

  for (const { to, message } of step.sent) {
    if (message.type !== 'ClientResponse' || message.status !== 'ok' || message.read !== undefined) continue;
    // A client numbers its commands from 1 upwards, and its session requests from 0 downwards.
    return [{ kind: 'answersEarly', client: to, isSessionRequest: message.request <= 0 }];
  }
  return [];
}
