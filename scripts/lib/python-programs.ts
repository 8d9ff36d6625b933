import * as fc from 'fast-check';
import { at } from '#base/assert.ts';

/**
 * A grammar of small programs that are both Python and Raftlight's language. `$name` stands for one of that name's forms.
 * It avoids the documented differences: no collection has two names, no loop changes what it visits, no table holds
 * `None`, and a set is sorted before its order can matter.
 */
const GRAMMAR: Readonly<Record<string, readonly string[]>> = {
  small: ['0', '1', '-1', '2'],
  bound: ['', '$small', '$int', '-$int', 'None'],
  step: ['1', '-1', '2', '-2', ''],
  order: ['<', '<=', '>', '>=', '==', '!='],
  int: [
    'a',
    'b',
    '$small',
    '3',
    'LIMIT',
    '($int + $int)',
    '($int - $int * $int)',
    '($int // 2)',
    '($int % 3)',
    'int($int / 2)',
    'int($bool)',
    '($int if $bool else $int)',
    '($int if $bool else $int if $bool else $int)',
    'len($items)',
    'sum($items)',
    'sum($items, $int)',
    'sum($int for a in $list if $bool)',
    'sum($bool for b in $list)',
    'max($items, default=$int)',
    'min($int, $int)',
    '$list[$small]',
    '$pair[$small]',
    '$table.get($int, $int)',
    'tick()',
    'mix($int, low=$int)',
    'mix(low=$int, high=$int)',
  ],
  bool: [
    'a < b',
    'True',
    'a % 2 == 0',
    '$int $order $int',
    '$int $order $int $order $int',
    '$int < $int in $items',
    '$pair $order $pair',
    '$list $order $list',
    '$set $order $set',
    '$table == $table',
    '$int in $items',
    '$int not in $items',
    '$pair in $pairs',
    '$pair in set($pairs)',
    'not $items',
    '$bool and $bool',
    '$bool or $bool',
    'any($bool for a in $list)',
    'all(tick() < a for a in $list)',
    'any([tick() > b for b in $list])',
    'all($items)',
    '$table.get($int) is None',
  ],
  items: ['xs', 's', 't', '$list', '$set', '$table', '$pair', '$table.values()', '()', '($int,)'],
  list: [
    'xs[:]',
    '[2, 0, 1]',
    'list(t)',
    '[$int, $int, $int]',
    'list()',
    '$list[$bound:$bound]',
    '$list[$bound:$bound:$step]',
    '($list + $list)',
    'sorted($items)',
    'sorted($items, reverse=$bool)',
    'list(reversed($list))',
    'list(range($int % 5))',
    '[$int for a in $list]',
    '[$int for b in $list if $bool if $bool]',
    '[a * b for a in $list for b in range(a % 3)]',
    '[$int for a, b in $pairs]',
    '[i + a - b for i, (a, b) in enumerate($pairs)]',
  ],
  pair: [
    'p',
    '(a, b)',
    '(1, 2)',
    '($int, $int)',
    'swap($pair)',
    'max($pair, $pair)',
    '$pair[::-1]',
    '($pair + $pair)[1:3]',
  ],
  pairs: [
    'ps[:]',
    'list(t.items())',
    '[p]',
    '[$pair, $pair]',
    'list(enumerate($list))',
    'list(enumerate($list, start=$int))',
    'sorted($pairs, reverse=$bool)',
    'list($table.items())',
    '[$pair for a in $list]',
  ],
  set: [
    'set(s)',
    '{1, a}',
    'set()',
    '{$int, $int}',
    'set($items)',
    '{$int for a in $list}',
    '($set | $set & $set)',
    '($set - $set)',
    '($set & $set)',
  ],
  table: [
    '{1: a, b: 2}',
    '{k: t[k] for k in t}',
    '{}',
    '{$int: $int, $int: $int}',
    '{$int: $int for a, b in $pairs if $bool}',
  ],
  any: ['$int', '($bool)', '$list', '$pair', '$set', '$table', '$pairs', 'None'],
  simple: [
    'a = $int',
    'b += $int',
    'b: int = $int',
    'a, b = b, $int',
    'a, b = $pair',
    'a, (b, t[a]) = $int, $pair',
    '[a, b] = $list[:2]',
    'p = $int, $int',
    'xs = $list',
    'xs.append($int)',
    'xs.extend($list)',
    'xs.extend($pair)',
    'xs.sort()',
    'xs.sort(reverse=$bool)',
    'xs.remove($small)',
    'a = xs.pop()',
    'xs.append(xs.pop($small))',
    'xs[tick() % 2] += $int',
    'xs[0], xs[-1] = xs[-1], xs[0]',
    'del xs[$small]',
    'del xs[$bound:$bound:$step]',
    'xs.clear()',
    's = $set',
    's.add($int)',
    's.discard($int)',
    's.remove($small)',
    's |= $set',
    's -= $set',
    's &= $set',
    's.clear()',
    'one = {$int}\nb = one.pop() + len(one)',
    't = $table',
    't[$int] = $int',
    't[tick() % 2] += $int',
    'b = t.pop($int, $int)',
    'b = t.pop($small)',
    'del t[$small], xs[0]',
    't.clear()',
    't = {k * 7 % 61: k for k in range(60)}',
    'ps = $pairs',
    'ps.append($pair)',
    'ps.sort()',
    'a, b = ps.pop()',
    'groups[$int % 2].add($int)',
    'groups[$int % 2].discard($int)',
    'grid[$int % 2].append($int)',
    'grid[tick() % 2][0] -= $int',
    'byPair[$int, $int] = $list[:3]',
    'byPair.pop($pair, None)',
    'assert $bool or $bool, "a message (with a bracket"',
    'out = $any',
    'out = $any $mixed $any',
  ],
  /** With operands of any kind, to find where the two languages part. */
  mixed: ['==', '<', '+', '*', 'in', 'and', 'or'],
  statement: [
    '$simple',
    '$simple',
    '$simple',
    '$simple',
    'if $bool: a = $int\nelse: xs.append($int)',
    'if $bool:\n  $simple\nelif $bool:\n  $simple',
    'for a, b in $pairs:\n  if $bool: continue\n  $simple',
    'for b in $int, $int:\n  $simple',
  ],
};

