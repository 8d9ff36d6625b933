import type { Budget } from './budget.ts';
import { checkItem, checkKey, countItems, failElement, listSlicePositions, readElement } from './collections.ts';
import { asList, asType } from './conversions.ts';
import { contains, isEqual, isTruthy, sortValues } from './operators.ts';
import { CodeError } from './problems.ts';
import { parseSignatures, type Signature } from './signatures.ts';
import { createSet, createTable, hasType, isList, quoteValue, type Value, type ValueOf } from './values.ts';

/** The methods that change their receiver in Python. Here they return a changed copy, which the interpreter stores. */

interface Mutation {
  readonly after: Value;
  readonly result?: Value;
}

interface Mutator {
  readonly signatures: readonly Signature[];
  readonly run: (receiver: Value, args: readonly Value[], budget: Budget) => Mutation;
}

/** A `del` statement is parsed as a call of one of these. No program can spell their names. */
export const DELETE_ELEMENT = 'del …[…]';
export const DELETE_SLICE = 'del …[…:…]';

function define(text: string, run: Mutator['run']): readonly [string, Mutator] {
  const { name, signatures } = parseSignatures(text);
  return [name, { signatures, run }];
}

export const MUTATORS: ReadonlyMap<string, Mutator> = new Map([
  define('.append(items, item)', (items, args, budget) => extend(asOwnList(items, '.append'), args, budget)),
  define('.extend(items, others)', (items, [others = null], budget) =>
    extend(asOwnList(items, '.extend'), asList(others, '….extend(…)'), budget),
  ),
  define('.sort(items)(items, reverse)', sort),
  define('.add(items, item)', add),
  define('.discard(items, item)', discard),
  define('.remove(items, item)', remove),
  define('.pop(items)(items, key)(table, key, default)', pop),
  define('.clear(items)', clear),
  define(`${DELETE_ELEMENT}(items, key)`, (items, [key = null], budget) => ({
    after: takeElement(items, key, budget).after,
  })),
  define(`${DELETE_SLICE}(items, …)`, deleteSlice),
]);

function failMethod(receiver: Value, name: string, example: string): never {
  throw new CodeError('wrongReceiver', { name, example, value: quoteValue(receiver) });
}

function asOwnList(receiver: Value, method: string): readonly Value[] {
  return isList(receiver) ? receiver : failMethod(receiver, method, '[]');
}

function asOwnSet(receiver: Value, method: string): ValueOf<'set'> {
  return hasType(receiver, 'set') ? receiver : failMethod(receiver, method, 'set()');
}

function extend(items: readonly Value[], others: readonly Value[], budget: Budget): Mutation {
  budget.spend(items.length + others.length);
  budget.checkSize(items.length + others.length);
  return { after: [...items, ...others.map((item) => checkItem(item))] };
}

function sort(receiver: Value, [reverse = false]: readonly Value[], budget: Budget): Mutation {
  budget.spend(countItems(receiver));
  return { after: sortValues(asOwnList(receiver, '.sort'), isTruthy(reverse)) };
}

function add(receiver: Value, [item = null]: readonly Value[], budget: Budget): Mutation {
  const { items } = asOwnSet(receiver, '.add');
  if (items.has(checkKey(item))) return { after: receiver };

  budget.checkSize(items.size + 1);
  return { after: { type: 'set', items: items.with(item, true) } };
}

function discard(receiver: Value, [item = null]: readonly Value[]): Mutation {
  const { items } = asOwnSet(receiver, '.discard');
  return { after: items.has(checkKey(item)) ? { type: 'set', items: items.without(item) } : receiver };
}

function remove(receiver: Value, [item = null]: readonly Value[], budget: Budget): Mutation {
  if (hasType(receiver, 'set'))
    return contains(receiver, item) ? discard(receiver, [item]) : failElement(receiver, item);

  const items = asOwnList(receiver, '.remove');
  budget.spend(items.length);
  const position = items.findIndex((other) => isEqual(item, other));
  return position < 0 ? failElement(items, item) : { after: items.toSpliced(position, 1) };
}

function pop(receiver: Value, [key, fallback]: readonly Value[], budget: Budget): Mutation {
  if (key !== undefined) {
    const usesDefault =
      fallback !== undefined && !asType(receiver, 'table', '….pop(key, default)').items.has(checkKey(key));
    return usesDefault ? { after: receiver, result: fallback } : takeElement(receiver, key, budget);
  }

  const items = hasType(receiver, 'set') ? receiver.items.keys() : asOwnList(receiver, '.pop()');
  const result = items.at(-1);
  if (result === undefined) throw new CodeError('operands', { operation: `${quoteValue(receiver)}.pop()` });

  budget.spend(items.length);
  return { after: isList(receiver) ? items.slice(0, -1) : discard(receiver, [result]).after, result };
}

function takeElement(receiver: Value, key: Value, budget: Budget): Mutation {
  if (hasType(receiver, 'table')) {
    const result = receiver.items.get(checkKey(key));
    if (result === undefined) failElement(receiver, key);
    return { after: { ...receiver, items: receiver.items.without(key) }, result };
  }

  const result = readElement(receiver, key);
  if (!isList(receiver)) throw new CodeError('changesTuple', { value: quoteValue(receiver) });
  budget.spend(receiver.length);
  return { after: receiver.toSpliced(key as number, 1), result };
}

function clear(receiver: Value): Mutation {
  if (hasType(receiver, 'table')) return { after: createTable(receiver.fallback) };
  if (hasType(receiver, 'set')) return { after: createSet([]) };
  return isList(receiver) ? { after: [] } : failMethod(receiver, '.clear', '[]');
}

function deleteSlice(receiver: Value, bounds: readonly Value[], budget: Budget): Mutation {
  const items = asOwnList(receiver, DELETE_SLICE);
  budget.spend(items.length);
  const deleted = new Set(listSlicePositions(items.length, bounds));
  return { after: items.filter((_, position) => !deleted.has(position)) };
}
