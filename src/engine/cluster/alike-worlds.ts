import { type LazyJson, LazyList, type LazyRecord } from '#base/canonical.ts';
import type { Log } from '#raft/log.ts';
import { formatOperation } from './command-text.ts';
import { encodeEntry, encodeWorldLazily } from './encode.ts';
import type { ClusterHost, World } from './types.ts';

/** These fields differ between any two moments, so comparing them is not informative. */
const IGNORED_TIME_FIELDS = ['timers', 'heardUs', 'heardLeaderUs', 'clock'];

/** Whether two worlds have the same hosts, cut links and messages in flight, apart from times and messages' contents. */
export function areWorldsAlike(first: World, second: World): boolean {
  const haveSameLists = first.hosts.every((host, index) => areListsAlike(host, second.hosts[index]));
  return haveSameLists && areValuesAlike(toComparableWorld(first), toComparableWorld(second));
}

function toComparableWorld(world: World): LazyRecord {
  const { hosts, messages = [], cut = [] } = encodeWorldLazily(world);
  const hostsByName = Object.entries(hosts as LazyRecord);
  const inFlight = messages as readonly { readonly name: string; readonly type: string }[];
  return {
    hosts: Object.fromEntries(hostsByName.map(([name, host]) => [name, toComparableHost(host as LazyRecord)])),
    messages: Object.fromEntries(inFlight.map(({ name, type }) => [name, type])),
    cut,
  };
}

/**
 * Strips an encoded host of times, of the lists that grow with the run, and of edited code's own variables, which would
 * set it apart from any other Raft at the start. The encoding omits `memory` if it equals the disk.
 */
function toComparableHost(host: LazyRecord): LazyRecord {
  const { disk, memory = disk, pending = [], finished: _, program: __, writes, ...rest } = host;
  const kept = Object.fromEntries(Object.entries(rest).filter(([key]) => !IGNORED_TIME_FIELDS.includes(key)));
  if (disk === undefined) {
    const operations = pending as readonly { readonly request: number; readonly operation: string }[];
    return { ...kept, pending: Object.fromEntries(operations.map(({ request, operation }) => [request, operation])) };
  }

  const [saved, known] = [disk, memory].map((durable) => ({ ...(durable as LazyRecord), log: undefined }));
  const unfinished = (writes as readonly LazyRecord[] | undefined)?.map(replaceLogWithLength);
  const { up = true, role = 'follower', commitIndex = 0 } = kept;
  return { ...kept, up, role, commitIndex, disk: saved, memory: known, writes: unfinished };
}

function replaceLogWithLength(write: LazyRecord): LazyRecord {
  const { log, ...disk } = write['disk'] as LazyRecord;
  return { ...write, disk: { ...disk, entries: (log as LazyList | undefined)?.length } };
}

/** Compares the lists that grow with the run: a server's logs, and a client's finished operations. */
function areListsAlike(first: ClusterHost, second: ClusterHost | undefined): boolean {
  if (second === undefined) return false;
  if (first.state.kind === 'client') return listFinished(first).join() === listFinished(second).join();
  if (first.state.kind !== 'server' || second.state.kind !== 'server' || !first.disk || !second.disk) return true;
  return areLogsAlike(first.disk.log, second.disk.log) && areLogsAlike(first.state.raft.log, second.state.raft.log);
}

function listFinished({ state }: ClusterHost): string[] {
  const finished = state.kind === 'client' ? state.finished.toArray() : [];
  return finished.map(({ request, operation }) => `${request} ${formatOperation(operation)}`).sort();
}

function areLogsAlike(first: Log, second: Log): boolean {
  if (first.baseIndex !== second.baseIndex || first.lastIndex !== second.lastIndex) return false;

  for (let index = first.baseIndex + 1; first !== second && index <= first.lastIndex; index++) {
    const [one, other] = [first.entryAt(index), second.entryAt(index)];
    if (one !== other && !areValuesAlike(one && encodeEntry(one), other && encodeEntry(other))) return false;
  }
  return true;
}

function areValuesAlike(a: LazyJson | undefined, b: LazyJson | undefined): boolean {
  if (a === b) return true;
  if (!isRecord(a) || !isRecord(b)) return JSON.stringify(abbreviate(a)) === JSON.stringify(abbreviate(b));
  return Object.keys({ ...a, ...b }).every((key) => areValuesAlike(a[key], b[key]));
}

function isRecord(value: LazyJson | undefined): value is LazyRecord {
  return value !== null && typeof value === 'object' && !Array.isArray(value) && !(value instanceof LazyList);
}

/** Worlds are compared after every step, so a longer list is compared only by its length and its ends. */
const MAX_COMPARED_ITEMS = 20;

function abbreviate(value: LazyJson | undefined): unknown {
  if (!(value instanceof LazyList) || value.length <= MAX_COMPARED_ITEMS) return value;
  return [value.length, value.at(0), value.at(value.length - 1)];
}
