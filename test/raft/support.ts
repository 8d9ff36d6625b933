import { List } from '#base/list.ts';
import { createServerBehaviour } from '#engine/broken-rules/behaviour.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { createSnapshotData } from '#engine/cluster/machine.ts';
import type { Operation } from '#raft/command.ts';
import { configurationOfVoters, type ServerId } from '#raft/configuration.ts';
import { NO_ROUNDS, NO_SNAPSHOT_TRANSFERS, type Snapshot } from '#raft/extensions/state.ts';
import type { Effect, Input } from '#raft/inputs-and-effects.ts';
import { type Entry, Log } from '#raft/log.ts';
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  InstallSnapshotRequest,
  InstallSnapshotResponse,
  Message,
  PreVoteRequest,
  ReadIndexResponse,
  RequestVoteRequest,
  TimeoutNowRequest,
} from '#raft/messages.ts';
import {
  type Candidate,
  createDurableState,
  type Follower,
  type Leader,
  type PreCandidate,
  restoreFromDisk,
  type Server,
  withLog,
} from '#raft/server.ts';
import { DEFAULT_SWITCHES, type RaftConfig } from '#raft/switches.ts';

/** Helpers for testing a single server: building servers from log terms, building messages, and taking one step. */

/** The settings of a server, and the rules that it breaks. */
export interface ServerSettings extends RaftConfig {
  readonly broken?: readonly BrokenRuleName[];
}

export const baseSettings: ServerSettings = {
  electionTimeoutUs: 150_000,
  ...DEFAULT_SWITCHES,
  noOpOnElection: true,
  explain: false,
};

export const withoutNoOp: ServerSettings = { ...baseSettings, noOpOnElection: false };

/**
 * Freezes a state recursively, except for the tail buffer that versions of a list share, which may legitimately grow.
 */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  if (value instanceof List) value.toArray().forEach(deepFreeze);
  else if (value instanceof Map) for (const item of value.values()) deepFreeze(item);
  else for (const member of Object.values(value)) deepFreeze(member);
  return value;
}

export function set(key: string, value: number): Operation {
  return { kind: 'set', key, value };
}

/** Builds entries from their terms. Each command is derived from the index and term, as Log Matching requires. */
export function entries(...terms: readonly number[]): Entry[] {
  return terms.map((term, index) => ({
    term,
    command: { kind: 'client', operation: { kind: 'set', key: `i${index + 1}`, value: term } },
  }));
}

function buildLog(...terms: readonly number[]): Log {
  return Log.of(entries(...terms));
}

export function logTerms(log: Log): number[] {
  return log.toArray().map((entry) => entry.term);
}

function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

export interface ServerOptions {
  readonly id?: ServerId;
  readonly term?: number;
  readonly vote?: ServerId | null;
  /** The terms of the log. */
  readonly log?: readonly number[];
  /** The snapshot that precedes `log`. */
  readonly snapshot?: Snapshot | null;
  readonly commit?: number;
  readonly voters?: number | readonly ServerId[];
  readonly knows?: ServerId | null;
  readonly votes?: readonly ServerId[];
  readonly next?: readonly number[];
  readonly match?: readonly number[];
  /** The last index on the server's own disk. Defaults to the whole log. */
  readonly durable?: number;
}

function logAndSnapshot({ log = [], snapshot = null }: ServerOptions) {
  if (snapshot === null) return { log: buildLog(...log), snapshot };
  const { lastIndex, lastTerm } = snapshot;
  return { log: buildLog(...new Array<number>(lastIndex).fill(lastTerm), ...log).discardTo(lastIndex), snapshot };
}

/**
 * Returns S1 of three in term 1. The last entry of its log removes it from the voters, and it does not know whether
 * that is committed.
 */
export function removedS1(): Follower {
  const configuration = configurationOfVoters([2, 3]);
  const log = Log.of([{ term: 1, command: { kind: 'configuration', configuration } }]);
  return deepFreeze(
    restoreFromDisk(1, withLog({ ...createDurableState(configurationOfVoters(upTo(3))), currentTerm: 1 }, log)),
  );
}

/** Builds a follower. Defaults to S1 of three in term 1, with an empty log. */
export function follower(options: ServerOptions = {}): Follower {
  const { id = 1, term = 1, vote = null, voters = 3, knows = null } = options;
  const blank = createDurableState(configurationOfVoters(typeof voters === 'number' ? upTo(voters) : voters));
  const { log, snapshot } = logAndSnapshot(options);
  const server = restoreFromDisk(id, withLog({ ...blank, currentTerm: term, votedFor: vote, snapshot }, log));
  const commit = Math.max(server.commitIndex, options.commit ?? 0);
  return deepFreeze({
    ...server,
    commitIndex: commit,
    lastApplied: commit,
    leaderId: knows,
    durableIndex: options.durable ?? server.durableIndex,
  });
}

