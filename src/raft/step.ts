import { assertNever } from '#base/assert.ts';
import { appendEntriesReceived } from './basic/append-entries.ts';
import {
  becomeLeaderWithMajority,
  electionTimerFired,
  ownVoteDurable,
  requestVoteResponseReceived,
} from './basic/candidate.ts';
import {
  advanceCommitIndex,
  appendEntriesResponseReceived,
  commandReceived,
  heartbeatTimerFired,
} from './basic/leader.ts';
import { requestVoteReceived, requestVotes } from './basic/request-vote.ts';
import type { Order } from './command.ts';
import type { ServerId } from './configuration.ts';
import { entriesDurable } from './extensions/disk.ts';
import { installSnapshotReceived, installSnapshotResponseReceived } from './extensions/install-snapshot.ts';
import {
  changeOrdered,
  configurationCommitted,
  giveUpSlowNewcomers,
  logLost,
  newcomerAnswered,
} from './extensions/membership.ts';
import {
  preVoteReceived,
  preVoteResponseReceived,
  preVoteTimerFired,
  requestPreVotes,
  startElectionWithMajority,
} from './extensions/pre-vote.ts';
import { advanceReads, readIndexRequestReceived, readIndexResponseReceived, readReceived } from './extensions/reads.ts';
import { discardCovered, snapshotOrdered, snapshotTaken } from './extensions/snapshots.ts';
import { timeoutNowReceived } from './extensions/timeout-now.ts';
import { transferOrdered } from './extensions/transfer.ts';
import type { Effect, Input, WriteCompleted } from './inputs-and-effects.ts';
import type { Message } from './messages.ts';
import { RAFT } from './protocol.ts';
import type { Candidate, PreCandidate, Server } from './server.ts';
import type { RaftConfig } from './switches.ts';
import { isLeaderTurn, type Protocol, Turn } from './turn.ts';

export interface RaftStepOutcome {
  readonly server: Server;
  readonly effects: readonly Effect[];
  /** False if the outcome does not depend on the time. */
  readonly readsClock?: boolean;
}

/**
 * Handles one input at a server. Returns the updated server and the effects to perform: messages, timers and writes.
 * The function is pure, uses no randomness or clocks, and is defined for every server and input. If nothing changed,
 * the same server object is returned. If persistent state changed, the first effect is Persist.
 *
 * To read this alongside the Raft paper, start with figure 2: README.md says where each part of it is.
 */
export function step(server: Server, input: Input, config: RaftConfig, protocol: Protocol = RAFT): RaftStepOutcome {
  const turn = new Turn(server, input, config, protocol);

  switch (input.type) {
    case 'MessageReceived':
      messageReceived(turn, input.from, input.message);
      break;
    case 'ElectionTimerFired':
      if (config.preVote) preVoteTimerFired(turn);
      else electionTimerFired(turn);
      break;
    case 'HeartbeatTimerFired':
      if (isLeaderTurn(turn)) {
        if (turn.server.change !== null) giveUpSlowNewcomers(turn);
        heartbeatTimerFired(turn);
      } else if (server.role === 'candidate' || server.role === 'pre-candidate') askAgain(turn, server);
      break;
    case 'CommandReceived':
      commandReceived(turn, input.command, input.tag);
      break;
    case 'WriteCompleted':
      writeCompleted(turn, input);
      break;
    case 'ReadReceived':
      readReceived(turn, input.mode, input.command, input.tag, input.minIndex);
      break;
    case 'OrderReceived':
      orderReceived(turn, input.order);
      break;
    case 'SnapshotTaken':
      snapshotTaken(turn, input.index, input.data);
      break;
    case 'StateGiven':
      concludeFromState(turn, server);
      break;
    default:
      assertNever(input);
  }

  if (turn.server.commitIndex !== server.commitIndex && isLeaderTurn(turn)) configurationCommitted(turn);
  if (turn.server.reads.length > 0) advanceReads(turn);
  if (needsPersist(server, turn.server)) turn.effects.unshift({ type: 'Persist' });
  return turn;
}

function messageReceived(turn: Turn, from: ServerId, message: Message): void {
  const before = turn.server;
  switch (message.type) {
    case 'RequestVoteRequest':
      return requestVoteReceived(turn, from, message);
    case 'RequestVoteResponse':
      return requestVoteResponseReceived(turn, from, message);
    case 'AppendEntriesRequest':
      return appendEntriesReceived(turn, from, message);
    case 'AppendEntriesResponse':
      if (message.logLost) logLost(turn, from, message);
      appendEntriesResponseReceived(turn, from, message);
      return newcomerAnswered(turn, before, from);

    // Extensions
    case 'PreVoteRequest':
      return preVoteReceived(turn, from, message);
    case 'PreVoteResponse':
      return preVoteResponseReceived(turn, from, message);
    case 'InstallSnapshotRequest':
      return installSnapshotReceived(turn, from, message);
    case 'InstallSnapshotResponse':
      installSnapshotResponseReceived(turn, from, message);
      return newcomerAnswered(turn, before, from);
    case 'ReadIndexRequest':
      return readIndexRequestReceived(turn, from, message);
    case 'ReadIndexResponse':
      return readIndexResponseReceived(turn, from, message);
    case 'TimeoutNowRequest':
      return timeoutNowReceived(turn, from, message);
    default:
      return assertNever(message);
  }
}

/** A candidate repeats its request to the servers that have not answered. */
function askAgain(turn: Turn, server: Candidate | PreCandidate): void {
  turn.effects.push({ type: 'ResetHeartbeatTimer' });
  if (server.role === 'candidate') requestVotes(turn, server);
  else requestPreVotes(turn, server);
}

/**
 * Something is on the server's own disk. From now on a leader counts its own copy of these entries, a candidate counts its
 * own vote, and the log needs no entries that a snapshot covers.
 */
function writeCompleted(turn: Turn, write: WriteCompleted): void {
  const wasDurable = turn.server.durableIndex;
  entriesDurable(turn, write);
  if (isLeaderTurn(turn) && turn.server.durableIndex > wasDurable) advanceCommitIndex(turn);
  if (write.snapshotIndex > turn.server.log.baseIndex) discardCovered(turn, write.snapshotIndex);
  const { server } = turn;
  const hasOwnVote = write.term === server.currentTerm && write.votedFor === server.id;
  if (server.role === 'candidate' && hasOwnVote) ownVoteDurable(turn, server);
}

function orderReceived(turn: Turn, order: Order): void {
  switch (order.type) {
    case 'TransferLeadership':
      return transferOrdered(turn, order);
    case 'ChangeConfiguration':
      return changeOrdered(turn, order.change);
    case 'TakeSnapshot':
      return snapshotOrdered(turn, order);
    default:
      return assertNever(order);
  }
}

/**
 * Acts immediately on a majority that is already complete, because no further message or write would trigger the check.
 */
function concludeFromState(turn: Turn, server: Server): void {
  if (isLeaderTurn(turn)) advanceCommitIndex(turn);
  else if (server.role === 'candidate') becomeLeaderWithMajority(turn, server);
  else if (server.role === 'pre-candidate') startElectionWithMajority(turn, server);
}

/** Whether something has to be written to disk. */
export function needsPersist(before: Server, after: Server): boolean {
  return (
    before !== after &&
    (before.log !== after.log ||
      before.currentTerm !== after.currentTerm ||
      before.votedFor !== after.votedFor ||
      before.configuration !== after.configuration ||
      before.snapshot !== after.snapshot ||
      before.mayVote !== after.mayVote)
  );
}
