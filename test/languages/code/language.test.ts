import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isChangedLine } from '#languages/code/model/language/lines.ts';
import { quoteValue } from '#languages/code/model/language/values.ts';
import { compileOrThrow, editCode, RAFT_CODE } from './programs.ts';
import { runStart } from './run-start.ts';

const HEADER = ['declare volatile:', '  x = none', '  counts[peer] = 0', 'on start():'];

/** Runs lines, separated by ` | `, as S1's `start()`. Returns the value of `x`, or the problem and its line. */
function run(body: string) {
  const text = [
    ...HEADER,
    ...body.split(' | ').map((line) => (/^(\f?def|on|[A-Z]+) /.test(line) ? line : `  ${line}`)),
  ].join('\n');
  const outcome = runStart(text);
  if ('value' in outcome) return quoteValue(outcome.value);

  const problems = outcome.problems.map(({ kind, line }) => `${kind} at ${line - HEADER.length}`).join();
  return outcome.isCrash ? `crash: ${problems}` : problems;
}

it.each([
  ['x = [1 + 2 * 3, 7 // 2, -7 // 2, -7 % 3, 7 / 2]', '[7, 3, -4, 2, 3.5]'],
  ['x = [0 or 5, 2 and 3, not [], not 1 == 2, !False && True]', '[5, 3, true, true, true]'],
  ['x = [[] == [], [1] != [1], 3 not in [1], None is None, 0 == none]', '[true, false, true, true, false]'],
  ['if len(peers): |   x = 1', '1'],
  ['if {}: |   x = 1 | elif 0: |   x = 2 | else: |   x = 3', '3'],
  ['if 1: |   if 0: |     pass | elif 1: |   x = 2 | else: |   x = 3', 'none'],
  ['if 0: | else if 1: |   x = 2', '2'],
  ['x = 1 | x += 2 | x *= 3 | x++ | x -= 1;', '9'],
  [
    'x = [] | for i in range(9, 0, -2): |   if i == 7: |     continue |   if i < 3: |     break |   x.append(i)',
    '[9, 5, 3]',
  ],
  ['x = [sorted([10, 9, 2])[1], [1, 2][-1], max([4, 6]), min(3, 2, 5), sum(range(4))]', '[9, 2, 6, 2, 6]'],
  ['counts[me] += 4 | x = reversed(counts.values())', '[4, 0, 0]'],
  ['counts[me] = 1 | old = counts | counts[me] = 2 | x = old[me]', '1'],
  ['x = (1 +  # more |   2)', '3'],
  ['for follower in peers: |   x = follower', 'S3'],
  ['x = f(4) | def f(n): | return n and n + f(n - 1)', '10'],
  ['__proto__ = 1 | constructor = 2 | x = __proto__ + constructor', '3'],
  ['x = [(2, 1) > (1, 9), (1, 2) <= (1,), me in (None, me), [1, 2] < [1, 3]]', '[true, false, true, true]'],
  ['a, (b, c) = f() | a, b = b, a | x = a, b, len(c) | def f(): return 1, (2, [3])', '(2, 1, 1)'],
  ['n, items = f() | x = n + len(items) | def f(): return 1, range(64)', '65'],
  ['x = {3, 1, 3} | x.add(2) | x.discard(9) | x.remove(1)', '{3, 2}'],
  ['x = [{1}|{2}, {1, 2} & {2}, {1} - {1}, {1} < {1, 2}, {1} >= {2}]', '[{1, 2}, {2}, set(), true, false]'],
  ['x = isMajority({me, peers[0]}), peers - {peers[0]}', '(true, [S3])'],
  [
    't = {1: 2, (me, 1): 3, 4: 5} | del t[4] | x = t.get(9), t.get(9, 0), t.pop(1), t.pop(1, 7), t.items()',
    '(none, 0, 2, 7, [((S1, 1), 3)])',
  ],
  ['x = [a * b for a in range(4) if a > 1 for b in (1, 10)]', '[2, 20, 3, 30]'],
  ['x = 5 | y = [x for x in range(x)] | x += sum(n > 2 for n in y)', '7'],
  ['x = {p: i for i, p in enumerate(peers, 1)}.items()', '[(S2, 1), (S3, 2)]'],
  ['x = [any(1 // n for n in (1, 0)), all(n and 1 // 0 for n in (0, 1)), all([])]', '[true, false, true]'],
  ['x = [1 if 0 else 2 if 1 else 1 // 0, 1 < 2 <= 2, 2 < 1 < 1 // 0, int(-3.5), int(True)]', '[2, true, false, -3, 1]'],
  ['y = [1, 2, 3] | x = y[1:], y[:-1], y[::-2], y[5:]', '([2, 3], [1, 2], [3, 1], [])'],
  [
    'x = [2] | x.extend((9, 4, 7, 1)) | x.sort(reverse=True) | x.remove(4) | del x[-1:] | x.append(x.pop(0))',
    '[7, 2, 9]',
  ],
  ['x = [(2, me), (1, me)] | x.sort()', '[(1, S1), (2, S1)]'],
  ['counts.clear() | x = len(counts), counts[me]', '(0, 0)'],
  ['t = {1: set()} | t[1].add(me) | s = t.get(1) | s.add(peers[0]) | t[1] = s | x = t[1]', '{S1, S2}'],
  ['x = f(1, c=2, b=3), max([], default=4) | def f(a, b, c): return [a, b, c]', '([1, 3, 2], 4)'],
  ['x = QUORUM | QUORUM = (len(peers) + 1) // 2 + 1', '2'],
  ['if x: return | else: x = 1', '1'],
  [
    '"""One # two | (three""" | global x | y: dict[int, set] | x: int = f(1) | \fdef f(a: int|None) -> int: | "Doc" | return a',
    '1',
  ],
  ['assert (1) < 2, "never (" | assert(1) | x = 1', '1'],
  [
    'all = 1 | set = 2 | global = 3 | del = [4] | del[0] += 1 | assert = 6 | x = all + set + global + del[0] + assert',
    '17',
  ],
  ['assert(any(0)) | def assert(a): x = a | def any(a): return 7', '7'],
  ['x = 0 | counts[f()] += 5 | def f(): | x += 1 | return me', '1'],
  ['x = f([1]) | def f(p): | p = list(p) | p.append(2) | return p', '[1, 2]'],
  [`x = max( | ${'1, | '.repeat(20)}2)`, '2'],
])('%s gives %s', (body, value) => {
  expect(run(body)).toBe(value);
});