/** Below this depth only the first forms of a name are used, which end the recursion. */
const MAX_DEPTH = 4;
const LEAF_FORMS = 3;
const CHOICES_PER_PROGRAM = 400;

const TEMPLATE = `LIMIT = 4
ticks: int = 0

def tick() -> int:
  """Makes the order and the number
  of evaluations visible."""
  global ticks
  ticks += 1
  return ticks

def mix(high: int, low: int): return 3 * high - low

def swap(pair: tuple[int, int]):
  first, second = pair
  return second, first

def main():
  a, b, p, out = $small, 2, (1, 0), None
  xs, s, t, ps = [2, 0, -1, 1, 2], {0, 1, 2}, {1: 5, 0: 3, 2: 1, -1: 0}, [(2, 1), (1, 3)]
  groups, grid, byPair = {0: set(), 1: {1}}, [[0], [1, 2]], {(1, 2): []}
  $statement
  $statement
  $statement
  $statement
  return a, b, p, out, xs, s, t, ps, groups, grid, byPair, ticks
`;

/** Returns programs that define `main()`. */
export async function generatePrograms(seed: number, count: number): Promise<string[]> {
  const choices = fc.array(fc.nat(), { minLength: CHOICES_PER_PROGRAM, maxLength: CHOICES_PER_PROGRAM });
  const samples = await fc.sample(fc.noBias(choices), { seed, numRuns: count });
  return samples.map((each) => expand(TEMPLATE, 0, each));
}

function expand(template: string, depth: number, choices: number[]): string {
  return template.replace(/( *)\$(\w+)/g, (_, indent: string, name: string) => {
    const forms = GRAMMAR[name] ?? [];
    const isRecursive = !['small', 'step', 'order'].includes(name);
    const formCount = isRecursive && depth >= MAX_DEPTH ? LEAF_FORMS : forms.length;
    const form = at(forms, (choices.pop() ?? 0) % formCount);
    return expand(form, depth + 1, choices).replace(/^/gm, indent);
  });
}
