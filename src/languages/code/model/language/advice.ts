import type { ProblemKind, ProblemValues } from './problems.ts';

/** What to tell somebody who uses a construct that the language lacks. */
export interface Advice {
  readonly kind: ProblemKind;
  readonly values: ProblemValues;
}

type AdviceRow = readonly [string, Advice];

function replace(key: string, found: string, instead: string): AdviceRow {
  return [key, { kind: 'unsupported', values: { found, instead } }];
}

function explain(keys: string, kind: ProblemKind): AdviceRow[] {
  return keys.split(' ').map((found) => [found, { kind, values: { found } }]);
}

/** By the token at which parsing stops. */
export const TOKEN_ADVICE: ReadonlyMap<string, Advice> = new Map([
  replace('{', 'if … { … }', 'if …:'),
  replace('**', 'x ** 2', 'x * x'),
  replace('*', '*items', 'items[0], items[1:], a + b'),
  replace('//', '// …', '# …'),
  replace('^', 'a ^ b', '(a - b) | (b - a)'),
  replace('?', 'c ? a : b', 'a if c else b'),
  ...explain('– — ‐ ‑', 'dash'),
  ...explain(':=', 'inlineAssignment'),
  ...explain(';', 'semicolon'),
  ...explain('\\', 'backslash'),
]);

/** By the first word of a statement that cannot be parsed. All of them are also valid names. */
export const STATEMENT_ADVICE: ReadonlyMap<string, Advice> = new Map([
  ...explain('class @', 'noClasses'),
  ...explain('import from', 'noImports'),
  ...explain('try except finally raise', 'noExceptions'),
  ...explain('with async await yield', 'noThreads'),
  ...explain('print', 'noPrint'),
  replace('nonlocal', 'nonlocal', 'global'),
]);

const SORT_BY_KEY = 'sorted([(key, x) for x in items])';

export const KEY_FUNCTION_ADVICE: Advice = {
  kind: 'unsupported',
  values: { found: 'lambda, key=…', instead: SORT_BY_KEY },
};

/** By the name of an unknown function, method or module. */
export const NAME_ADVICE: ReadonlyMap<string, Advice> = new Map([
  ...explain('print logging logger', 'noPrint'),
  ...explain('time datetime now sleep clock monotonic', 'noClock'),
  ...explain('threading asyncio', 'noThreads'),
  ...explain('str repr', 'string'),
  ...explain('isinstance', 'noClasses'),
  replace('random', 'random', 'randomTimeout()'),
  replace('math', 'math', 'a // b, int(x)'),
  replace('dict', 'dict(…)', '{key: value for key in keys}'),
  replace('defaultdict', 'defaultdict(…)', 'table.get(key, default)'),
  replace('tuple', 'tuple(…)', '(a, b), list(…)'),
  replace('frozenset', 'frozenset(…)', 'set(…)'),
  replace('bool', 'bool(x)', 'True if x else False'),
  replace('float', 'float(x)', 'x'),
  replace('round', 'round(x)', 'int(x + 0.5)'),
  replace('zip', 'zip(a, b)', '[(x, b[i]) for i, x in enumerate(a)]'),
  replace('map', 'map(f, items)', '[f(x) for x in items]'),
  replace('filter', 'filter(f, items)', '[x for x in items if f(x)]'),
  replace('next', 'next(…)', '[x for x in items if …][0]'),
  replace('del', 'del(…)', 'del table[key]'),
  replace('.setdefault', '.setdefault(…)', 'if key not in table: table[key] = …'),
  replace('.update', '.update(…)', 'items |= others, table[key] = …'),
  replace('.copy', '.copy()', 'list(items), set(items), {k: v for k, v in table.items()}'),
  replace('.insert', '.insert(i, x)', 'items = items[:i] + [x] + items[i:]'),
  replace('.count', '.count(x)', 'sum(y == x for y in items)'),
  replace('.index', '.index(x)', '[i for i, y in enumerate(items) if y == x][0]'),
  replace('.reverse', '.reverse()', 'items = items[::-1]'),
  replace('.union', '.union(…)', 'a | b'),
  replace('.intersection', '.intersection(…)', 'a & b'),
  replace('.difference', '.difference(…)', 'a - b'),
  replace('.issubset', '.issubset(…)', 'a <= b'),
  replace('log.extend', 'log.extend(…)', 'for entry in entries: log.append(entry)'),
  replace('log.pop', 'log.pop()', 'log.deleteFrom(log.lastIndex)'),
]);