it.each([
  ['x = nobody', 'unknownName at 1'],
  ['total += 1', 'unknownName at 1'],
  ['x = peer', 'misspelt at 1'],
  ['x = toString()', 'unknownFunction at 1'],
  ['x = me.constructor', 'notAmong at 1'],
  ['x = disk.__proto__', 'notAmong at 1'],
  ['if x = 1:', 'unsupported at 1'],
  ['x = log[1]', 'logAsList at 1'],
  ['x = "leader"', 'string at 1'],
  ['x == 1', 'noEffect at 1'],
  ['if x: if x: return', 'sameLine at 1'],
  ['x = min(1, 2 | x = 2', 'expected at 1'],
  ['x = 1 |   x = 2', 'indentation at 2'],
  ['else:', 'strayElse at 1'],
  ['break', 'outsideLoop at 1'],
  ['x = len()', 'arguments at 1'],
  ['on AppendEntriesReply(term, index):', 'arguments at 1'],
  ['disk.write(x)', 'notPersistent at 1'],
  ['other = counts | other[me] = 1', 'shared at 2'],
  [`x = ${'('.repeat(20)}1${')'.repeat(20)}`, 'tooDeep at 1'],
  [`x = 1${'+1'.repeat(60)}`, 'tooManyTokens at 1'],
  [`f() | def f(): | return f()${'+1'.repeat(48)}`, 'crash: tooManyCalls at 3'],
  ['x = me == -1', 'crash: operands at 1'],
  ['x = none < 1', 'crash: operands at 1'],
  ['x = 1 // 0', 'crash: operands at 1'],
  ['x = [1][1]', 'crash: noElement at 1'],
  ['if 0: |   y = 1 | x = y', 'crash: unassigned at 3'],
  ['while true:', 'crash: tooManySteps at 1'],
  ['f() | def f(): | f()', 'crash: tooManyCalls at 3'],
  ['x = [1] | while true: |   x = x + x', 'crash: tooManySteps at 3'],
  ['x = 2 | while true: |   x = x * x', 'crash: overflow at 3'],
  ['x = range(999999999999)', 'crash: tooManyItems at 1'],
  ['while true: |   log.append(Entry(1, noOp))', 'crash: tooLarge at 2'],
  ['while true: |   send(peers[0], RequestVote(1, me, 0, 0))', 'crash: tooManyMessages at 2'],
  ['electionTimer.start(0)', 'crash: tooSmall at 1'],
  ['x = [p for p in peers] + [p]', 'unknownName at 1'],
  ['x = min(a=1, 2)', 'keywordOrder at 1'],
  ['for s in counts.values(): s.add(1)', 'shared at 1'],
  ['s = counts.get(me) | s.clear()', 'shared at 2'],
  ['a, b = counts, 1 | del a[b]', 'shared at 2'],
  ['x = [s.pop() for s in x]', 'shared at 1'],
  ['def f(p): | if x: p = list(p) | p.sort()', 'shared at 3'],
  ['s = [] | while x: |   s.pop() |   s = x', 'shared at 3'],
  ['assert 1 > 2', 'crash: assertion at 1'],
  ['x, y = [1]', 'crash: unpacking at 1'],
  ['x = {} | x.add(1)', 'crash: wrongReceiver at 2'],
  ['x = {[1]}', 'crash: notKey at 1'],
  ['x = (1, 2) | x[0] = 2', 'crash: changesTuple at 2'],
  ['del counts[me]', 'crash: noElement at 1'],
  ['x = 1 in {me}', 'crash: operands at 1'],
  ['x = sorted([(0, 0), (1, me), (1, 2)])', 'crash: operands at 1'],
  ['while true: x = [x, x]', 'crash: nestedCollection at 1'],
  ['while true: x = (x,)', 'crash: nestedCollection at 1'],
  ['while true: x = {1: x, 2: x}', 'crash: nestedCollection at 1'],
  ['x = [1] | while true: x = enumerate(x)', 'crash: nestedCollection at 2'],
  ['x = [[]] | while true: x[0].append(x)', 'crash: nestedCollection at 2'],
  ['x = (1,) | while true: x += x', 'crash: tooManySteps at 2'],
  ['x = [1] | while true: x.extend(x)', 'crash: tooManySteps at 2'],
  ['r = range(4000) | x = r, r, r', 'crash: tooManyItems at 2'],
  ['r = range(99) | x = [0 for a in r for b in r for c in r for d in r if false]', 'crash: tooManySteps at 2'],
  [`x = [1] | f() | def f(): return [f() ${'for a in x '.repeat(23)}]`, 'crash: tooManyCalls at 3'],
])('%s fails with %s', (body, problem) => {
  expect(run(body)).toBe(problem);
});

