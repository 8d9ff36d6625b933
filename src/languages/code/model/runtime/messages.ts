import { isRequestFromClient, requestToCommand } from '#engine/cluster/client-requests.ts';
import {
  type ClientResponse,
  ELECTION_TIMER,
  isClientOrder,
  type ServerTask,
  type WireMessage,
} from '#engine/cluster/types.ts';
import type { DirectRead, RequestTag } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import type { ReadAsker, Snapshot } from '#raft/extensions/state.ts';
import { type EntryRange, entriesOf, Log } from '#raft/log.ts';
import type { ConflictHint, Message, PreVoteRequest } from '#raft/messages.ts';
import type { Server } from '#raft/server.ts';
import { asBoolean, asInteger, asList, asServer, asType } from '../language/conversions.ts';
import { LIMITS } from '../language/limits.ts';
import { CodeError } from '../language/problems.ts';
import type { Signature } from '../language/signatures.ts';
import { type EntryValue, type ReadValue, toHost, type Value } from '../language/values.ts';
import { asSnapshotData } from './snapshots.ts';

/** Translates between the engine's inputs and messages and a program's values. */

const VOTE_REQUEST_FIELDS = ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'];

export const HANDLER_PARAMETERS: ReadonlyMap<string, readonly string[]> = new Map([
  ['start', []],
  ['electionTimeout', []],
  ['heartbeatTimeout', []],
  ['written', ['term']],
  ['ClientRequest', ['command']],
  ['RequestVote', VOTE_REQUEST_FIELDS],
  ['RequestVoteReply', ['term', 'voteGranted']],
  ['AppendEntries', ['term', 'leaderId', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit']],
  ['AppendEntriesReply', ['term', 'success', 'index', 'hint']],
  ['PreVote', VOTE_REQUEST_FIELDS],
  ['PreVoteReply', ['term', 'voteGranted']],
  ['snapshotDue', []],
  ['InstallSnapshot', ['term', 'leaderId', 'lastIncludedIndex', 'lastIncludedTerm', 'data']],
  ['InstallSnapshotReply', ['term', 'index']],
]);

/** The forms of `reply`, by the request that it answers. */
export const REPLY_SIGNATURES: ReadonlyMap<string, readonly Signature[]> = new Map([
  ['RequestVote', [['term', 'voteGranted']]],
  ['PreVote', [['term', 'voteGranted']]],
  [
    'AppendEntries',
    [
      ['term', 'success', 'index'],
      ['term', 'success', 'index', 'hint'],
    ],
  ],
  ['InstallSnapshot', [['term', 'index']]],
]);

export const MAX_INDEX = LIMITS.logLength + LIMITS.indexBeyondLog;

/** An input or a message, as the name of its handler and the arguments. */
export interface HandlerCall {
  readonly name: string;
  readonly fields: readonly Value[];
}

function createCall(name: string, ...fields: readonly Value[]): HandlerCall {
  return { name, fields };
}

export function toEntries(range: EntryRange, firstIndex = range.first): EntryValue[] {
  return entriesOf(range).map(({ term, command }, offset) => ({
    type: 'entry',
    index: firstIndex + offset,
    term,
    command,
  }));
}

/** Returns null for a message that the listing does not know. */
export function unpackMessage(message: WireMessage): HandlerCall | null {
  switch (message.type) {
    case 'RequestVoteRequest':
    case 'PreVoteRequest': {
      const { type, term, candidateId, lastLogIndex, lastLogTerm } = message;
      const name = type === 'PreVoteRequest' ? 'PreVote' : 'RequestVote';
      return createCall(name, term, toHost(candidateId), lastLogIndex, lastLogTerm);
    }
    case 'RequestVoteResponse':
      return createCall('RequestVoteReply', message.term, message.voteGranted);
    case 'PreVoteResponse':
      return createCall('PreVoteReply', message.term, message.voteGranted);
    case 'AppendEntriesRequest': {
      const { term, leaderId, prevLogIndex, prevLogTerm, leaderCommit } = message;
      const entries = toEntries(message.entries, prevLogIndex + 1);
      return createCall('AppendEntries', term, toHost(leaderId), prevLogIndex, prevLogTerm, entries, leaderCommit);
    }
    case 'AppendEntriesResponse': {
      const { term, success, matchIndex, prevLogIndex, conflict } = message;
      const fields: Value[] = [term, success, success ? matchIndex : prevLogIndex];
      if (conflict !== null) fields.push({ type: 'hint', ...conflict });
      return createCall('AppendEntriesReply', ...fields);
    }
    case 'InstallSnapshotRequest': {
      const { term, leaderId, lastIndex, lastTerm, offset, done, data } = message;
      const isChunk = offset > 0 || !done;
      if (isChunk) return null;
      return createCall('InstallSnapshot', term, toHost(leaderId), lastIndex, lastTerm, {
        type: 'data',
        data: data.data,
      });
    }
    case 'InstallSnapshotResponse': {
      const asksForChunk = message.matchIndex === 0 && message.offset !== message.received;
      return asksForChunk ? null : createCall('InstallSnapshotReply', message.term, message.matchIndex);
    }
    case 'ReadIndexRequest':
      return createCall('ReadIndex', message.term, { type: 'client', tag: message.read });
    case 'ReadIndexResponse':
      return createCall('ReadIndexReply', message.term, { type: 'client', tag: message.read }, message.readIndex);
    case 'ClientResponse':
      return createCall('response', message.status === 'redirect' ? toHost(message.leaderHint) : message.status);
    default:
      return null;
  }
}

/** Returns null if the listing has no handler for this kind of input. */
export function toHandlerCall({ before, input, context }: ServerTask): HandlerCall | null {
  switch (input.type) {
    case 'Started':
      return createCall('start');
    case 'TimerFired':
      return createCall(input.timer === ELECTION_TIMER ? 'electionTimeout' : 'heartbeatTimeout');
    case 'Written':
      return createCall('written', input.disk?.currentTerm ?? null);
    case 'OrderReceived':
      return !isClientOrder(input.order) && input.order.type === 'TakeSnapshot' ? createCall('snapshotDue') : null;
    case 'Received': {
      const { message, from, localUs } = input;
      if (message.type === 'ReadIndexRequest') {
        const mode = message.lease ? 'lease' : 'readIndex';
        const read = createRead(before.raft, { type: 'server', id: from }, message.read, mode);
        return createCall('ReadIndex', message.term, read);
      }
      if (message.type === 'ClientResponse' || !isRequestFromClient(message)) return unpackMessage(message);

      if (message.type === 'ClientRequest' && message.read !== undefined) {
        const { operation, request, minIndex = 0, read: mode } = message;
        const asker = { type: 'client', command: { kind: 'client', operation }, minIndex } as const;
        const read = createRead(before.raft, asker, { client: from, request }, mode);
        return createCall(mode === 'local' ? 'LocalRead' : 'ClientRead', read);
      }

      const command = requestToCommand(message, from, localUs, context.config);
      return createCall('ClientRequest', { type: 'command', command });
    }
  }
}

function createRead(raft: Server, asker: ReadAsker, tag: RequestTag, mode: DirectRead): ReadValue {
  const leader = raft.role === 'leader' ? raft.id : (raft.leaderId ?? 0);
  return { type: 'read', position: raft.reads.length, asker, tag, mode, leader, term: raft.currentTerm };
}

export function asTerm(value: Value, name = 'term'): number {
  return asInteger(value, name, 0, LIMITS.term);
}

export function asIndex(value: Value, name = 'index'): number {
  return asInteger(value, name, 0, MAX_INDEX);
}

export function asEntries(value: Value): EntryValue[] {
  return asList(value, 'entries').map((entry) => asType(entry, 'entry', 'entries[…]'));
}

export function packVoteRequest(fields: readonly Value[]): Omit<PreVoteRequest, 'type'> {
  const [term = null, candidateId = null, lastLogIndex = null, lastLogTerm = null] = fields;
  return {
    term: asTerm(term),
    candidateId: asServer(candidateId, 'candidateId'),
    lastLogIndex: asIndex(lastLogIndex, 'lastLogIndex'),
    lastLogTerm: asTerm(lastLogTerm, 'lastLogTerm'),
  };
}

export function packAppendEntries(fields: readonly Value[], log: Log): Message {
  const [term = null, leaderId = null, previousIndex = null, previousTerm, items = null, leaderCommit = null] = fields;
  const prevLogIndex = asIndex(previousIndex, 'prevLogIndex');
  // The wire has no `none`. As in the engine, the term of an entry that the leader does not have is sent as 0.
  const prevLogTerm = asTerm(previousTerm ?? 0, 'prevLogTerm');

  const entries = asEntries(items);
  const first = prevLogIndex + 1;
  const areInLog = entries.every((entry, offset) => isInLog(entry, log, first + offset));
  const source = areInLog ? log : Log.after(prevLogIndex, prevLogTerm, entries);

  return {
    type: 'AppendEntriesRequest',
    term: asTerm(term),
    leaderId: asServer(leaderId, 'leaderId'),
    prevLogIndex,
    prevLogTerm,
    entries: source.range(first, entries.length),
    leaderCommit: asIndex(leaderCommit, 'leaderCommit'),
    round: undefined,
  };
}

export function packSnapshot(fields: readonly Value[], configuration: Configuration): Snapshot {
  const [lastIndex = null, lastTerm = null, data = null] = fields;
  return {
    lastIndex: asIndex(lastIndex, 'lastIndex'),
    lastTerm: asTerm(lastTerm, 'lastTerm'),
    configuration,
    data: asSnapshotData(data),
  };
}

export function packInstallSnapshot(fields: readonly Value[], configuration: Configuration): Message {
  const [term = null, leaderId = null, ...snapshotFields] = fields;
  const { lastIndex, lastTerm, data } = packSnapshot(snapshotFields, configuration);

  return {
    type: 'InstallSnapshotRequest',
    term: asTerm(term),
    leaderId: asServer(leaderId, 'leaderId'),
    lastIndex,
    lastTerm,
    lastConfig: configuration,
    offset: 0,
    data: { data, offset: 0, count: data.size },
    done: true,
  };
}

export function isInLog({ term, command }: EntryValue, log: Log, index: number): boolean {
  const stored = log.entryAt(index);
  return stored?.term === term && stored.command === command;
}

export function packReply(request: WireMessage, fields: readonly Value[], hasNewSnapshot: boolean): Message {
  const [term = null, answer = null, index = null, hint = null] = fields;

  if (request.type === 'RequestVoteRequest' || request.type === 'PreVoteRequest') {
    if (fields.length !== 2) throw new CodeError('arguments', { signature: 'reply(term, voteGranted)' });
    const type = request.type === 'PreVoteRequest' ? 'PreVoteResponse' : 'RequestVoteResponse';
    return { type, term: asTerm(term), voteGranted: asBoolean(answer, 'voteGranted') };
  }

  if (request.type === 'InstallSnapshotRequest') {
    if (fields.length !== 2) throw new CodeError('arguments', { signature: 'reply(term, index)' });
    const { lastIndex, offset, data } = request;
    const matchIndex = asIndex(answer);
    const received = hasNewSnapshot && matchIndex > 0 ? data.count : 0;
    return { type: 'InstallSnapshotResponse', term: asTerm(term), lastIndex, offset, received, matchIndex };
  }

  if (request.type !== 'AppendEntriesRequest') throw new CodeError('noRequest');
  if (fields.length < 3 || fields.length > 4)
    throw new CodeError('arguments', { signature: 'reply(term, success, index)' });

  const success = asBoolean(answer, 'success');
  return {
    type: 'AppendEntriesResponse',
    term: asTerm(term),
    success,
    matchIndex: success ? asIndex(index) : 0,
    prevLogIndex: success ? request.prevLogIndex : asIndex(index),
    conflict: hint === null ? null : packHint(hint),
    round: undefined,
    logLost: undefined,
  };
}

function packHint(hint: Value): ConflictHint {
  const { term, index } = asType(hint, 'hint', 'hint');
  return { term, index };
}

/**
 * Builds the response to a client from a program's answer. A plain `ok` has no result from the state machine, and
 * claims that the entry at `okIndex` is applied.
 */
export function packResponse(request: number, answer: Value, log: Log, okIndex: number): ClientResponse {
  const type = 'ClientResponse';
  if (answer === 'unknown' || answer === 'refused') return { type, request, status: answer };
  if (answer === 'ok') {
    const term = log.termAt(okIndex) ?? 0;
    return { type, request, status: 'ok', result: { ok: true, value: null }, index: okIndex, term };
  }

  const { result, index, term } = asType(answer, 'result', 'result');
  return { type, request, status: 'ok', result, index, term };
}