export function preCandidate(options: ServerOptions = {}): PreCandidate {
  const { id = 1, votes = [id] } = options;
  return deepFreeze({ ...follower(options), role: 'pre-candidate', preVotesGranted: votes, preVotesRefused: [] });
}

export function candidate(options: ServerOptions = {}): Candidate {
  const { id = 1, votes = [id] } = options;
  return deepFreeze({
    ...follower({ vote: id, ...options }),
    role: 'candidate',
    votesGranted: votes,
    votesRefused: [],
    byTransfer: false,
  });
}

/** Builds a leader. `next` and `match` start with S1. */
export function leader(options: ServerOptions = {}): Leader {
  const { id = 1, votes = [1, 2], next, match } = options;
  const server = follower({ vote: id, knows: id, ...options });
  const size = Math.max(id, ...server.configuration.voters) + 1;
  const filled = (value: number): number[] => new Array<number>(size).fill(value);
  return deepFreeze({
    ...server,
    role: 'leader',
    votesGranted: votes,
    nextIndex: next ? [0, ...next] : filled(server.log.lastIndex + 1),
    matchIndex: match ? [0, ...match] : filled(0),
    awaiting: filled(0),
    inFlight: [],
    heardUs: filled(0),
    change: null,
    rounds: NO_ROUNDS,
    installing: NO_SNAPSHOT_TRANSFERS,
    transfer: null,
    obeysBelow: filled(0),
  });
}

export function inEveryRole(options: ServerOptions = {}): readonly Server[] {
  return [follower(options), candidate(options), leader(options)];
}

/** The result of one step, with its effects sorted by kind. */
export interface StepResult {
  readonly server: Server;
  readonly effects: readonly Effect[];
  readonly sent: readonly { readonly to: ServerId; readonly message: Message }[];
  readonly applied: readonly number[];
  /** Whether the election timer was reset. */
  readonly resetsTimer: boolean;
}

/** Takes one step with deeply frozen inputs, so that any mutation throws. */
export function stepWith(server: Server, input: Input, config: ServerSettings = baseSettings): StepResult {
  const { server: next, effects } = createServerBehaviour({ broken: config.broken ?? [] }).step(
    deepFreeze(server),
    deepFreeze(input),
    config,
  );
  return {
    server: deepFreeze(next),
    effects,
    sent: effects.flatMap((effect) => (effect.type === 'Send' ? [{ to: effect.to, message: effect.message }] : [])),
    applied: effects.flatMap((effect) => (effect.type === 'Apply' ? [effect.index] : [])),
    resetsTimer: effects.some((effect) => effect.type === 'ResetElectionTimer'),
  };
}

/** Delivers a message when the server's clock reads `ms`. */
export function receive(
  server: Server,
  from: ServerId,
  message: Message,
  config: ServerSettings = baseSettings,
  ms = 0,
): StepResult {
  return stepWith(server, { type: 'MessageReceived', from, message, localUs: ms * 1000 }, config);
}

export function timeOut(server: Server, config: ServerSettings = baseSettings): StepResult {
  return stepWith(server, { type: 'ElectionTimerFired', localUs: 0 }, config);
}

export function heartbeat(server: Server, config: ServerSettings = baseSettings, ms = 0): StepResult {
  return stepWith(server, { type: 'HeartbeatTimerFired', localUs: ms * 1000 }, config);
}

export function command(
  server: Server,
  operation: Operation = set('x', 3),
  config: ServerSettings = baseSettings,
): StepResult {
  const tag = { client: 101, request: 1 };
  return stepWith(server, { type: 'CommandReceived', command: { kind: 'client', operation }, tag, localUs: 0 }, config);
}

/** Completes the disk write of the server's current state. */
export function completeWrite(server: Server, config: ServerSettings = baseSettings): StepResult {
  const { currentTerm: term, votedFor, log } = server;
  const { lastIndex, lastTerm } = log;
  const snapshotIndex = server.snapshot?.lastIndex ?? 0;
  return stepWith(
    server,
    { type: 'WriteCompleted', term, votedFor, lastIndex, lastTerm, snapshotIndex, localUs: 0 },
    config,
  );
}

export function requestVote(fields: Partial<RequestVoteRequest> = {}): RequestVoteRequest {
  const standard = { term: 1, candidateId: 2, lastLogIndex: 0, lastLogTerm: 0, byTransfer: false };
  return { type: 'RequestVoteRequest', ...standard, ...fields };
}

export function timeoutNow(fields: Partial<TimeoutNowRequest> = {}): TimeoutNowRequest {
  return { type: 'TimeoutNowRequest', term: 1, leaderId: 2, lastLogIndex: 0, ...fields };
}

export function vote(term: number, voteGranted = true): Message {
  return { type: 'RequestVoteResponse', term, voteGranted };
}