it('warns of a local variable that is never read', () => {
  const { warnings } = compileOrThrow(editCode({ 'vote.record': 'votedfor = candidateId' }));
  expect(warnings).toMatchObject([{ kind: 'unusedMisspelt', column: 3, values: { closest: 'votedFor' } }]);
});

describe('the diff against Raft', () => {
  const listChanges = (text: string) =>
    compileOrThrow(text)
      .listing.lines.filter(isChangedLine)
      .map(({ id, removedBy }) => `${removedBy ? '-' : '+'}${id.replace(/^own\..*/, 'own')}`);

  it.each(
    Object.entries({
      'the manual’s listing':
        /```python\ndeclare persistent[^`]*```/.exec(readFileSync('docs/reference/code.md', 'utf8'))?.[0] ?? '',
      'a BOM and CRLF': `\ufeff${RAFT_CODE.replaceAll('\n', ' \r\n')}`,
      tabs: RAFT_CODE.replaceAll('  ', '\t'),
      'four spaces': RAFT_CODE.replaceAll('  ', '    '),
      'no-break spaces': RAFT_CODE.replaceAll(' ', '\u00a0'),
      'an indented copy': RAFT_CODE.replace(/^/gm, '   '),
      'other spellings': RAFT_CODE.replaceAll('true', 'True').replaceAll(' and ', ' && ').replaceAll(' == ', '=='),
    }),
  )('is empty for %s', (_, text) => {
    expect(listChanges(text)).toEqual([]);
    expect(compileOrThrow(text).warnings).toEqual([]);
  });

  it('gives a changed line its ID, and tells equal lines apart', () => {
    const text = editCode({
      'vote.newer': 'if term >= currentTerm:',
      'vote.persist': null,
      'lead.role': 'role = leader\npass',
    });
    expect(listChanges(text)).toEqual(['-vote.newer', '+vote.newer', '-vote.persist', '+own']);
  });

  it('does not let a removed line close a block', () => {
    const { listing } = compileOrThrow(editCode({ 'vote.stale': null }));
    const newer = listing.handlers.get('RequestVote')?.body[0];
    expect(newer?.body.map(({ id }) => id)).toEqual(['vote.adopt', 'vote.stale', 'vote.refuseStale']);
  });
});
