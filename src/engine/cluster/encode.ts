import { canonical, canonicalParts, type Json, type JsonRecord, type LazyRecord } from '../../base/canonical.ts';
import { Fnv64, hash64 } from '../../base/hash.ts';
import type { Durable } from '../../raft/server.ts';
import { type Clock, readingAt, TRUE_RATE_PPM } from '../simulation/clock.ts';
import type { Envelope, PendingWrite } from '../simulation/types.ts';
import { messageName, messagesInFlight } from '../simulation/world.ts';
import {
  encodeClient,
  encodeDurable,
  encodeMessage,
  encodeSessions,
  encodeVolatile,
  filled,
  unless,
} from './encode-parts.ts';
import { itemsOf } from './machine.ts';
import { nameOf } from './names.ts';
import { type ClusterEnvelope, type ClusterHost, type Disk, TIMER_NAMES, type Wire, type World } from './types.ts';

/** Hashed too, so that hashes of different versions never match by accident. */
const STATE_HASH_VERSION = 1;

/**
 * The state of a run as data (docs/traces.md): time, servers with disk and memory, messages on their way, timers, unfinished
 * writes, clients, cut connections. The same state has the same encoding, however the run got there.
 */
export function encodeWorld(world: World): Json {
  return JSON.parse(JSON.stringify(lazyWorld(world))) as Json;
}

/**
 * The same, but logs and finished operations are encoded only when somebody asks for them. To compare two worlds, name the
 * `other` one: hosts and messages that are the very same objects there are left out, but for their timers.
 */
export function lazyWorld(world: World, other: World | null = null): LazyRecord {
  const servers = world.hosts.filter((host) => host.state.kind === 'server').length;
  const hosts = world.hosts.map((host, index) => {
    const isShared = host === other?.hosts[index];
    return [
      nameOf(host.address),
      isShared ? encodeTimers(world, index) : encodeHost(world, host, index, servers),
    ] as const;
  });
  const shared = new Set(other === null ? [] : messagesInFlight(other));
  return {
    version: STATE_HASH_VERSION,
    nowUs: world.nowUs,
    hosts: Object.fromEntries(hosts),
    messages: filled(
      messagesInFlight(world)
        .filter((one) => !shared.has(one))
        .map(encodeEnvelope),
    ),
    cut: filled(cutLinks(world)),
  };
}

/** The hash of `encodeWorld`, 16 hexadecimal digits. */
export function stateHash(world: World): string {
  return hash64(canonical(lazyWorld(world)));
}

/** The same hash, with a pause after each part: long logs take a second. */
export async function stateHashWith(world: World, pause: (done: number) => Promise<unknown>): Promise<string> {
  const hash = new Fnv64();
  for (const part of canonicalParts(lazyWorld(world))) {
    hash.add(part);
    if (part.length > SHORT_PART) await pause(0);
  }
  return hash.hex();
}

const SHORT_PART = 200;

function cutLinks(world: World): string[] {
  const names = world.hosts.map((host) => nameOf(host.address));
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
    frozen: filled(TIMER_NAMES.filter((_, timer) => host.frozen[timer] === true)),
    timers: encodeTimers(world, index),
    clock: encodeClock(host.clock, world.nowUs),
    diskHangs: host.diskSpeed === 'hangs' || undefined,
    switches: host.switches ?? undefined,
    inbox: filled(host.inbox.map(nameOfItem)),
  };
  const { state } = host;
  if (state.kind === 'client') return { ...running, ...encodeClient(state) };
  if (state.kind === 'process') return { ...running, values: state.values };
  const { raft, machine, requests } = state;
  const disk = encodeDisk(host.disk, servers);
  const memory = encodeDurable(raft, servers);
  return {
    ...running,
    disk,
    memory: isSaved(host.disk, raft, disk, memory) ? undefined : memory,
    ...encodeVolatile(raft),
    contents: filled(itemsOf(machine)),
    ...encodeSessions(machine),
    requests: filled(requests.map(({ index: at, term, tag }) => [at, term, nameOf(tag.client), tag.request])),
    writes: filled(host.writes.map((write) => encodeWrite(write, servers))),
  };
}

/** A server's memory usually equals its disk, and then both have the very same log and snapshot. */
function isSaved(disk: Disk, { log, snapshot }: Durable, saved: LazyRecord, known: LazyRecord): boolean {
  const same = {
    ...(disk?.log === log && { log: undefined }),
    ...(disk?.snapshot === snapshot && { snapshot: undefined }),
  };
  return (
    (disk?.log.lastIndex ?? 0) === log.lastIndex &&
    canonical({ ...saved, ...same }) === canonical({ ...known, ...same })
  );
}

/** Left out if the clock has always been right. */
function encodeClock(clock: Clock, nowUs: number): JsonRecord | undefined {
  if (clock === null) return undefined;
  return { ratePpm: unless(clock.ratePpm, TRUE_RATE_PPM), localUs: readingAt(clock, nowUs) };
}

function encodeDisk(disk: Disk, servers: number): LazyRecord {
  return disk === null ? {} : encodeDurable(disk, servers);
}

function encodeTimers(world: World, index: number): JsonRecord | undefined {
  const timers: { [name: string]: Json } = {};
  TIMER_NAMES.forEach((name, timer) => {
    const place = index * TIMER_NAMES.length + timer;
    const dueAtUs = world.timerDueUs[place] ?? Infinity;
    const parkedUs = world.timerParkedUs[place] ?? -1;
    if (dueAtUs !== Infinity) timers[name] = { dueAtUs };
    else if (parkedUs >= 0) timers[name] = { parkedUs };
  });
  return Object.keys(timers).length === 0 ? undefined : timers;
}

function encodeWrite(write: PendingWrite<Disk, Wire>, servers: number): LazyRecord {
  return {
    startedAtUs: write.startedAtUs,
    // A hanging disk finishes no write.
    dueAtUs: write.dueAtUs === Infinity ? undefined : write.dueAtUs,
    disk: encodeDisk(write.disk, servers),
    sends: filled(write.sends.map(({ to, message }) => ({ to: nameOf(to), ...encodeMessage(message) }))),
  };
}

function nameOfItem(item: Envelope<Wire> | PendingWrite<Disk, Wire>): string {
  return item.kind === 'write' ? `write at ${item.startedAtUs}` : messageName(item, nameOf);
}

function encodeEnvelope(envelope: ClusterEnvelope): Json {
  return {
    name: messageName(envelope, nameOf),
    sentAtUs: envelope.sentAtUs,
    dueAtUs: envelope.dueAtUs,
    arriveAtUs: unless(envelope.arriveAtUs, envelope.dueAtUs),
    roadUs: envelope.roadUs,
    doomed: envelope.doomed || undefined,
    held: envelope.held || undefined,
    ...encodeMessage(envelope.message),
  };
}
