import { isDeepEqual } from '#base/deep-equal.ts';
import { getLength, isBulky, isKey } from './collections.ts';
import { asList } from './conversions.ts';
import { LIMITS } from './limits.ts';
import { CodeError } from './problems.ts';
import type { Arithmetic, Comparison } from './syntax.ts';
import {
  createSet,
  createTuple,
  getSequence,
  hasType,
  isList,
  quoteValue,
  type ReadValue,
  readTable,
  toHost,
  type Value,
  type ValueOf,
  type ValueType,
} from './values.ts';

/** Operations on values. Each gives Python's result, or fails. Only subtracting from a list goes beyond Python. */

export function isTruthy(value: Value): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value);
  return getLength(value) !== 0;
}

function failOperation(left: Value, operator: string, right: Value): never {
  throw new CodeError('operands', { operation: `${quoteValue(left)} ${operator} ${quoteValue(right)}` });
}

/**
 * Implements `==`. Comparing different kinds, as in `votedFor == -1`, fails instead of being false forever. Anything
 * may be `none`.
 */
export function isEqual(left: Value, right: Value): boolean {
  if (left === right) return true;
  if (left === null || right === null) return false;
  if (typeof left !== typeof right) failOperation(left, '==', right);
  if (typeof left !== 'object' || typeof right !== 'object') return false;

  if (isList(left) && isList(right))
    return left.length === right.length && left.every((item, index) => isEqual(item, right[index] ?? null));
  if (isList(left) || isList(right) || left.type !== right.type) failOperation(left, '==', right);

  return hasEqualContents(left, right);
}

function hasEqualContents(left: ValueOf<ValueType>, right: ValueOf<ValueType>): boolean {
  if (left.type === 'host') return false;
  if (left.type === 'tuple' && right.type === 'tuple') return isEqual(left.items, right.items);
  if (left.type === 'set' && right.type === 'set') return left.items.size === right.items.size && isSubset(left, right);
  if (left.type === 'table' && right.type === 'table') {
    const isShared = ([key, item]: [Value, Value]): boolean =>
      right.items.has(key) && isEqual(item, readTable(right, key));
    return left.items.size === right.items.size && left.items.entries().every(isShared);
  }
  if (isBulky(left)) failOperation(left, '==', right);
  return isDeepEqual(left, right);
}

function isSubset(part: ValueOf<'set'>, whole: ValueOf<'set'>): boolean {
  return part.items.keys().every((member) => whole.items.has(member));
}

/** Returns a negative number if `left` comes first. Numbers and servers have an order, and so do lists and tuples of them. */
export function compareValues(left: Value, right: Value, operator = '<'): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (hasType(left, 'host') && hasType(right, 'host')) return left.address - right.address;

  const leftItems = getSequence(left);
  const rightItems = getSequence(right);
  if (leftItems === null || rightItems === null || isList(left) !== isList(right)) failOperation(left, operator, right);

  for (const [position, item] of leftItems.entries()) {
    const other = rightItems[position];
    if (other === undefined) break;
    if (!isEqual(item, other)) return compareValues(item, other, operator);
  }
  return leftItems.length - rightItems.length;
}

/** Sets are ordered by inclusion. If neither includes the other, the result is NaN, for which no comparison holds. */
function compareOperands(left: Value, right: Value, operator: Comparison): number {
  if (!hasType(left, 'set') || !hasType(right, 'set')) return compareValues(left, right, operator);
  return isSubset(left, right) || isSubset(right, left) ? left.items.size - right.items.size : Number.NaN;
}

export function sortValues(items: readonly Value[], isReversed: boolean): Value {
  for (const item of items) compareValues(items[0] ?? null, item);

  try {
    return items.toSorted((a, b) => (isReversed ? compareValues(b, a) : compareValues(a, b)));
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;
    // Every JavaScript engine meets a pair without an order if there is one, but not the same pair.
    throw new CodeError('operands', { operation: `sorted(${quoteValue(items)})` });
  }
}

export function contains(collection: Value, item: Value): boolean {
  if (!hasType(collection, 'table') && !hasType(collection, 'set'))
    return asList(collection, 'in …').some((other) => isEqual(item, other));

  // The comparison with one key makes looking for the wrong kind of value fail, as it does in a list.
  const { items } = collection;
  return (isKey(item) && items.has(item)) || (items.size > 0 && isEqual(item, items.sampleKey()));
}

