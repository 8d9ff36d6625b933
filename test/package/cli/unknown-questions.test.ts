import { expect, it } from 'vitest';
import { runCliInMemory } from './memory-io.ts';

const START = ['S1 wins', 'S1 commits x=1'];

const run = (lines: readonly string[], flags = '') =>
  runCliInMemory(`run a.raft ${flags}`, { 'a.raft': [...START, ...lines].join('\n') });

it('prints the other answers after unknown questions, and still exits with 2', async () => {
  const { exit, output, errors } = await run([
    'why is Raft slow?',
    'who has x=1?',
    'does S2 have y=9?',
    'who is leader?',
  ]);

  expect(exit).toBe(2);
  expect(errors).toMatch(/^a\.raft:3:/);
  expect(output.match(/^\d\./gm)).toEqual(['1.', '2.', '4.', '6.']);
  expect(output).toMatch(/who is leader\? +→ S1 /);
});

it.each([
  ['an unknown action', ['S1 dances', 'who is leader?'], ''],
  ['a step beside the question', ['why is Raft slow? S1 crashes', 'who is leader?'], ''],
  ['a later line that may refer to the question', ['how old is x=1?', 'is it committed?'], ''],
  ['--json', ['why is Raft slow?', 'who is leader?'], '--json'],
])('prints no answer with %s', async (_, lines, flags) => {
  expect(await run(lines, flags)).toMatchObject({ exit: 2, output: '' });
});