export function preVoteRequest(fields: Partial<PreVoteRequest> = {}): PreVoteRequest {
  return { type: 'PreVoteRequest', term: 2, candidateId: 2, lastLogIndex: 0, lastLogTerm: 0, ...fields };
}

export function preVote(term: number, voteGranted = true): Message {
  return { type: 'PreVoteResponse', term, voteGranted };
}

export interface AppendOptions {
  readonly term?: number;
  readonly leader?: ServerId;
  /** The (index, term) that precedes the new entries. */
  readonly prev?: readonly [index: number, term: number];
  /** The terms of the new entries. */
  readonly terms?: readonly number[];
  readonly commit?: number;
}

/** Builds an AppendEntries request whose entries follow `prev`. */
export function append(options: AppendOptions = {}): AppendEntriesRequest {
  const { term = 1, leader: leaderId = 2, prev = [0, 0], terms = [], commit = 0 } = options;
  const before = new Array<number>(prev[0]).fill(prev[1]);
  const log = buildLog(...before, ...terms);
  return {
    type: 'AppendEntriesRequest',
    term,
    leaderId,
    prevLogIndex: prev[0],
    prevLogTerm: prev[1],
    entries: { log, first: prev[0] + 1, count: terms.length },
    leaderCommit: commit,
  };
}

export function appendSuccess(term: number, matchIndex: number, prevLogIndex = 0): AppendEntriesResponse {
  return { type: 'AppendEntriesResponse', term, success: true, matchIndex, prevLogIndex, conflict: null };
}

export function appendFailure(
  term: number,
  prevLogIndex: number,
  conflict: AppendEntriesResponse['conflict'] = null,
): AppendEntriesResponse {
  return { type: 'AppendEntriesResponse', term, success: false, matchIndex: 0, prevLogIndex, conflict };
}

/** Builds a snapshot up to (lastIndex, lastTerm). By default it has as many items as its index. */
export function snapshot(lastIndex: number, lastTerm: number, size = lastIndex, voters = 3): Snapshot {
  const contents = new Map(Array.from({ length: size }, (_, index) => [`i${index + 1}`, lastTerm]));
  return {
    lastIndex,
    lastTerm,
    configuration: configurationOfVoters(upTo(voters)),
    data: createSnapshotData(contents),
  };
}

/** Builds an InstallSnapshot request. Defaults to the whole snapshot, sent by S2. */
export function install(
  of: Snapshot,
  term: number,
  part: { readonly offset?: number; readonly count?: number; readonly leader?: ServerId } = {},
): InstallSnapshotRequest {
  const { offset = 0, leader: leaderId = 2 } = part;
  const count = part.count ?? of.data.size - offset;
  const { lastIndex, lastTerm, configuration, data } = of;
  return {
    type: 'InstallSnapshotRequest',
    term,
    leaderId,
    lastIndex,
    lastTerm,
    lastConfig: offset === 0 ? configuration : null,
    offset,
    data: { data, offset, count },
    done: offset + count === data.size,
  };
}

export function installed(term: number, lastIndex: number, fields: Partial<InstallSnapshotResponse> = {}): Message {
  return { type: 'InstallSnapshotResponse', term, lastIndex, offset: 0, received: 0, matchIndex: lastIndex, ...fields };
}

function chunks(term: number): Message[] {
  return [install(snapshot(2, 1), term), installed(term, 2), installed(term, 2, { received: 1, matchIndex: 0 })];
}

/**
 * Returns one message of every kind, all from S2 in the same term. The TimeoutNow names a last index that no log has.
 */
export function everyMessage(term: number): Message[] {
  const votes = [requestVote({ term }), vote(term), vote(term, false)];
  return [
    ...votes,
    append({ term }),
    appendSuccess(term, 0),
    appendFailure(term, 0),
    timeoutNow({ term, lastLogIndex: 99 }),
    ...chunks(term),
  ];
}

/** The responses that a server sends immediately. A ReadIndexResponse needs a heartbeat round first. */
type Response = Exclude<Extract<Message, { readonly type: `${string}Response` }>, ReadIndexResponse>;

function isResponse(message: Message): message is Response {
  return message.type.endsWith('Response') && message.type !== 'ReadIndexResponse';
}

/** Returns the response that a step sent. Throws if there is none. */
export function responseOf(result: StepResult): Response {
  const [first] = result.sent;
  if (first === undefined) throw new Error('nothing was answered');
  const { message } = first;
  if (!isResponse(message)) {
    throw new Error(`${message.type} is no answer`);
  }
  return message;
}

/** The AppendEntries that a step sent to `to`. */
export function appendTo(result: StepResult, to: ServerId): AppendEntriesRequest {
  const found = result.sent.find((order) => order.to === to && order.message.type === 'AppendEntriesRequest');
  if (found?.message.type !== 'AppendEntriesRequest') throw new Error(`no AppendEntries was sent to S${to}`);
  return found.message;
}
