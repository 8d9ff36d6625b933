import { type Json, type JsonRecord, LazyList, type LazyRecord } from '../../base/canonical.ts';
import { type Configuration, sameConfiguration } from '../../raft/configuration.ts';
import {
  mayVoteToTerm,
  type PartialSnapshot,
  type PendingChange,
  type Rounds,
  type Snapshot,
  type SnapshotTransfer,
  type WaitingRead,
} from '../../raft/extensions/state.ts';
import { type Entry, type EntryRange, entriesOf, type Log } from '../../raft/log.ts';
import type { ReadIndexRequest, ReadIndexResponse } from '../../raft/messages.ts';
import { type Durable, followersOf, type Leader, type Server } from '../../raft/server.ts';
import { formatCommand, formatConfiguration, formatOperation } from './command-text.ts';
import { listChunkKeyValues, listSortedKeyValues, machineFromSnapshotData, type StateMachine } from './machine.ts';
import { formatAddress } from './names.ts';
import { type ClientSession, type CommandResult, sortResponsesByLogIndex } from './sessions.ts';
import type {
  ClientMember,
  FinishedOperation,
  PendingCall,
  PendingOperation,
  QueuedOperation,
  WireMessage,
} from './types.ts';

/**
 * Building blocks of the encoding from which `stateHash` is computed (docs/traces.md). Any change here changes
 * published hashes. The output is plain JSON, with names for addresses and text for commands. Default values are
 * omitted.
 */

function nameOrNull(address: number | null): string | undefined {
  return address === null ? undefined : formatAddress(address);
}

/** Encodes a no-op entry as its term, and any other entry as `[term, command]`. */
export function encodeEntry(entry: Entry): Json {
  return entry.command.kind === 'noop' ? entry.term : [entry.term, formatCommand(entry.command)];
}

function encodeEntries(range: EntryRange): readonly Json[] | undefined {
  return omitIfEmpty(entriesOf(range).map(encodeEntry));
}

function encodeLog(log: Log): LazyRecord {
  const entryAt = (index: number): Json => encodeEntry(log.entryAt(log.baseIndex + index + 1) as Entry);
  return {
    base: log.baseIndex === 0 ? undefined : [log.baseIndex, log.baseTerm],
    log: lazyListOrOmit(log.lastIndex - log.baseIndex, entryAt),
  };
}

function encodeSnapshot(snapshot: Snapshot | null, servers: number): JsonRecord | undefined {
  if (snapshot === null) return undefined;
  const { lastIndex, lastTerm, configuration, data } = snapshot;
  const machine = machineFromSnapshotData(data);
  const contents = omitIfEmpty(listSortedKeyValues(machine));
  return { lastIndex, lastTerm, ...encodeVoters(configuration, servers), contents, ...encodeSessions(machine) };
}

/**
 * Encodes a server's persistent state. `servers` is the cluster size: a configuration of all servers is the default.
 */
export function encodeDurableState(durable: Durable, servers: number): LazyRecord {
  const { configuration, baseConfiguration } = durable;
  return {
    currentTerm: omitIfDefault(durable.currentTerm, 0),
    votedFor: nameOrNull(durable.votedFor),
    ...encodeLog(durable.log),
    ...encodeVoters(configuration, servers),
    standsOn: sameConfiguration(configuration, baseConfiguration)
      ? undefined
      : encodeVoters(baseConfiguration, servers),
    snapshot: encodeSnapshot(durable.snapshot, servers),
    votesAfter: omitIfDefault(mayVoteToTerm(durable.mayVote), 0),
  };
}

/** Omits `voters` if all servers are voters. */
function encodeVoters({ voters, learners, old }: Configuration, servers: number): JsonRecord {
  const isDefault = voters.length === servers && voters.every((id, index) => id === index + 1);
  return {
    voters: isDefault ? undefined : voters.map(formatAddress),
    learners: omitIfEmpty(learners.map(formatAddress)),
    old: old?.map(formatAddress),
  };
}

/** Encodes the state that a server holds only in memory. */
export function encodeVolatileState(server: Server): LazyRecord {
  const common: LazyRecord = {
    role: omitIfDefault(server.role, 'follower'),
    commitIndex: omitIfDefault(server.commitIndex, 0),
    lastApplied: omitIfDefault(server.lastApplied, server.commitIndex),
    durableIndex: omitIfDefault(server.durableIndex, server.log.lastIndex),
    leaderId: nameOrNull(server.leaderId),
    heardLeaderUs: server.heardLeaderUs ?? undefined,
    reads: lazyListOrOmit(server.reads.length, (index) => encodeRead(server.reads.get(index) as WaitingRead)),
    partial: encodePartial(server.partial),
  };
  switch (server.role) {
    case 'follower':
      return common;
    case 'pre-candidate': {
      const preVotesRefused = omitIfEmpty(server.preVotesRefused.map(formatAddress));
      return { ...common, preVotesGranted: omitIfEmpty(server.preVotesGranted.map(formatAddress)), preVotesRefused };
    }
    case 'candidate': {
      const votesRefused = omitIfEmpty(server.votesRefused.map(formatAddress));
      return {
        ...common,
        votesGranted: omitIfEmpty(server.votesGranted.map(formatAddress)),
        votesRefused,
        byTransfer: server.byTransfer || undefined,
      };
    }
    case 'leader':
      return {
        ...common,
        votesGranted: omitIfEmpty(server.votesGranted.map(formatAddress)),
        nextIndex: encodeByPeer(server, server.nextIndex, null),
        matchIndex: encodeByPeer(server, server.matchIndex, 0),
        awaiting: encodeByPeer(server, server.awaiting, 0),
        inFlight: encodePipelines(server),
        heardUs: encodeByPeer(server, server.heardUs, 0),
        change: server.change === null ? undefined : encodeChange(server.change),
        rounds: encodeRounds(server.rounds),
        installing: encodeInstalling(server.installing),
        transfer: server.transfer === null ? undefined : { ...server.transfer, to: formatAddress(server.transfer.to) },
        obeysBelow: encodeByPeer(server, server.obeysBelow, 0),
      };
  }
}

