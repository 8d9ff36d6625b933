import { buildCollection, checkItem, checkKey, getLength } from '../language/collections.ts';
import { asInteger, asList, asNumber, asType } from '../language/conversions.ts';
import { applyOperator, compareValues, isTruthy, sortValues } from '../language/operators.ts';
import { CodeError } from '../language/problems.ts';
import type { Call } from '../language/syntax.ts';
import { createTuple, hasType, type Value } from '../language/values.ts';
import { type Arguments, provide } from './provided-function.ts';
import type { ServerTurn } from './server-turn.ts';

/** Python's built-in functions, and the methods that leave their receiver unchanged. */
export const PYTHON_FUNCTIONS = [
  provide('min(a, …)(items, default)', findExtreme),
  provide('max(a, …)(items, default)', findExtreme),
  provide('abs(number)', (_, [number]) => Math.abs(asNumber(number, 'abs(…)'))),
  // Adding 0 turns a negative zero into 0.
  provide('int(number)', (_, [number]) => Math.trunc(asNumber(countBoolean(number), 'int(…)')) + 0),
  provide('len(items)', (_, [items]) => getLength(items) ?? asList(items, 'len(…)').length),
  provide('sum(items)(items, start)', sum),
  provide('any(items)', (_, [items]) => asList(items, 'any(…)').some(isTruthy)),
  provide('all(items)', (_, [items]) => asList(items, 'all(…)').every(isTruthy)),
  provide('assert(condition)', (_, [condition]): undefined => {
    if (!isTruthy(condition)) throw new CodeError('assertion');
  }),

  provide('list()(items)', (_, args) => (args.length === 0 ? [] : toList(args[0], 'list(…)'))),
  provide('set()(items)', ({ budget }, args) =>
    buildCollection('set', args.length === 0 ? [] : asList(args[0], 'set(…)'), budget),
  ),
  provide('sorted(items)(items, reverse)', (_, args) =>
    sortValues(toList(args[0], 'sorted(…)'), isTruthy(args[1] ?? false)),
  ),
  provide('reversed(items)', (_, [items]) => toList(items, 'reversed(…)').toReversed()),
  provide('range(a, …)', createRange),
  provide('enumerate(items)(items, start)', enumerate),

  provide('.keys(table)', (_, [table]) => asType(table, 'table', '….keys()').items.keys()),
  provide('.values(table)', (_, [table]) => asType(table, 'table', '….values()').items.values()),
  provide('.items(table)', (_, [table]) => asType(table, 'table', '….items()').items.entries().map(createTuple)),
  provide('.get(table, key)(table, key, default)', (_, [table, key, fallback]) => {
    const item = asType(table, 'table', '….get(…)').items.get(checkKey(key));
    return item === undefined ? fallback : item;
  }),
];

/** A tuple may hold larger collections than a list may. */
function toList(value: Value, name: string): readonly Value[] {
  return hasType(value, 'tuple') ? value.items.map((item) => checkItem(item)) : asList(value, name);
}

function countBoolean(value: Value): Value {
  return typeof value === 'boolean' ? Number(value) : value;
}

function sum(_: ServerTurn, args: Arguments): Value {
  const start = args.length === 1 ? 0 : asNumber(args[1], 'start');
  return asList(args[0], 'sum(…)').reduce((total, item) => applyOperator('+', total, countBoolean(item)), start);
}

function findExtreme(_: ServerTurn, args: Arguments, { name, keywords }: Call): Value {
  const hasDefault = keywords.length > 0;
  const items = args.length === 1 || hasDefault ? asList(args[0], `${name}(…)`) : args;
  if (items.length === 0) {
    if (hasDefault) return args[1];
    throw new CodeError('operands', { operation: `${name}([])` });
  }

  const sign = name === 'min' ? -1 : 1;
  return items.reduce((best, item) => (sign * compareValues(item, best) > 0 ? item : best));
}

function enumerate(_: ServerTurn, args: Arguments): Value {
  const start = args.length === 1 ? 0 : asInteger(args[1], 'start');
  return asList(args[0], 'enumerate(…)').map((item, position) =>
    createTuple([applyOperator('+', start, position), checkItem(item)]),
  );
}

function createRange({ budget }: ServerTurn, args: Arguments): Value {
  const numbers = args.map((each) => asInteger(each, 'range(…)'));
  const [start = 0, stop = 0, step = 1] = numbers.length === 1 ? [0, ...numbers] : numbers;
  if (numbers.length > 3 || step === 0) throw new CodeError('operands', { operation: `range(${numbers.join(', ')})` });

  const length = Math.max(0, Math.ceil((stop - start) / step));
  budget.checkSize(length);
  return Array.from({ length }, (_, position) => start + position * step);
}
