import { assert } from '#base/assert.ts';
import { formatCommand } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { CommandResult } from '#engine/cluster/sessions.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Command, RequestTag } from '#raft/command.ts';
import type { Snapshot, SnapshotData, WaitingRead } from '#raft/extensions/state.ts';
import type { Log } from '#raft/log.ts';
import type { ConflictHint, Message } from '#raft/messages.ts';
import { type KeyId, PersistentMap } from './persistent-map.ts';

/** A server. It is no plain number, so that it can be shown by its name. */
export interface HostValue {
  readonly type: 'host';
  readonly address: Address;
}

export interface EntryValue {
  readonly type: 'entry';
  readonly index: number;
  readonly term: number;
  readonly command: Command;
}

/** A variable with elements, such as `nextIndex`. */
export interface Table {
  readonly type: 'table';
  readonly items: PersistentMap<Value>;
  /** The value of an element that was never set. */
  readonly fallback: Value;
}

/** A read that bypasses the log, as it arrived. A request can arrive twice, so its position among the reads identifies it. */
export interface ReadValue extends Pick<WaitingRead, 'asker' | 'tag' | 'mode' | 'leader' | 'term'> {
  readonly type: 'read';
  readonly position: number;
}

type TaggedValue =
  | ReadValue
  | HostValue
  | EntryValue
  | Table
  | { readonly type: 'tuple'; readonly items: readonly Value[] }
  /** Its members are the map's keys. */
  | { readonly type: 'set'; readonly items: PersistentMap<Value> }
  | { readonly type: 'log'; readonly log: Log }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot }
  /** A saved state machine. */
  | { readonly type: 'data'; readonly data: SnapshotData }
  /** A client, as the sender of one request. */
  | { readonly type: 'client'; readonly tag: RequestTag }
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'command'; readonly command: Command }
  | ({ readonly type: 'hint' } & ConflictHint)
  /** What the state machine returned for an entry. */
  | { readonly type: 'result'; readonly result: CommandResult; readonly index: number; readonly term: number };

/** Values are immutable. Null is `none`, and a string is a constant such as `follower`. */
export type Value = null | boolean | number | string | readonly Value[] | TaggedValue;

export type ValueType = TaggedValue['type'];
export type ValueOf<Type extends ValueType> = Extract<TaggedValue, { readonly type: Type }>;

/** A map, because a program's names must never be looked up in a JavaScript object. */
export type Variables = ReadonlyMap<string, Value>;

/** What a line compared, computed or did. */
export type Detail =
  | { readonly kind: 'comparison'; readonly left: Value; readonly operator: string; readonly right: Value }
  | { readonly kind: 'change'; readonly before: Value; readonly after: Value }
  | { readonly kind: 'named'; readonly name: string; readonly value: Value }
  | { readonly kind: 'value' | 'appended' | 'deleted'; readonly value: Value }
  /** `position` counts the messages of one handler from 0. */
  | { readonly kind: 'sent'; readonly to: Address; readonly fields: readonly Value[]; readonly position: number };

const hosts: HostValue[] = [];

/** Returns the same object for the same address, so that hosts compare with `===`. */
export function toHost(address: Address): HostValue {
  hosts[address] ??= { type: 'host', address };
  return hosts[address];
}

export function toOptionalHost(address: Address | null): HostValue | null {
  return address === null ? null : toHost(address);
}

const hostIds: string[] = [];

/** Returns the primitive that identifies a key, which must satisfy `isKey`. */
function getKeyId(key: Value): KeyId {
  if (typeof key === 'number') return key;
  if (typeof key !== 'object' || key === null) return String(key);

  assert('type' in key, 'a list is no key');
  if (key.type === 'tuple') return `(${key.items.map(getKeyId).join()})`;
  if (key.type === 'read') return `read ${key.position}`;
  if (key.type === 'client') return `client ${key.tag.client} ${key.tag.request}`;

  assert(key.type === 'host', 'keys are checked before they are used');
  const id = hostIds[key.address] ?? `host ${key.address}`;
  hostIds[key.address] = id;
  return id;
}

const EMPTY_MAP = PersistentMap.empty(getKeyId);

export function createTable(fallback: Value, entries: Iterable<readonly [Value, Value]> = []): Table {
  let items = EMPTY_MAP;
  for (const [key, value] of entries) items = items.with(key, value);
  return { type: 'table', items, fallback };
}

export function createSet(members: readonly Value[]): Value {
  return {
    type: 'set',
    items: members.reduce<PersistentMap<Value>>((items, member) => items.with(member, true), EMPTY_MAP),
  };
}

export function createTuple(items: readonly Value[]): Value {
  return { type: 'tuple', items };
}

/** Returns the items of a list or a tuple, and null for any other value. */
export function getSequence(value: Value): readonly Value[] | null {
  if (isList(value)) return value;
  return hasType(value, 'tuple') ? value.items : null;
}

/** Returns what a loop over the value visits, or null if it is no collection. A table stands for its keys. */
export function getItems(value: Value): readonly Value[] | null {
  return hasType(value, 'table') || hasType(value, 'set') ? value.items.keys() : getSequence(value);
}

export function readTable({ items, fallback }: Table, key: Value): Value {
  const item = items.get(key);
  return item === undefined ? fallback : item;
}

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function hasType<Type extends ValueType>(value: Value | undefined, type: Type): value is ValueOf<Type> {
  return typeof value === 'object' && value !== null && !isList(value) && value.type === type;
}

/** Writes a list, a tuple or a set as Python does, up to `limit` items. */
export function formatItems(
  value: readonly Value[] | ValueOf<'tuple' | 'set'>,
  formatItem: (item: Value) => string,
  limit: number,
): string {
  const items = getItems(value) ?? [];
  const parts = items.slice(0, limit).map(formatItem);
  if (items.length > limit) parts.push('…');
  const text = parts.join(', ');

  if (isList(value)) return `[${text}]`;
  if (value.type === 'set') return items.length === 0 ? 'set()' : `{${text}}`;
  return items.length === 1 ? `(${text},)` : `(${text})`;
}

const MAX_QUOTED_ITEMS = 5;

/** Writes a value briefly, for an error message. */
export function quoteValue(value: Value): string {
  if (typeof value !== 'object' || value === null) return String(value ?? 'none');
  if (isList(value) || value.type === 'tuple' || value.type === 'set')
    return formatItems(value, quoteValue, MAX_QUOTED_ITEMS);

  switch (value.type) {
    case 'host':
      return formatAddress(value.address);
    case 'client':
      return formatAddress(value.tag.client);
    case 'entry':
      return `Entry(${value.term}, ${formatCommand(value.command)})`;
    case 'command':
      return formatCommand(value.command);
    case 'table':
      return '{…}';
    default:
      return `<${value.type}>`;
  }
}
