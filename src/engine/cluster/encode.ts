import {
  canonicalJson,
  canonicalJsonChunks,
  type Json,
  type JsonRecord,
  LazyList,
  type LazyRecord,
} from '#base/canonical.ts';
import { Fnv64, hash64 } from '#base/hash.ts';
import type { Job } from '#base/job.ts';
import { type Configuration, sameConfiguration } from '#raft/configuration.ts';
import {
  mayVoteToTerm,
  type PartialSnapshot,
  type PendingChange,
  type Rounds,
  type Snapshot,
  type SnapshotData,
  type SnapshotTransfer,
  type WaitingRead,
} from '#raft/extensions/state.ts';
import { type Entry, type EntryRange, entriesOf, type Log } from '#raft/log.ts';
import type { ReadIndexRequest, ReadIndexResponse } from '#raft/messages.ts';
import type { Durable } from '#raft/server.ts';
import { followersOf, type Leader, type Server } from '#raft/server.ts';
import { type HostClock, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '../simulation/clock.ts';
import type { Envelope, PendingWrite } from '../simulation/types.ts';
import { formatMessageName, messagesInFlight } from '../simulation/world.ts';
import { formatCommand, formatConfiguration, formatOperation } from './command-text.ts';
import { listServerHosts } from './hosts.ts';
import { listChunkKeyValues, listSortedKeyValues, machineFromSnapshotData, type StateMachine } from './machine.ts';
import { formatAddress } from './names.ts';
import { type ClientSession, type CommandResult, sortResponsesByLogIndex } from './sessions.ts';
import type { ClientMember, FinishedOperation, PendingCall, PendingOperation, QueuedOperation } from './types.ts';
import {
  type ClusterEnvelope,
  type ClusterHost,
  type Disk,
  type ServerMember,
  TIMER_NAMES,
  type WireMessage,
  type World,
} from './types.ts';

/**
 * The encoding from which `stateHash` is computed (see README.md). Any change here changes
 * published hashes. The output is plain JSON, with names for addresses and text for commands. Default values are
 * omitted.
 */

/** Included in the hash, so that hashes of different encoding versions never match by accident. */
const STATE_HASH_VERSION = 1;

/**
 * Encodes the state of a run as JSON (see README.md): time, servers with disk and memory, in-flight messages, timers,
 * pending writes, clients and cut links. Equal states have equal encodings, regardless of how the run reached them.
 */
export function encodeWorld(world: World): Json {
  return JSON.parse(JSON.stringify(encodeWorldLazily(world))) as Json;
}

/**
 * Like `encodeWorld`, but logs and finished operations are encoded on demand. To compare two worlds, pass the `other`
 * one: hosts and messages that are the same objects in both are omitted, except for the hosts' timers.
 */
export function encodeWorldLazily(world: World, other: World | null = null): LazyRecord {
  const servers = listServerHosts(world).length;
  const hosts = world.hosts.map((host, index) => {
    const isShared = host === other?.hosts[index];
    return [
      formatAddress(host.address),
      isShared ? encodeTimers(world, index) : encodeHost(world, host, index, servers),
    ] as const;
  });

  const shared = new Set(other === null ? [] : messagesInFlight(other));
  return {
    version: STATE_HASH_VERSION,
    nowUs: world.nowUs,
    hosts: Object.fromEntries(hosts),
    messages: omitIfEmpty(
      messagesInFlight(world)
        .filter((envelope) => !shared.has(envelope))
        .map(encodeEnvelope),
    ),
    cut: omitIfEmpty(cutLinks(world)),
  };
}

/** Returns the hash of the encoded world as 16 hexadecimal digits. */
export function stateHash(world: World): string {
  return hash64(canonicalJson(encodeWorldLazily(world)));
}

/** Computes `stateHash` as long work, because long logs take about a second to hash. */
export function* stateHashIncrementally(world: World): Job<string> {
  const hash = new Fnv64();
  for (const chunk of canonicalJsonChunks(encodeWorldLazily(world))) {
    hash.add(chunk);
    if (chunk.length > YIELD_AFTER_CHUNK_LENGTH) yield;
  }
  return hash.hex();
}

const YIELD_AFTER_CHUNK_LENGTH = 200;

function cutLinks(world: World): string[] {
  const names = world.hosts.map((host) => formatAddress(host.address));
  const cut: string[] = [];
  world.links.forEach((link, index) => {
    const from = Math.floor(index / names.length);
    const to = index % names.length;
    if (link.cut) cut.push(`${names[from] ?? ''}>${names[to] ?? ''}`);
  });
  return cut;
}

function encodeHost(world: World, host: ClusterHost, index: number, servers: number): LazyRecord {
  const running: JsonRecord = {
    up: host.up ? undefined : false,
    paused: host.paused || undefined,
    frozen: omitIfEmpty(TIMER_NAMES.filter((_, timer) => host.frozen[timer] === true)),
    timers: encodeTimers(world, index),
    clock: encodeClock(host.clock, world.nowUs),
    diskHangs: host.diskSpeed === 'hangs' || undefined,
    switches: host.switches ?? undefined,
    inbox: omitIfEmpty(host.inbox.map(formatInboxItem)),
  };

  const { state } = host;
  if (state.kind === 'client') return { ...running, ...encodeClient(state) };
  if (state.kind === 'process') return { ...running, values: state.values };

  const { raft, machine, requests } = state;
  const disk = encodeDisk(host.disk, servers);
  const memory = encodeDurableState(raft, servers);
  return {
    ...running,
    disk,
    memory: memoryEqualsDisk(host.disk, raft, disk, memory) ? undefined : memory,
    ...encodeVolatileState(raft),
    contents: omitIfEmpty(listSortedKeyValues(machine)),
    ...encodeSessions(machine),
    requests: omitIfEmpty(
      requests.map(({ index: at, term, tag }) => [at, term, formatAddress(tag.client), tag.request]),
    ),
    forced: state.forced?.map(({ rule, answer, isLasting }) =>
      isLasting ? [rule, answer, 'lasting'] : [rule, answer],
    ),
    program: encodeProgram(state, host),
    writes: omitIfEmpty(host.writes.map((write) => encodeWrite(write, servers))),
  };
}

/** Encodes what edited code keeps in memory, on disk and in pending writes. Undefined for all other runs. */
function encodeProgram(state: ServerMember, { disk, writes }: ClusterHost): Json | undefined {
  if (state.program === undefined && disk?.program === undefined) return undefined;
  return [state, disk, ...writes.map((write) => write.disk)].map((holder) => holder?.program?.encode() ?? null);
}

/**
 * Whether a server's memory equals its disk. It usually does, and then both hold the same log and snapshot objects,
 * which need not be compared.
 */
function memoryEqualsDisk(disk: Disk, { log, snapshot }: Durable, saved: LazyRecord, known: LazyRecord): boolean {
  const same = {
    ...(disk?.log === log && { log: undefined }),
    ...(disk?.snapshot === snapshot && { snapshot: undefined }),
  };
  return (
    (disk?.log.lastIndex ?? 0) === log.lastIndex &&
    canonicalJson({ ...saved, ...same }) === canonicalJson({ ...known, ...same })
  );
}

/** Returns undefined if the clock has never drifted or jumped. */
function encodeClock(clock: HostClock, nowUs: number): JsonRecord | undefined {
  if (clock === null) return undefined;
  return { ratePpm: omitIfDefault(clock.ratePpm, NOMINAL_CLOCK_RATE_PPM), localUs: readClockAt(clock, nowUs) };
}

function encodeDisk(disk: Disk, servers: number): LazyRecord {
  return disk === null ? {} : encodeDurableState(disk, servers);
}

function encodeTimers(world: World, index: number): JsonRecord | undefined {
  const timers: { [name: string]: Json } = {};
  TIMER_NAMES.forEach((name, timer) => {
    const slot = index * TIMER_NAMES.length + timer;
    const dueAtUs = world.timerDueUs[slot] ?? Infinity;
    const parkedUs = world.timerParkedUs[slot] ?? -1;
    if (dueAtUs !== Infinity) timers[name] = { dueAtUs };
    else if (parkedUs >= 0) timers[name] = { parkedUs };
  });
  return Object.keys(timers).length === 0 ? undefined : timers;
}

function encodeWrite(write: PendingWrite<Disk, WireMessage>, servers: number): LazyRecord {
  return {
    startedAtUs: write.startedAtUs,
    // A hung disk never completes its writes.
    dueAtUs: write.dueAtUs === Infinity ? undefined : write.dueAtUs,
    disk: encodeDisk(write.disk, servers),
    sends: omitIfEmpty(write.sends.map(({ to, message }) => ({ to: formatAddress(to), ...encodeMessage(message) }))),
  };
}

function formatInboxItem(item: Envelope<WireMessage> | PendingWrite<Disk, WireMessage>): string {
  return item.kind === 'write' ? `write at ${item.startedAtUs}` : formatMessageName(item, formatAddress);
}

function encodeEnvelope(envelope: ClusterEnvelope): Json {
  return {
    name: formatMessageName(envelope, formatAddress),
    sentAtUs: envelope.sentAtUs,
    dueAtUs: envelope.dueAtUs,
    arriveAtUs: omitIfDefault(envelope.arriveAtUs, envelope.dueAtUs),
    roadUs: envelope.roadUs,
    doomed: envelope.doomed || undefined,
    held: envelope.held || undefined,
    ...encodeMessage(envelope.message),
  };
}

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
  return { lastIndex, lastTerm, ...encodeVoters(configuration, servers), ...encodeSnapshotData(data) };
}

export function encodeSnapshotData(data: SnapshotData): JsonRecord {
  const machine = machineFromSnapshotData(data);
  const contents = omitIfEmpty(listSortedKeyValues(machine));
  return { contents, ...encodeSessions(machine) };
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

function encodeClient(client: ClientMember): LazyRecord {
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
function omitIfDefault<T extends Json>(value: T, defaultValue: Json): T | undefined {
  return value === defaultValue ? undefined : value;
}

function omitIfEmpty<T>(list: readonly T[]): readonly T[] | undefined {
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
function encodeSessions({ sessions, leaderUs }: StateMachine): JsonRecord {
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