function encodePartial(partial: PartialSnapshot | null): JsonRecord | undefined {
  if (partial === null) return undefined;
  const { leaderId, snapshot, received } = partial;
  return { leaderId: formatAddress(leaderId), lastIndex: snapshot.lastIndex, lastTerm: snapshot.lastTerm, received };
}

function encodeInstalling(installing: readonly (SnapshotTransfer | null | undefined)[]): JsonRecord | undefined {
  const record: { [name: string]: Json } = {};
  installing.forEach((progress, id) => {
    if (progress) record[formatAddress(id)] = { lastIndex: progress.snapshot.lastIndex, offset: progress.offset };
  });
  return Object.keys(record).length === 0 ? undefined : record;
}

function encodePipelines({ inFlight }: Leader): JsonRecord | undefined {
  const record: { [name: string]: Json } = {};
  inFlight.forEach((requests, id) => {
    if (requests !== null) record[formatAddress(id)] = requests;
  });
  return Object.keys(record).length === 0 ? undefined : record;
}

function encodeChange({ target, catchUp }: PendingChange): JsonRecord {
  const wanted = {
    voters: target.voters.map(formatAddress),
    learners: omitIfEmpty(target.learners.map(formatAddress)),
  };
  if (catchUp === null) return wanted;
  const { servers, round, endIndex, startedUs, progressUs } = catchUp;
  return { ...wanted, catchUp: { servers: servers.map(formatAddress), round, endIndex, startedUs, progressUs } };
}

/** Encodes one value per follower of the leader, omitting defaults. */
function encodeByPeer(server: Leader, values: readonly number[], defaultValue: number | null): JsonRecord | undefined {
  const record: { [name: string]: Json } = {};
  for (const id of followersOf(server)) {
    const value = values[id] ?? 0;
    if (value !== defaultValue) record[formatAddress(id)] = value;
  }
  return Object.keys(record).length === 0 ? undefined : record;
}

/** Returns the voters' names, or the configuration's text form if it has learners or old voters. */
function encodeLastConfig(configuration: Configuration): Json {
  const { voters, learners, old } = configuration;
  return learners.length === 0 && old === null ? voters.map(formatAddress) : formatConfiguration(configuration);
}

export function encodeMessage(message: WireMessage): JsonRecord {
  switch (message.type) {
    case 'RequestVoteRequest':
      return {
        ...message,
        candidateId: formatAddress(message.candidateId),
        byTransfer: message.byTransfer || undefined,
      };
    case 'TimeoutNowRequest':
      return { ...message, leaderId: formatAddress(message.leaderId) };
    case 'PreVoteRequest':
      return { ...message, candidateId: formatAddress(message.candidateId) };
    case 'RequestVoteResponse':
    case 'PreVoteResponse':
      return { ...message };
    case 'AppendEntriesRequest': {
      const { entries, leaderId, ...fields } = message;
      return { ...fields, leaderId: formatAddress(leaderId), entries: encodeEntries(entries) };
    }
    case 'AppendEntriesResponse': {
      const { conflict, ...fields } = message;
      return { ...fields, conflict: conflict === null ? undefined : { term: conflict.term, index: conflict.index } };
    }
    case 'ReadIndexRequest':
    case 'ReadIndexResponse':
      return encodeReadMessage(message);
    case 'InstallSnapshotRequest': {
      const { leaderId, lastConfig, data, ...fields } = message;
      const configuration = lastConfig === null ? undefined : encodeLastConfig(lastConfig);
      return {
        ...fields,
        leaderId: formatAddress(leaderId),
        lastConfig: configuration,
        data: omitIfEmpty(listChunkKeyValues(data)),
      };
    }
    case 'InstallSnapshotResponse':
      return { ...message };
    case 'ClientRequest':
      return { ...message, operation: formatOperation(message.operation) };
    case 'RegisterClientRequest':
    case 'KeepAliveRequest':
      return { ...message };
    case 'Telling':
      return { type: message.name, values: message.values };
    case 'ClientResponse':
      return encodeResponse(message);
  }
}

