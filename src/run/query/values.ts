import { formatAddress } from '../../engine/cluster/names.ts';
import type { ClusterHost, ServerMember } from '../../engine/cluster/types.ts';
import { Log } from '../../raft/log.ts';

/** What kind of thing a part of a question stands for. `any` is known only when it is answered. */
export type QueryKind =
  | 'number'
  | 'text'
  | 'flag'
  | 'address'
  | 'server'
  | 'log'
  | 'entry'
  | 'byServer'
  | 'disk'
  | 'machine'
  | 'event'
  | 'client'
  | 'operation'
  | 'any';

export type QueryScalar = number | string | boolean | null;
/** A value while a question is answered; null is nothing: a field of nothing is nothing. */
export type QueryValue = QueryScalar | object;

/** A field of a thing: of what kind it is, and how it is read. */
export interface QueryField {
  readonly kind: QueryKind;
  /** All that it can be, where that is a list of words. */
  readonly words?: readonly string[] | undefined;
  /** Which of these a word means that is not among them; null if none. */
  readonly meant?: ((word: string) => string | null) | undefined;
  readonly read: (of: never) => QueryValue;
}

export type ServerHost = ClusterHost & { readonly state: ServerMember };

/** A thing stands for its name, and a log for the index and term of its last entry, which by log matching name all of it. */
export function toQueryScalar(value: QueryValue): QueryScalar {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Log) return `${value.lastIndex}@${value.lastTerm}`;
  return 'address' in value && typeof value.address === 'number' ? formatAddress(value.address) : null;
}

/** What is read of nothing is nothing. */
export function mapUnlessNull(of: QueryValue, read: (of: never) => QueryValue): QueryValue {
  return of === null ? null : read(of as never);
}

/** Hosts stand in the order of their addresses, servers first: it is nearly always where it is looked for first. */
export function findHostOrNull(hosts: readonly ClusterHost[], address: number): ClusterHost | null {
  const host = hosts[address - 1];
  return host?.address === address ? host : (hosts.find((other) => other.address === address) ?? null);
}

export function isRunningLeader(value: QueryValue): boolean {
  const host = value as ServerHost | null;
  return host?.up === true && host.state.raft.role === 'leader';
}

export function applyArithmetic(sign: '+' | '-' | '*', left: QueryValue, right: QueryValue): number | null {
  if (typeof left !== 'number' || typeof right !== 'number') return null;
  return sign === '+' ? left + right : sign === '-' ? left - right : left * right;
}

/** Nothing equals nothing, and is neither smaller nor larger than anything. */
export function applyComparison(sign: string, left: QueryScalar, right: QueryScalar): boolean {
  if (sign === '==') return left === right;
  if (sign === '!=') return left !== right;
  if (typeof left !== 'number' || typeof right !== 'number') return false;
  if (sign === '<') return left < right;
  if (sign === '<=') return left <= right;
  return sign === '>' ? left > right : left >= right;
}

/** How many servers something holds of, and how many there are. */
export function countServers(
  hosts: readonly ClusterHost[],
  holds: (server: ServerHost) => boolean,
): { readonly holding: number; readonly all: number } {
  let [holding, all] = [0, 0];
  for (const host of hosts) {
    if (host.state.kind !== 'server') continue;
    all++;
    if (holds(host as ServerHost)) holding++;
  }
  return { holding, all };
}

/** The largest (direction 1) or smallest (-1) number among the servers; null when none has one. */
export function minOrMaxOverServers(
  hosts: readonly ClusterHost[],
  value: (server: ServerHost) => QueryValue,
  direction: 1 | -1,
): number | null {
  let best: number | null = null;
  for (const host of hosts) {
    if (host.state.kind !== 'server') continue;
    const found = value(host as ServerHost);
    if (typeof found === 'number' && (best === null || (found - best) * direction > 0)) best = found;
  }
  return best;
}

/** A process of a lesson has none of the fields of a server. */
export function excludeLessonProcess(host: ClusterHost | null): ClusterHost | null {
  return host?.state.kind === 'process' ? null : host;
}

/**
 * The newer of the two entries with which two logs part; null while logs differ only in length. By log matching, two logs
 * that agree at the last index that both have agree before it, too.
 */
export function findLogDivergence(
  hosts: readonly ClusterHost[],
): { readonly index: number; readonly term: number; readonly servers: readonly [number, number] } | null {
  const all = hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
  for (const { id, log: one } of all) {
    for (const { id: otherId, log: other } of all) {
      let index = Math.min(one.lastIndex, other.lastIndex);
      const compacted = Math.max(one.baseIndex, other.baseIndex);
      if (index <= compacted || one.termAt(index) === other.termAt(index)) continue;
      while (index - 1 > compacted && one.termAt(index - 1) !== other.termAt(index - 1)) index--;
      return { index, term: Math.max(one.termAt(index) ?? 0, other.termAt(index) ?? 0), servers: [id, otherId] };
    }
  }
  return null;
}
