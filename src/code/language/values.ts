import { formatCommand } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { CommandResult } from '#engine/cluster/sessions.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Command, RequestTag } from '#raft/command.ts';
import type { Snapshot, SnapshotData } from '#raft/extensions/state.ts';
import type { Log } from '#raft/log.ts';
import type { ConflictHint, Message } from '#raft/messages.ts';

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
  readonly items: ReadonlyMap<Value, Value>;
  /** The value of an element that was never set. */
  readonly fallback: Value;
}

type TaggedValue =
  | HostValue
  | EntryValue
  | Table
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

/** Returns the same object for the same address, so that hosts compare with `===` and can be keys. */
export function toHost(address: Address): HostValue {
  hosts[address] ??= { type: 'host', address };
  return hosts[address];
}

export function toOptionalHost(address: Address | null): HostValue | null {
  return address === null ? null : toHost(address);
}

export function createTable(fallback: Value, items: Iterable<readonly [Value, Value]> = []): Table {
  return { type: 'table', items: new Map(items), fallback };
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

const MAX_QUOTED_ITEMS = 5;

/** Writes a value briefly, for an error message. */
export function quoteValue(value: Value): string {
  if (typeof value !== 'object' || value === null) return String(value ?? 'none');
  if (isList(value)) {
    const items = value.slice(0, MAX_QUOTED_ITEMS).map(quoteValue);
    if (value.length > MAX_QUOTED_ITEMS) items.push('…');
    return `[${items.join(', ')}]`;
  }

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
