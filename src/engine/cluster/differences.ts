import { type LazyJson, LazyList, type LazyRecord } from '#base/canonical.ts';
import type { Operation } from '#raft/command.ts';
import type { Entry, Log } from '#raft/log.ts';
import { formatOperation } from './command-text.ts';
import { encodeEntry, encodeWorldLazily } from './encode.ts';
import { formatAddress } from './names.ts';
import type { ClusterHost, World } from './types.ts';

/** A value that differs between two worlds. `one` or `other` is null if that world does not have the value. */
export interface WorldDifference {
  /** The name of a host, or `network`. */
  readonly where: string;
  /**
   * The path of the value in the encoded state (docs/reference/traces.md), such as `memory.log[5]` or
   * `memory.log[21..900]`. Log indexes start at 1.
   */
  readonly path: string;
  readonly one: string | null;
  readonly other: string | null;
}

/** These fields differ between any two moments, so comparing them is not informative. */
const IGNORED_TIME_FIELDS = ['timers', 'heardUs', 'heardLeaderUs', 'clock'];

/** Lists every difference between two worlds except times: first the hosts, then in-flight messages and cut links. */
export function diffWorlds(first: World, second: World): WorldDifference[] {
  const a = encodeWorldLazily(first);
  const b = encodeWorldLazily(second);
  const found: WorldDifference[] = [];

  const hostsOfA = a['hosts'] as LazyRecord;
  const hostsOfB = b['hosts'] as LazyRecord;
  for (const address of new Set([...first.hosts, ...second.hosts].map((host) => host.address))) {
    const where = formatAddress(address);
    const differing: WorldDifference[] = [];
    const encoded = [hostsOfA[where], hostsOfB[where]] as (LazyRecord | undefined)[];
    const hasMemory = encoded.some((host) => host?.['memory'] !== undefined);
    const [ofOne, ofOther] = encoded.map((host) => host && toComparableHost(host, hasMemory));
    compare(where, '', ofOne, ofOther, differing);
    const [own, theirs] = [first, second].map(({ hosts }) => hosts.find((host) => host.address === address));
    if (own !== undefined && theirs !== undefined) differing.push(...diffHostLists(own, theirs));
    found.push(...differing.filter((difference) => !duplicatesDiskDifference(difference, differing)));
  }

  compare('network', 'messages', byName(a['messages']), byName(b['messages']), found);
  compare('network', 'cut', asSet(a['cut']), asSet(b['cut']), found);
  return found;
}

/**
 * Strips an encoded host of times, of the lists that grow with the run, and of edited code's own variables, which would
 * set it apart from any other Raft at the start. The encoding omits `memory` if it equals the disk.
 */
function toComparableHost(host: LazyRecord, hasMemory: boolean): LazyRecord {
  const { disk, memory = disk, pending, finished: _, program: __, writes, ...rest } = host;
  const kept = Object.fromEntries(Object.entries(rest).filter(([key]) => !IGNORED_TIME_FIELDS.includes(key)));
  if (disk === undefined) return { ...kept, pending: byRequest(pending) };
  const { up = true, role = 'follower', commitIndex = 0, ...others } = kept;
  const [saved, known] = [disk, memory].map((durable) => ({ ...(durable as LazyRecord), log: undefined }));
  const unfinished = (writes as readonly LazyRecord[] | undefined)?.map(replaceLogWithLength);
  return { up, disk: saved, memory: hasMemory ? known : undefined, role, commitIndex, ...others, writes: unfinished };
}

function replaceLogWithLength(write: LazyRecord): LazyRecord {
  const { log, ...disk } = write['disk'] as LazyRecord;
  return { ...write, disk: { ...disk, entries: (log as LazyList | undefined)?.length } };
}

/** A list that grows with the run, indexed from `first` to `last`. */
interface IndexedList<T> {
  readonly first: number;
  readonly last: number;
  readonly at: (number: number) => T | undefined;
}

/** Logs are compared by index, and finished operations by request. */
function diffHostLists(first: ClusterHost, second: ClusterHost): WorldDifference[] {
  const where = formatAddress(first.address);
  const logs = (path: string, a: Log, b: Log) => compareLists(where, path, logAsList(a), logAsList(b), formatEntry);
  if (first.state.kind === 'client')
    return compareLists(
      where,
      'finished',
      finishedOperationsAsList(first),
      finishedOperationsAsList(second),
      formatOperation,
    );
  if (first.state.kind !== 'server' || second.state.kind !== 'server' || !first.disk || !second.disk) return [];
  const own = first.state.raft.log;
  const theirs = second.state.raft.log;
  const isSaved = own === first.disk.log && theirs === second.disk.log;
  return [...logs('disk.log', first.disk.log, second.disk.log), ...(isSaved ? [] : logs('memory.log', own, theirs))];
}

