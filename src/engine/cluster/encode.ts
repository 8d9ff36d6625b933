import {
  canonicalJson,
  canonicalJsonChunks,
  type Json,
  type JsonRecord,
  type LazyRecord,
} from '../../base/canonical.ts';
import { Fnv64, hash64 } from '../../base/hash.ts';
import type { Work } from '../../base/work.ts';
import type { Durable } from '../../raft/server.ts';
import { type HostClock, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '../simulation/clock.ts';
import type { Envelope, PendingWrite } from '../simulation/types.ts';
import { formatMessageName, messagesInFlight } from '../simulation/world.ts';
import {
  encodeClient,
  encodeDurableState,
  encodeMessage,
  encodeSessions,
  encodeVolatileState,
  omitIfDefault,
  omitIfEmpty,
} from './encode-parts.ts';
import { listSortedKeyValues } from './machine.ts';
import { formatAddress } from './names.ts';
import {
  type ClusterEnvelope,
  type ClusterHost,
  type Disk,
  TIMER_NAMES,
  type WireMessage,
  type World,
} from './types.ts';

/** Included in the hash, so that hashes of different encoding versions never match by accident. */
const STATE_HASH_VERSION = 1;

/**
 * Encodes the state of a run as JSON (docs/traces.md): time, servers with disk and memory, in-flight messages, timers,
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
  const servers = world.hosts.filter((host) => host.state.kind === 'server').length;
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
        .filter((one) => !shared.has(one))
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
export function* stateHashIncrementally(world: World): Work<string> {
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
    writes: omitIfEmpty(host.writes.map((write) => encodeWrite(write, servers))),
  };
}

/** Memory usually equals the disk, and then both hold the same log and snapshot objects, which need not be compared. */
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