export function applyOperator(operator: Comparison | Arithmetic, left: Value, right: Value): Value {
  switch (operator) {
    case '==':
      return isEqual(left, right);
    case '!=':
      return !isEqual(left, right);
    case 'in':
      return contains(right, left);
    case 'not in':
      return !contains(right, left);
    case '<':
      return compareOperands(left, right, operator) < 0;
    case '<=':
      return compareOperands(left, right, operator) <= 0;
    case '>':
      return compareOperands(left, right, operator) > 0;
    case '>=':
      return compareOperands(left, right, operator) >= 0;
    default:
      return applyArithmetic(operator, left, right);
  }
}

function applyArithmetic(operator: Arithmetic, left: Value, right: Value): Value {
  if (operator === '|' || operator === '&') return combineSets(operator, left, right);

  if (typeof left === 'number' && typeof right === 'number') {
    const result = calculate(operator, left, right);
    if (!Number.isFinite(result)) failOperation(left, operator, right);
    if (Math.abs(result) > LIMITS.number)
      throw new CodeError('overflow', { operation: `${left} ${operator} ${right}`, limit: LIMITS.number });
    // Adding 0 turns a negative zero into 0.
    return result + 0;
  }

  if (operator === '+') {
    if (isList(left) && isList(right)) return [...left, ...right];
    if (hasType(left, 'tuple') && hasType(right, 'tuple')) return createTuple([...left.items, ...right.items]);
  }
  if (operator === '-') {
    if (hasType(left, 'set')) return combineSets(operator, left, right);
    if (isList(left) && (isList(right) || hasType(right, 'set'))) return left.filter((item) => !contains(right, item));
  }
  return failOperation(left, operator, right);
}

function combineSets(operator: '|' | '&' | '-', left: Value, right: Value): Value {
  if (!hasType(left, 'set') || !hasType(right, 'set')) {
    if (operator === '-') failOperation(left, operator, right);
    throw new CodeError('setOperator', { found: operator });
  }

  const members = left.items.keys();
  if (operator === '|') return createSet([...members, ...right.items.keys()]);
  return createSet(members.filter((member) => right.items.has(member) === (operator === '&')));
}

function calculate(operator: Exclude<Arithmetic, '|' | '&'>, left: number, right: number): number {
  switch (operator) {
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return left / right;
    case '//':
      return Math.floor(left / right);
    case '%':
      return left - right * Math.floor(left / right);
  }
}

export const FIELD_NAMES: readonly string[] = ['term', 'index', 'command', 'lastIndex', 'lastTerm', 'data'];

export function readField(target: Value, name: string): Value {
  if (hasType(target, 'entry') || hasType(target, 'hint')) {
    if (name === 'term' || name === 'index') return target[name];
    if (name === 'command' && target.type === 'entry') return { type: 'command', command: target.command };
  }
  if (hasType(target, 'log') && (name === 'lastIndex' || name === 'lastTerm')) return target.log[name];
  if (hasType(target, 'snapshot')) {
    if (name === 'lastIndex' || name === 'lastTerm') return target.snapshot[name];
    if (name === 'data') return { type: 'data', data: target.snapshot.data };
  }
  const field = hasType(target, 'read') ? findFieldOfRead(target, name) : undefined;
  if (field !== undefined) return field;
  throw new CodeError('noField', { value: quoteValue(target), name });
}

/** Returns a field of a read. Edited code has no reads, so `FIELD_NAMES` lacks these fields. */
function findFieldOfRead({ asker, tag, mode, leader, term }: ReadValue, name: string): Value | undefined {
  switch (name) {
    case 'sender':
      return asker.type === 'server' ? toHost(asker.id) : { type: 'client', tag };
    case 'request':
      return { type: 'client', tag };
    case 'command':
      return asker.type === 'client' ? { type: 'command', command: asker.command } : null;
    case 'minIndex':
      return asker.type === 'client' ? asker.minIndex : 0;
    case 'isForwarded':
      return asker.type === 'server';
    case 'allowsLease':
      return mode === 'lease';
    case 'leader':
      return toHost(leader);
    case 'term':
      return term;
    default:
      return undefined;
  }
}
