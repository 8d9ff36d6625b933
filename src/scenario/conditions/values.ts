import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterHost, ServerMember } from '#engine/cluster/types.ts';
import { Log } from '#raft/log.ts';

/** The static type of a query expression. `any` is known only at evaluation time. */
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
/** A value during query evaluation. Null (`none`) propagates: any field of null is null. */
export type QueryValue = QueryScalar | object;

/** A field in the query language: its type and its accessor. */
export interface QueryField {
  readonly kind: QueryKind;
  /** The possible values, if the field is an enum. */
  readonly words?: readonly string[] | undefined;
  /** Resolves an alias to one of `words`, or returns null. */
  readonly meant?: ((word: string) => string | null) | undefined;
  /** For a text that has several spellings: whether a quoted text is one of them. */
  readonly isSpelt?: ((value: string, text: string) => boolean) | undefined;
  readonly read: (of: never) => QueryValue;
}

export type ServerHost = ClusterHost & { readonly state: ServerMember };

/**
 * Reduces a value to a scalar: a host becomes its name, and a log the index and term of its last entry, which by Log
 * Matching identify the whole log.
 */
export function toQueryScalar(value: QueryValue): QueryScalar {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Log) return `${value.lastIndex}@${value.lastTerm}`;
  return 'address' in value && typeof value.address === 'number' ? formatAddress(value.address) : null;
}

/** Applies `read` to the value, propagating null. */
export function mapUnlessNull(of: QueryValue, read: (of: never) => QueryValue): QueryValue {
  return of === null ? null : read(of as never);
}

/**
 * Finds a host by address. Hosts are sorted by address with servers first, so the direct lookup nearly always succeeds.
 */
export function findHostOrNull(hosts: readonly ClusterHost[], address: number): ClusterHost | null {
  const host = hosts[address - 1];
  return host?.address === address ? host : (hosts.find((other) => other.address === address) ?? null);
}

export function isRunningLeader(value: QueryValue): boolean {
  const host = value as ServerHost | null;
  return host?.up === true && host.state.raft.role === 'leader';
}

export type ArithmeticSign = '+' | '-' | '*' | '/';

/** Division rounds down, so that `servers / 2 + 1` is a majority. What has no finite result is null. */
export function applyArithmetic(sign: ArithmeticSign, left: QueryValue, right: QueryValue): number | null {
  if (typeof left !== 'number' || typeof right !== 'number') return null;
  const result =
    sign === '+' ? left + right : sign === '-' ? left - right : sign === '*' ? left * right : Math.floor(left / right);
  return Number.isFinite(result) ? result : null;
}

/** Compares two scalars. Null equals null, and is neither smaller nor larger than anything. */
export function applyComparison(sign: string, left: QueryScalar, right: QueryScalar): boolean {
  if (sign === '==') return left === right;
  if (sign === '!=') return left !== right;
  if (typeof left !== 'number' || typeof right !== 'number') return false;
  if (sign === '<') return left < right;
  if (sign === '<=') return left <= right;
  return sign === '>' ? left > right : left >= right;
}

/** Counts the servers that satisfy a predicate, and all servers. */
export function countServers(
  hosts: readonly ClusterHost[],
  holds: (server: ServerHost) => boolean,
): { readonly holding: number; readonly all: number } {
  let holding = 0;
  let all = 0;
  for (const host of hosts) {
    if (host.state.kind !== 'server') continue;
    all++;
    if (holds(host as ServerHost)) holding++;
  }
  return { holding, all };
}

/** Returns the largest (direction 1) or smallest (-1) value among the servers, or null if none has a number. */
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

/** Returns null for a small protocol process, which has none of the fields of a Raft server. */
export function excludeProtocolProcess(host: ClusterHost | null): ClusterHost | null {
  return host?.state.kind === 'process' ? null : host;
}

/**
 * Finds the first index at which two logs conflict, with the higher of the two terms there. Null if the logs differ
 * only in length. By Log Matching, two logs that agree at their last common index also agree before it.
 */
export function findLogDivergence(
  hosts: readonly ClusterHost[],
): { readonly index: number; readonly term: number; readonly servers: readonly [number, number] } | null {
  const all = listRaftStates({ hosts });
  for (const { id, log } of all) {
    for (const { id: otherId, log: other } of all) {
      let index = Math.min(log.lastIndex, other.lastIndex);
      const compacted = Math.max(log.baseIndex, other.baseIndex);
      if (index <= compacted || log.termAt(index) === other.termAt(index)) continue;
      while (index - 1 > compacted && log.termAt(index - 1) !== other.termAt(index - 1)) index--;
      return { index, term: Math.max(log.termAt(index) ?? 0, other.termAt(index) ?? 0), servers: [id, otherId] };
    }
  }
  return null;
}
