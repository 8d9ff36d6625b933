import { isClient } from '#engine/simulation/types.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import type { Server } from '#raft/server.ts';
import { getRequestOutcome, isReply } from '../exchanges.ts';
import {
  changesLog,
  changesTermOrRole,
  findFact,
  getCarriedEntries,
  getReceived,
  getSenderChange,
  getServerStates,
  runsEditedCode,
  type StoryStep,
} from '../story-step.ts';
import type { DeliveryKind, Statement } from './types.ts';

/** Reads that the network loses, delays, duplicates or shortens a message. */
export function readMishap(step: StoryStep): Statement[] {
  if (step.transit === null) return [];
  const { from, to, message } = step.transit.envelope;

  switch (step.transit.fate) {
    case 'received':
      return [];
    case 'delayed':
      // A line delays the copy of every message that it duplicates.
      return step.transit.envelope.copy > 0 ? [] : [{ kind: 'delayed', from, message }];
    case 'duplicated':
      return [{ kind: 'duplicated', from, message }];
    case 'shortened':
      return [{ kind: 'shortened', from, entries: getCarriedEntries(message) }];
    case 'lost':
      if (isReply(message)) return [{ kind: 'replyLost', to }];
      return [{ kind: 'lost', from, message, isReceiverDown: findFact(step, 'MessageLost')?.reason === 'down' }];
  }
}

export function getDeliveryKind(step: StoryStep): DeliveryKind {
  if (step.transit === null) return 'punctual';
  const { envelope, isLate, isRepeat, wasQueued, isByUser } = step.transit;
  if (isRepeat === true) return 'repeated';
  if (wasQueued === true) return 'queued';

  // The commands of a burst overtake each other all the time, and so do their answers.
  const involvesClient = isClient(envelope.from) || isClient(envelope.to);
  if (isLate && (isByUser === true || !involvesClient)) return 'late';
  return getSenderChange(step) ?? 'punctual';
}

/** Reads what a server makes of a message that changes neither its term, its role nor its log. */
export function readQuietOutcome(step: StoryStep): Statement[] {
  const envelope = getReceived(step);
  const states = getServerStates(step);
  if (envelope === null || states === null || changesLog(step) || changesTermOrRole(step)) return [];
  const { from, message } = envelope;
  const { was, is } = states;

  // Edited code can leave a message without effect and never look at its term.
  const isOfOldTerm = 'term' in message && message.term < was.currentTerm;
  if (isOfOldTerm && !step.differsFromEngine && step.difference === null)
    return [runsEditedCode(step) ? UNAFFECTED : { kind: 'unaffected', cause: 'oldTerm' }];
  if (message.type === 'AppendEntriesRequest' && getRequestOutcome(step) === 'accepted')
    return [readKeptLog(message, is)];
  if (message.type === 'RequestVoteResponse' && message.voteGranted) return [readVoteCount(from, was, is)];

  const isAcknowledgement = message.type === 'AppendEntriesResponse' && message.success;
  return [isAcknowledgement ? readCopyCount(from, message.matchIndex, was, is) : UNAFFECTED];
}

const UNAFFECTED: Statement = { kind: 'unaffected', cause: 'other' };
const ALREADY_COUNTED: Statement = { kind: 'unaffected', cause: 'alreadyCounted' };

function readKeptLog(request: AppendEntriesRequest, { log }: Server): Statement {
  const lastCovered = request.prevLogIndex + request.entries.count;
  const first = Math.max(lastCovered, log.baseIndex) + 1;
  if (first <= log.lastIndex) return { kind: 'keeps', entries: { log, first, last: log.lastIndex } };
  if (request.prevLogIndex < log.baseIndex && lastCovered <= log.baseIndex)
    return { kind: 'snapshotCovers', index: log.baseIndex };

  const entries = getCarriedEntries(request);
  const isStored = entries !== null && entries.log.termAt(lastCovered) === log.termAt(lastCovered);
  return isStored ? { kind: 'alreadyStores', entries } : UNAFFECTED;
}

function readVoteCount(voter: number, was: Server, is: Server): Statement {
  const countVotes = (server: Server): number =>
    server.role === 'candidate' || server.role === 'leader'
      ? server.votesGranted.filter((id) => id === voter).length
      : 0;

  if (was.role === 'candidate' && countVotes(is) > countVotes(was)) return { kind: 'countsReply' };
  if (countVotes(was) > 0) return ALREADY_COUNTED;
  return was.role === 'candidate' ? UNAFFECTED : { kind: 'unaffected', cause: 'electionOver' };
}

function readCopyCount(follower: number, acknowledged: number, was: Server, is: Server): Statement {
  if (was.role !== 'leader' || is.role !== 'leader') return UNAFFECTED;
  if (is.matchIndex[follower] !== was.matchIndex[follower]) return { kind: 'countsReply' };
  return acknowledged <= (was.matchIndex[follower] ?? 0) ? ALREADY_COUNTED : UNAFFECTED;
}
