import { type Json, type JsonRecord, LazyList, type LazyRecord } from '../../base/canonical.ts';
import { type Configuration, sameConfiguration } from '../../raft/configuration.ts';
import {
  type Installing,
  type PartialSnapshot,
  type PendingChange,
  type Rounds,
  type Snapshot,
  votesAfterOf,
  type WaitingRead,
} from '../../raft/extensions/state.ts';
import { type Entry, type EntryRange, entriesOf, type Log } from '../../raft/log.ts';
import type { ReadIndexRequest, ReadIndexResponse } from '../../raft/messages.ts';
import { type Durable, followersOf, type Leader, type Server } from '../../raft/server.ts';
import { formatCommand, formatConfiguration, formatOperation } from './command-text.ts';
import { itemsOf, itemsOfPart, type Machine, machineOf } from './machine.ts';
import { nameOf } from './names.ts';
import { type CommandResult, inOrderOfRunning, type Session } from './sessions.ts';
import type { ClientMember, FinishedOperation, PendingCall, PendingOperation, QueuedOperation, Wire } from './types.ts';

/**
 * The parts of the encoding that `stateHash` is computed from (docs/traces.md). A change here changes hashes that have been
 * published. Everything is plain JSON with names for addresses and text for commands. Default values are left out.
 */

function nameOrNull(address: number | null): string | undefined {
  return address === null ? undefined : nameOf(address);
}

/** Only the term for a no-op, otherwise the term and the command. */
export function encodeEntry(entry: Entry): Json {
  return entry.command.kind === 'noop' ? entry.term : [entry.term, formatCommand(entry.command)];
}

function encodeEntries(range: EntryRange): readonly Json[] | undefined {
  return filled(entriesOf(range).map(encodeEntry));
}

function encodeLog(log: Log): LazyRecord {
  const entryAt = (index: number): Json => encodeEntry(log.entryAt(log.baseIndex + index + 1) as Entry);
  return {
    base: log.baseIndex === 0 ? undefined : [log.baseIndex, log.baseTerm],
    log: lazy(log.lastIndex - log.baseIndex, entryAt),
  };
}

function encodeSnapshot(snapshot: Snapshot | null, servers: number): JsonRecord | undefined {
  if (snapshot === null) return undefined;
  const { lastIndex, lastTerm, configuration, data } = snapshot;
  const machine = machineOf(data);
  const contents = filled(itemsOf(machine));
  return { lastIndex, lastTerm, ...encodeVoters(configuration, servers), contents, ...encodeSessions(machine) };
}

/** `servers` is the number of servers. A configuration of all of them is the default. */
export function encodeDurable(durable: Durable, servers: number): LazyRecord {
  const { configuration, baseConfiguration } = durable;
  return {
    currentTerm: unless(durable.currentTerm, 0),
    votedFor: nameOrNull(durable.votedFor),
    ...encodeLog(durable.log),
    ...encodeVoters(configuration, servers),
    standsOn: sameConfiguration(configuration, baseConfiguration)
      ? undefined
      : encodeVoters(baseConfiguration, servers),
    snapshot: encodeSnapshot(durable.snapshot, servers),
    votesAfter: unless(votesAfterOf(durable.mayVote), 0),
  };
}

/** Left out if all servers are voters. */
function encodeVoters({ voters, learners, old }: Configuration, servers: number): JsonRecord {
  const isDefault = voters.length === servers && voters.every((id, index) => id === index + 1);
  return {
    voters: isDefault ? undefined : voters.map(nameOf),
    learners: filled(learners.map(nameOf)),
    old: old?.map(nameOf),
  };
}

