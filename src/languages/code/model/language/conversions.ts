import type { ServerId } from '#raft/configuration.ts';
import { CodeError } from './problems.ts';
import { getItems, hasType, quoteValue, type Value, type ValueOf } from './values.ts';

/** Each function returns a value as the type that its use requires, or throws. `name` is what the message calls it. */

export function asNumber(value: Value, name: string, min = -Infinity, max = Infinity): number {
  if (typeof value !== 'number') throw new CodeError('notNumber', { name, value: quoteValue(value) });
  if (value < min) throw new CodeError('tooSmall', { name, value, limit: min });
  if (value > max) throw new CodeError('tooLarge', { name, value, limit: max });
  return value;
}

export function asInteger(value: Value, name: string, min?: number, max?: number): number {
  if (!Number.isInteger(value)) throw new CodeError('notInteger', { name, value: quoteValue(value) });
  return asNumber(value, name, min, max);
}

export function asBoolean(value: Value, name: string): boolean {
  if (typeof value !== 'boolean') throw new CodeError('notBoolean', { name, value: quoteValue(value) });
  return value;
}

export function asServer(value: Value, name: string): ServerId {
  if (!hasType(value, 'host')) throw new CodeError('notServer', { name, value: quoteValue(value) });
  return value.address;
}

export function asOptionalServer(value: Value, name: string): ServerId | null {
  return value === null ? null : asServer(value, name);
}

export function asServers(value: Value, name: string): ServerId[] {
  const itemName = `${name}[…]`;
  return asList(value, name).map((item) => asServer(item, itemName));
}

export function asClient(value: Value, name: string): ValueOf<'client'>['tag'] {
  if (!hasType(value, 'client')) throw new CodeError('notClient', { name, value: quoteValue(value) });
  return value.tag;
}

/** Returns a collection's items, or throws for any other value. As in Python, a table stands for its keys. */
export function asList(value: Value, name: string): readonly Value[] {
  const items = getItems(value);
  if (items !== null) return items;
  if (hasType(value, 'log')) throw new CodeError('logAsList');
  throw new CodeError('notList', { name, value: quoteValue(value) });
}

const EXAMPLES = {
  entry: 'Entry(term, command)',
  table: '{}',
  log: 'disk.log',
  message: 'RequestVote(…)',
  command: 'noOp',
  snapshot: 'Snapshot(lastIndex, lastTerm, data)',
  data: 'stateMachine.save()',
  set: 'set()',
  read: 'read',
  hint: 'Hint(term, index)',
  result: 'stateMachine.apply(entry)',
};

export function asType<Type extends keyof typeof EXAMPLES>(value: Value, type: Type, name: string): ValueOf<Type> {
  if (hasType(value, type)) return value;
  throw new CodeError('notLike', { name, example: EXAMPLES[type], value: quoteValue(value) });
}
