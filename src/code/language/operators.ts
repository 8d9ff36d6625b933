import { isDeepEqual } from '#base/deep-equal.ts';
import { asList } from './conversions.ts';
import { LIMITS } from './limits.ts';
import { CodeError } from './problems.ts';
import type { Arithmetic, Comparison } from './syntax.ts';
import { hasType, isList, quoteValue, readTable, type Value } from './values.ts';

/** Operations on values. Each gives Python's result, or fails. Only `list - list` goes beyond Python. */

export function isTruthy(value: Value): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value);
  return getLength(value) !== 0;
}

/** Returns null for a value that has no items. */
export function getLength(value: Value): number | null {
  if (isList(value)) return value.length;
  if (hasType(value, 'table')) return value.items.size;
  return hasType(value, 'log') ? value.log.lastIndex - value.log.baseIndex : null;
}

/** The number of items that an operation on this value may have to visit. */
export function countItems(value: Value): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (isList(value)) return value.length;
  return value.type === 'table' ? value.items.size : 0;
}

function failOperation(left: Value, operator: string, right: Value): never {
  throw new CodeError('operands', { operation: `${quoteValue(left)} ${operator} ${quoteValue(right)}` });
}

const BULKY_TYPES = ['log', 'message', 'snapshot', 'data'] as const;

/** The budget does not count what is inside these values, so they can be neither compared nor collected. */
function isBulky(value: Value): boolean {
  return BULKY_TYPES.some((type) => hasType(value, type));
}

/** Comparing different kinds, as in `votedFor == -1`, fails instead of being false forever. Anything may be `none`. */
function isEqual(left: Value, right: Value): boolean {
  if (left === right) return true;
  if (left === null || right === null) return false;
  if (typeof left !== typeof right) failOperation(left, '==', right);
  if (typeof left !== 'object' || typeof right !== 'object') return false;

  if (isList(left) && isList(right))
    return left.length === right.length && left.every((item, index) => isEqual(item, right[index] ?? null));
  if (isList(left) || isList(right) || left.type !== right.type) failOperation(left, '==', right);

  if (left.type === 'table' && right.type === 'table') {
    const isShared = ([key, item]: [Value, Value]): boolean =>
      right.items.has(key) && isEqual(item, readTable(right, key));
    return left.items.size === right.items.size && [...left.items].every(isShared);
  }
  if (isBulky(left)) failOperation(left, '==', right);
  return left.type !== 'host' && isDeepEqual(left, right);
}

/** Returns a negative number if `left` comes first. Numbers and servers have an order. */
export function compareValues(left: Value, right: Value, operator = '<'): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (hasType(left, 'host') && hasType(right, 'host')) return left.address - right.address;
  return failOperation(left, operator, right);
}

function contains(collection: Value, item: Value): boolean {
  return asList(collection, 'in …').some((other) => isEqual(item, other));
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
      return compareValues(left, right, operator) < 0;
    case '<=':
      return compareValues(left, right, operator) <= 0;
    case '>':
      return compareValues(left, right, operator) > 0;
    case '>=':
      return compareValues(left, right, operator) >= 0;
    default:
      return applyArithmetic(operator, left, right);
  }
}

function applyArithmetic(operator: Arithmetic, left: Value, right: Value): Value {
  if (typeof left === 'number' && typeof right === 'number') {
    const result = calculate(operator, left, right);
    if (Number.isNaN(result) || Math.abs(result) > LIMITS.number) failOperation(left, operator, right);
    // Adding 0 turns a negative zero into 0.
    return result + 0;
  }

  if (isList(left) && isList(right)) {
    if (operator === '+') return [...left, ...right];
    if (operator === '-') return left.filter((item) => !contains(right, item));
  }
  return failOperation(left, operator, right);
}

function calculate(operator: Arithmetic, left: number, right: number): number {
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
  throw new CodeError('noField', { value: quoteValue(target), name });
}

/** A list counts from 0, and from its end for a negative key. A table's keys are the values that compare by identity. */
export function readElement(target: Value, key: Value): Value {
  if (hasType(target, 'table') && (typeof key !== 'object' || hasType(key, 'host'))) return readTable(target, key);

  const item = isList(target) && Number.isInteger(key) ? target.at(key as number) : undefined;
  if (item === undefined) throw new CodeError('noElement', { value: quoteValue(target), key: quoteValue(key) });
  return item;
}

/** Without this limit, `x = [x, x]` would double the cost of hashing a state each time that it runs. */
export function checkItem(item: Value, container: 'list' | 'table', limit: number = LIMITS.nestedItems): Value {
  const isAllowed = isList(item)
    ? container === 'table' && item.length <= limit
    : getLength(item) === null && !isBulky(item);
  if (!isAllowed) throw new CodeError('nestedCollection', { limit });
  return item;
}
