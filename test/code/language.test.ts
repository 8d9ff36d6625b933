import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isChangedLine } from '#code/language/lines.ts';
import { quoteValue } from '#code/language/values.ts';
import { compileProgram } from '#code/program.ts';
import type { Memory } from '#code/runtime/server-turn.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ServerMember } from '#engine/cluster/types.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { compileOrThrow, editCode, RAFT_CODE, withCode } from './programs.ts';

const SPEC = scenarioToSpec({ raftlight: 1, servers: 3 });
const HEADER = ['declare volatile:', '  x = none', '  counts[peer] = 0', 'on start():'];

/** Runs lines, separated by ` | `, as S1's `start()`. Returns the value of `x`, or the problem and its line. */
function run(body: string) {
  const text = [...HEADER, ...body.split(' | ').map((line) => (/^(def|on) /.test(line) ? line : `  ${line}`))].join(
    '\n',
  );
  const compiled = compileProgram(text, {});
  if (!compiled.ok) return compiled.error.map(({ kind, line }) => `${kind} at ${line - HEADER.length}`).join();

  const started = openClusterRun(withCode(SPEC, text), null, true);
  for (const { fact } of started.events) {
    if (fact.type === 'CodeFailed') return `crash: ${fact.failure.kind} at ${fact.line - HEADER.length}`;
  }
  return quoteValue(((started.host(1).state as ServerMember).program as Memory).variables.get('x') ?? null);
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
  ['x = 1 < 2 < 3', 'unsupported at 1'],
  ['if x = 1:', 'unsupported at 1'],
  ['x = [p for p in peers]', 'unsupported at 1'],
  ['x = log[1]', 'unsupported at 1'],
  ['x = "leader"', 'string at 1'],
  ['x == 1', 'noEffect at 1'],
  ['if x: return', 'sameLine at 1'],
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
  ['x = [] | x = [x, x]', 'crash: nestedCollection at 2'],
  ['x = 2 | while true: |   x = x * x', 'crash: operands at 3'],
  ['x = range(999999999999)', 'crash: tooManyItems at 1'],
  ['while true: |   log.append(Entry(1, noOp))', 'crash: tooLarge at 2'],
  ['while true: |   send(peers[0], RequestVote(1, me, 0, 0))', 'crash: tooManyMessages at 2'],
  ['electionTimer.start(0)', 'crash: tooSmall at 1'],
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
        /```python\ndeclare[^`]*```/.exec(readFileSync('docs/reference/code.md', 'utf8'))?.[0] ?? '',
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