/** What a server has only in memory. */
export function encodeVolatile(server: Server): LazyRecord {
  const common: LazyRecord = {
    role: unless(server.role, 'follower'),
    commitIndex: unless(server.commitIndex, 0),
    lastApplied: unless(server.lastApplied, server.commitIndex),
    durableIndex: unless(server.durableIndex, server.log.lastIndex),
    leaderId: nameOrNull(server.leaderId),
    heardLeaderUs: server.heardLeaderUs ?? undefined,
    reads: lazy(server.reads.length, (index) => encodeRead(server.reads.get(index) as WaitingRead)),
    partial: encodePartial(server.partial),
  };
  switch (server.role) {
    case 'follower':
      return common;
    case 'pre-candidate': {
      const preVotesRefused = filled(server.preVotesRefused.map(nameOf));
      return { ...common, preVotesGranted: filled(server.preVotesGranted.map(nameOf)), preVotesRefused };
    }
    case 'candidate': {
      const votesRefused = filled(server.votesRefused.map(nameOf));
      return {
        ...common,
        votesGranted: filled(server.votesGranted.map(nameOf)),
        votesRefused,
        byTransfer: server.byTransfer || undefined,
      };
    }
    case 'leader':
      return {
        ...common,
        votesGranted: filled(server.votesGranted.map(nameOf)),
        nextIndex: byPeer(server, server.nextIndex, null),
        matchIndex: byPeer(server, server.matchIndex, 0),
        awaiting: byPeer(server, server.awaiting, 0),
        inFlight: pipelinesOf(server),
        heardUs: byPeer(server, server.heardUs, 0),
        change: server.change === null ? undefined : encodeChange(server.change),
        rounds: encodeRounds(server.rounds),
        installing: encodeInstalling(server.installing),
        transfer: server.transfer === null ? undefined : { ...server.transfer, to: nameOf(server.transfer.to) },
        obeysBelow: byPeer(server, server.obeysBelow, 0),
      };
  }
}

function encodePartial(partial: PartialSnapshot | null): JsonRecord | undefined {
  if (partial === null) return undefined;
  const { leaderId, snapshot, received } = partial;
  return { leaderId: nameOf(leaderId), lastIndex: snapshot.lastIndex, lastTerm: snapshot.lastTerm, received };
}

function encodeInstalling(installing: readonly (Installing | null | undefined)[]): JsonRecord | undefined {
  const record: { [name: string]: Json } = {};
  installing.forEach((place, id) => {
    if (place) record[nameOf(id)] = { lastIndex: place.snapshot.lastIndex, offset: place.offset };
  });
  return Object.keys(record).length === 0 ? undefined : record;
}

function pipelinesOf({ inFlight }: Leader): JsonRecord | undefined {
  const record: { [name: string]: Json } = {};
  inFlight.forEach((underWay, id) => {
    if (underWay !== null) record[nameOf(id)] = underWay;
  });
  return Object.keys(record).length === 0 ? undefined : record;
}

function encodeChange({ target, catchUp }: PendingChange): JsonRecord {
  const wanted = { voters: target.voters.map(nameOf), learners: filled(target.learners.map(nameOf)) };
  if (catchUp === null) return wanted;
  const { servers, round, endIndex, startedUs, progressUs } = catchUp;
  return { ...wanted, catchUp: { servers: servers.map(nameOf), round, endIndex, startedUs, progressUs } };
}

/** The values of the servers that the leader sends entries to. */
function byPeer(server: Leader, values: readonly number[], standard: number | null): JsonRecord | undefined {
  const record: { [name: string]: Json } = {};
  for (const id of followersOf(server)) {
    const value = values[id] ?? 0;
    if (value !== standard) record[nameOf(id)] = value;
  }
  return Object.keys(record).length === 0 ? undefined : record;
}

/** The names of the voters. If there are learners or old voters, the text that a log has. */
function encodeLastConfig(configuration: Configuration): Json {
  const { voters, learners, old } = configuration;
  return learners.length === 0 && old === null ? voters.map(nameOf) : formatConfiguration(configuration);
}