function encodeResponse(message: Extract<WireMessage, { readonly type: 'ClientResponse' }>): JsonRecord {
  switch (message.status) {
    case 'ok':
      return { ...message, result: encodeResult(message.result) };
    case 'redirect':
      return { ...message, leaderHint: formatAddress(message.leaderHint) };
    case 'refused':
    case 'transferring':
    case 'unknown':
      return { ...message };
  }
}

export function encodeClient(client: ClientMember): LazyRecord {
  const { pending, finished, session, sessionExpired, errand, queued } = client;
  return {
    pending: omitIfEmpty([...pending].map(encodePending)),
    finished: lazyListOrOmit(finished.length, (index) =>
      encodeFinishedOperation(finished.get(index) as FinishedOperation),
    ),
    session: omitIfDefault(session, 0),
    sessionExpired: sessionExpired || undefined,
    errand: errand === null ? undefined : { kind: errand.kind, ...encodeCall(errand) },
    queued: omitIfEmpty(queued.map(encodeQueued)),
    seenIndex: omitIfDefault(client.seenIndex, 0),
  };
}

function encodeCall({ request, server, deadlineUs, redirects, retries, resting, uncertain }: PendingCall): JsonRecord {
  return {
    request,
    server: formatAddress(server),
    deadlineUs,
    redirects: omitIfDefault(redirects, 0),
    retries: omitIfDefault(retries, 0),
    resting: resting || undefined,
    uncertain: uncertain || undefined,
  };
}

function encodePending(pending: PendingOperation): JsonRecord {
  const { operation, startedAtUs, session, read } = pending;
  return {
    ...encodeCall(pending),
    operation: formatOperation(operation),
    startedAtUs,
    session: omitIfDefault(session, 0),
    read,
  };
}

function encodeQueued({ request, order, startedAtUs }: QueuedOperation): Json {
  const { operation, server, read } = order;
  return { request, operation: formatOperation(operation), server: nameOrNull(server), read, startedAtUs };
}

export function encodeFinishedOperation(finished: FinishedOperation): JsonRecord {
  const { request, startedAtUs, finishedAtUs, outcome, reason, read } = finished;
  const { operation, server, result, index, term, retries, session } = finished;
  return {
    ...{ request, startedAtUs, finishedAtUs, outcome, reason, read },
    operation: formatOperation(operation),
    server: formatAddress(server),
    result: result === null ? undefined : encodeResult(result),
    index: omitIfDefault(index, 0),
    term: omitIfDefault(term, 0),
    retries: omitIfDefault(retries, 0),
    session: omitIfDefault(session, 0),
  };
}

/** Returns undefined if the value equals the default, so that the encoding omits it. */
export function omitIfDefault<T extends Json>(value: T, defaultValue: Json): T | undefined {
  return value === defaultValue ? undefined : value;
}

export function omitIfEmpty<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length === 0 ? undefined : list;
}

/** Encodes a list that grows with the run lazily. Returns undefined if it is empty. */
function lazyListOrOmit(length: number, at: (index: number) => Json): LazyList | undefined {
  return length === 0 ? undefined : new LazyList(length, at);
}

function encodeRead({ asker, tag, mode, leader, term, readIndex, round, confirmed }: WaitingRead): Json {
  const asked = asker.type === 'server' ? { from: formatAddress(asker.id) } : { minIndex: asker.minIndex };
  const read = { mode, leader: formatAddress(leader), term, readIndex, round, confirmed };
  return { client: formatAddress(tag.client), request: tag.request, ...asked, ...read };
}

function encodeRounds(rounds: Rounds): Json | undefined {
  if (rounds.started === 0) return undefined;
  const { started, startedUs, confirmed, answered, leaseUntilUs } = rounds;
  // `answered` is indexed by server id, so it can be sparse.
  const dense = Array.from(answered, (round: number | undefined) => round ?? 0);
  return { started, startedUs, confirmed, answered: dense, leaseUntilUs };
}

function encodeReadMessage(message: ReadIndexRequest | ReadIndexResponse) {
  const { read, ...fields } = message;
  return { ...fields, read: { client: formatAddress(read.client), request: read.request } };
}

export function encodeResult(result: CommandResult): Json {
  return result.ok ? { value: result.value } : { error: result.error };
}

/** Encodes a state machine's sessions in order of id, and the latest leader timestamp that it has applied. */
export function encodeSessions({ sessions, leaderUs }: StateMachine): JsonRecord {
  const inOrder = [...sessions.values()].sort((a, b) => a.id - b.id);
  return { sessions: omitIfEmpty(inOrder.map(encodeSession)), leaderUs: omitIfDefault(leaderUs, 0) };
}

function encodeSession({ id, usedIndex, usedUs, firstKept, responses }: ClientSession): Json {
  return {
    id,
    usedIndex: omitIfDefault(usedIndex, id),
    usedUs: omitIfDefault(usedUs, 0),
    firstKept: omitIfDefault(firstKept, 1),
    responses: omitIfEmpty(
      sortResponsesByLogIndex(responses).map(({ sequence, index, result }) => [sequence, index, encodeResult(result)]),
    ),
  };
}