function logAsList(log: Log): IndexedList<Entry> {
  return { first: log.baseIndex + 1, last: log.lastIndex, at: (index) => log.entryAt(index) };
}

function formatEntry(entry: Entry): string {
  return [encodeEntry(entry)].flat().map(String).join(': ');
}

function finishedOperationsAsList({ state }: ClusterHost): IndexedList<Operation> {
  const operations: Operation[] = [];
  for (const { request, operation } of state.kind === 'client' ? state.finished.toArray() : [])
    operations[request] = operation;
  return { first: 1, last: operations.length - 1, at: (request) => operations[request] };
}

/**
 * In a long list, this many differences are listed individually from each end. Everything between them is merged into
 * one.
 */
const MAX_LISTED_PER_END = 20;

function compareLists<T>(
  where: string,
  path: string,
  left: IndexedList<T>,
  right: IndexedList<T>,
  format: (item: T) => string,
) {
  const textAt = ({ at }: IndexedList<T>, number: number): string | null => {
    const item = at(number);
    return item === undefined ? null : format(item);
  };
  const differs = (number: number): boolean =>
    left.at(number) !== right.at(number) && textAt(left, number) !== textAt(right, number);

  const formatEnds = (list: IndexedList<T>, first: number, last: number): string | null => {
    if (first > list.last || last < list.first) return null;
    const ends = new Set([Math.max(first, list.first), Math.min(last, list.last)]);
    const texts = [...ends].map((number) => textAt(list, number)).filter((text) => text !== null);
    return texts.join(' … ') || null;
  };
  const rangeDifference = (first: number, last = first): WorldDifference => {
    const range = first === last ? first : `${first}..${last}`;
    return {
      where,
      path: `${path}[${range}]`,
      one: formatEnds(left, first, last),
      other: formatEnds(right, first, last),
    };
  };

  let low = Math.min(left.first, right.first);
  let high = Math.max(left.last, right.last);
  const head: WorldDifference[] = [];
  const tail: WorldDifference[] = [];
  for (; low <= high && head.length < MAX_LISTED_PER_END; low++) if (differs(low)) head.push(rangeDifference(low));
  for (; low <= high && tail.length < MAX_LISTED_PER_END; high--)
    if (differs(high)) tail.unshift(rangeDifference(high));

  // Whatever differs between the head and the tail is reported as one range.
  while (low <= high && !differs(low)) low++;
  while (low <= high && !differs(high)) high--;
  if (low > high) return [...head, ...tail];
  return [...head, rangeDifference(low, high), ...tail];
}

function byRequest(operations: LazyJson | undefined): LazyRecord {
  const list = (operations ?? []) as readonly { readonly request: number; readonly operation: string }[];
  return Object.fromEntries(list.map(({ request, operation }) => [request, operation]));
}

/** Keys the messages by name and ignores their contents, so that a difference only says whether one is in flight. */
function byName(messages: LazyJson | undefined): LazyRecord {
  const list = (messages ?? []) as readonly { readonly name: string; readonly type: string }[];
  return Object.fromEntries(list.map(({ name, type }) => [name, type]));
}

function asSet(links: LazyJson | undefined): LazyRecord {
  return Object.fromEntries(((links ?? []) as readonly string[]).map((link) => [link, 'cut']));
}

function compare(
  where: string,
  path: string,
  a: LazyJson | undefined,
  b: LazyJson | undefined,
  found: WorldDifference[],
): void {
  if (a === b) return;
  if (!isRecord(a) || !isRecord(b)) {
    const difference = { where, path, one: formatValue(a), other: formatValue(b) };
    if (difference.one !== difference.other) found.push(difference);
    return;
  }
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const isNumber = Number.isInteger(Number(key));
    const dottedPath = path === '' ? key : `${path}.${key}`;
    const name = isNumber || path === 'messages' ? `${path}[${key}]` : dottedPath;
    compare(where, name, a[key], b[key], found);
  }
}

/** Returns whether the value is an object whose properties are compared individually. */
function isRecord(value: LazyJson | undefined): value is LazyRecord {
  return value !== null && typeof value === 'object' && !Array.isArray(value) && !(value instanceof LazyList);
}

function formatValue(value: LazyJson | undefined): string | null {
  if (value instanceof LazyList && value.length > MAX_LISTED_PER_END)
    return `${value.length}: ${formatValue(value.at(0))} … ${formatValue(value.at(value.length - 1))}`;
  if (value === undefined) return null;
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Returns whether a difference in memory repeats one on disk, in which case it is shown only once. */
function duplicatesDiskDifference({ path, one, other }: WorldDifference, all: readonly WorldDifference[]): boolean {
  if (!path.startsWith('memory.')) return false;
  const onDisk = `disk.${path.slice('memory.'.length)}`;
  return all.some((known) => known.path === onDisk && known.one === one && known.other === other);
}