export function encodeMessage(message: Wire): JsonRecord {
  switch (message.type) {
    case 'RequestVoteRequest':
      return { ...message, candidateId: nameOf(message.candidateId), byTransfer: message.byTransfer || undefined };
    case 'TimeoutNowRequest':
      return { ...message, leaderId: nameOf(message.leaderId) };
    case 'PreVoteRequest':
      return { ...message, candidateId: nameOf(message.candidateId) };
    case 'RequestVoteResponse':
    case 'PreVoteResponse':
      return { ...message };
    case 'AppendEntriesRequest': {
      const { entries, leaderId, ...fields } = message;
      return { ...fields, leaderId: nameOf(leaderId), entries: encodeEntries(entries) };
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
      return { ...fields, leaderId: nameOf(leaderId), lastConfig: configuration, data: filled(itemsOfPart(data)) };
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

function encodeResponse(message: Extract<Wire, { readonly type: 'ClientResponse' }>): JsonRecord {
  switch (message.status) {
    case 'ok':
      return { ...message, result: encodeResult(message.result) };
    case 'redirect':
      return { ...message, leaderHint: nameOf(message.leaderHint) };
    case 'refused':
    case 'transferring':
    case 'unknown':
      return { ...message };
  }
}

export function encodeClient(client: ClientMember): LazyRecord {
  const { pending, finished, session, sessionExpired, errand, queued } = client;
  return {
    pending: filled([...pending].map(encodePending)),
    finished: lazy(finished.length, (index) => encodeFinished(finished.get(index) as FinishedOperation)),
    session: unless(session, 0),
    sessionExpired: sessionExpired || undefined,
    errand: errand === null ? undefined : { kind: errand.kind, ...encodeCall(errand) },
    queued: filled(queued.map(encodeQueued)),
    seenIndex: unless(client.seenIndex, 0),
  };
}

function encodeCall({ request, server, deadlineUs, redirects, retries, resting, uncertain }: PendingCall): JsonRecord {
  return {
    request,
    server: nameOf(server),
    deadlineUs,
    redirects: unless(redirects, 0),
    retries: unless(retries, 0),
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
    session: unless(session, 0),
    read,
  };
}

function encodeQueued({ request, order, startedAtUs }: QueuedOperation): Json {
  const { operation, server, read } = order;
  return { request, operation: formatOperation(operation), server: nameOrNull(server), read, startedAtUs };
}

export function encodeFinished(finished: FinishedOperation): JsonRecord {
  const { request, startedAtUs, finishedAtUs, outcome, reason, read } = finished;
  const { operation, server, result, index, term, retries, session } = finished;
  return {
    ...{ request, startedAtUs, finishedAtUs, outcome, reason, read },
    operation: formatOperation(operation),
    server: nameOf(server),
    result: result === null ? undefined : encodeResult(result),
    index: unless(index, 0),
    term: unless(term, 0),
    retries: unless(retries, 0),
    session: unless(session, 0),
  };
}

/** Leaves the value out (undefined) if it is the default. */
export function unless<T extends Json>(value: T, standard: Json): T | undefined {
  return value === standard ? undefined : value;
}

export function filled<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length === 0 ? undefined : list;
}

/** For what grows as long as the run does. */
function lazy(length: number, at: (index: number) => Json): LazyList | undefined {
  return length === 0 ? undefined : new LazyList(length, at);
}

function encodeRead({ asker, tag, mode, leader, term, readIndex, round, confirmed }: WaitingRead): Json {
  const asked = asker.type === 'server' ? { from: nameOf(asker.id) } : { minIndex: asker.minIndex };
  const read = { mode, leader: nameOf(leader), term, readIndex, round, confirmed };
  return { client: nameOf(tag.client), request: tag.request, ...asked, ...read };
}

function encodeRounds(rounds: Rounds): Json | undefined {
  if (rounds.started === 0) return undefined;
  const { started, startedUs, confirmed, answered, leaseUntilUs } = rounds;
  // Written by server id, so that there can be holes.
  const dense = Array.from(answered, (round: number | undefined) => round ?? 0);
  return { started, startedUs, confirmed, answered: dense, leaseUntilUs };
}

function encodeReadMessage(message: ReadIndexRequest | ReadIndexResponse) {
  const { read, ...fields } = message;
  return { ...fields, read: { client: nameOf(read.client), request: read.request } };
}

export function encodeResult(result: CommandResult): Json {
  return result.ok ? { value: result.value } : { error: result.error };
}

/** The sessions of a state machine by id, and the newest time of a leader in its log. */
export function encodeSessions({ sessions, leaderUs }: Machine): JsonRecord {
  const inOrder = [...sessions.values()].sort((a, b) => a.id - b.id);
  return { sessions: filled(inOrder.map(encodeSession)), leaderUs: unless(leaderUs, 0) };
}

function encodeSession({ id, usedIndex, usedUs, firstKept, responses }: Session): Json {
  return {
    id,
    usedIndex: unless(usedIndex, id),
    usedUs: unless(usedUs, 0),
    firstKept: unless(firstKept, 1),
    responses: filled(
      inOrderOfRunning(responses).map(({ sequence, index, result }) => [sequence, index, encodeResult(result)]),
    ),
  };
}
