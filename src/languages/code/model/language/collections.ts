import { clamp } from '#base/clamp.ts';
import type { Budget } from './budget.ts';
import { asInteger } from './conversions.ts';
import { LIMITS } from './limits.ts';
import { CodeError } from './problems.ts';
import {
  createSet,
  createTable,
  createTuple,
  getItems,
  getSequence,
  hasType,
  isList,
  quoteValue,
  readTable,
  type Value,
} from './values.ts';

/** Builds and indexes lists, tuples, sets and tables, within the limits on what they may hold. */

/** Returns null for a value that has no items. */
export function getLength(value: Value): number | null {
  if (typeof value !== 'object' || value === null) return null;
  if (isList(value)) return value.length;
  if (value.type === 'tuple') return value.items.length;
  if (value.type === 'table' || value.type === 'set') return value.items.size;
  return value.type === 'log' ? value.log.lastIndex - value.log.baseIndex : null;
}

/** The number of items that an operation on this value may have to visit. Only a tuple can hold large collections. */
export function countItems(value: Value): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (isList(value)) return value.length;
  if (value.type === 'tuple') return value.items.reduce<number>((count, item) => count + 1 + countItems(item), 0);
  return value.type === 'table' || value.type === 'set' ? value.items.size : 0;
}

const BULKY_TYPES: readonly string[] = ['log', 'message', 'snapshot', 'data'];

/** Whether the budget does not count what is inside a value. Such a value can be neither compared nor collected. */
export function isBulky(value: Value): boolean {
  return typeof value === 'object' && value !== null && !isList(value) && BULKY_TYPES.includes(value.type);
}

/** Counts the items at all depths, but does not look into a collection that is already longer than `limit`. */
function countNestedItems(value: Value, limit: number): number {
  let count = getLength(value);
  if (count === null || count > limit) return count ?? 0;

  const parts = hasType(value, 'table')
    ? [...value.items.keys(), ...value.items.values(), value.fallback]
    : getItems(value);
  for (const part of parts ?? []) count += countNestedItems(part, limit);
  return count;
}

/**
 * Returns an item for a collection, or throws if it is bulky or has too many nested items. Without this limit,
 * `x = [x, x]` would double the cost of hashing a state each time that it runs.
 */
export function checkItem(item: Value, limit: number = LIMITS.nestedItems): Value {
  if (isBulky(item) || countNestedItems(item, limit) > limit) throw new CodeError('nestedCollection', { limit });
  return item;
}

/** Whether a value can be a table's key or a set's member. */
export function isKey(value: Value): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (isList(value)) return false;
  if (value.type !== 'tuple') return value.type === 'host' || value.type === 'client' || value.type === 'read';
  return countNestedItems(value, LIMITS.nestedItems) <= LIMITS.nestedItems && value.items.every(isKey);
}

export function checkKey(key: Value): Value {
  if (!isKey(key)) throw new CodeError('notKey', { value: quoteValue(key) });
  return key;
}

export type CollectionType = 'list' | 'tuple' | 'set' | 'table';

/** Builds a collection from its items. For a table, keys and values alternate in `items`. */
export function buildCollection(type: CollectionType, items: readonly Value[], budget: Budget): Value {
  switch (type) {
    case 'list':
      for (const item of items) checkItem(item);
      return items;
    case 'set':
      return createSet(items.map(checkKey));
    case 'table': {
      const keys = items.filter((_, position) => position % 2 === 0);
      return createTable(
        null,
        keys.map((key, position) => [checkKey(key), checkItem(items[2 * position + 1] ?? null)]),
      );
    }
    case 'tuple': {
      // A long list is allowed here, so that a function can return `index, entries`.
      for (const item of items) if (hasType(item, 'tuple') || isBulky(item)) checkItem(item);
      const tuple = createTuple(items);
      budget.checkSize(countItems(tuple));
      return tuple;
    }
  }
}

export function failElement(target: Value, key: Value): never {
  throw new CodeError('noElement', { value: quoteValue(target), key: quoteValue(key) });
}

/** Returns `target[key]`. A list or tuple counts from 0, and from its end for a negative key. */
export function readElement(target: Value, key: Value): Value {
  if (hasType(target, 'table') && key !== null && isKey(key)) return readTable(target, key);

  const item = Number.isInteger(key) ? getSequence(target)?.at(key as number) : undefined;
  return item === undefined ? failElement(target, key) : item;
}

/**
 * Returns a copy of a list or table with one element set. The key must have been checked by reading its element, and
 * the item by `checkItem`.
 */
export function withElement(collection: Value, key: Value, item: Value, budget: Budget): Value {
  if (isList(collection)) {
    budget.spend(collection.length);
    return collection.with(key as number, item);
  }
  if (!hasType(collection, 'table')) throw new CodeError('changesTuple', { value: quoteValue(collection) });

  const { fallback } = collection;
  if (item === null && fallback === null) return { type: 'table', items: collection.items.without(key), fallback };
  if (collection.items.get(key) === item) return collection;

  const items = collection.items.with(key, item);
  budget.checkSize(items.size);
  return { type: 'table', items, fallback };
}

/** Lists the positions that `[start:stop:step]` selects. A bound that was left out is `none`. */
export function listSlicePositions(
  length: number,
  [start = null, stop = null, stride = null]: readonly Value[],
): number[] {
  const step = asInteger(stride ?? 1, '[::…]');
  if (step === 0) throw new CodeError('operands', { operation: '[::0]' });

  const lowest = step > 0 ? 0 : -1;
  const highest = lowest + length;
  const resolve = (bound: Value, fallback: number): number => {
    if (bound === null) return fallback;
    const index = asInteger(bound, '[…:…]');
    return clamp(index < 0 ? index + length : index, lowest, highest);
  };

  const first = resolve(start, step > 0 ? lowest : highest);
  const end = resolve(stop, step > 0 ? highest : lowest);
  return Array.from({ length: Math.max(0, Math.ceil((end - first) / step)) }, (_, offset) => first + offset * step);
}

export function readSlice(target: Value, bounds: readonly Value[], budget: Budget): Value {
  const items = getSequence(target);
  if (items === null) throw new CodeError('operands', { operation: `${quoteValue(target)}[…:…]` });

  const selected = listSlicePositions(items.length, bounds).map((position) => items[position] ?? null);
  budget.spend(selected.length);
  return isList(target) ? selected : createTuple(selected);
}
