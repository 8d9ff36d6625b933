import { expect, it } from 'vitest';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

/** Starts the protocol's main activity: any action name does, except in Chord, whose nodes are busy by themselves. */
function run(lesson: object) {
  const actions = [{ at: 10, do: 'act', server: 'S3', what: 'search' }];
  const scenario = { raftlight: 1, servers: 4, clients: 0, lesson, actions };
  return runCliInMemory('run a.json --steps 500 --strict', { 'a.json': scenario });
}

it.each([
  ['drifting-clocks', 'everyMs', 0, {}],
  ['chord', 'everyMs', -20, {}],
  ['paxos', 'patienceMs', 0, {}],
  ['file-parts', 'everyMs', 0, { tracker: 4 }],
  ['file-parts', 'tracker', 0, {}],
  ['file-parts', 'tracker', 101, {}],
  ['file-search', 'everyMs', 0, { 'hub S1': 1 }],
  ['file-search', 'patienceMs', 0, { 'hub S1': 1, 'hub S4': 1 }],
])('refuses %s with %s = %i, which would hang or crash', async (protocol, name, value, others) => {
  const { exit, errors } = await run({ protocol, numbers: { ...others, [name]: value }, start: { S2: 15 } });

  expect(exit).toBe(2);
  expect(errors).toMatch(new RegExp(`lesson.numbers.${name}: expected .*, found ${value}`));
});

it.each([
  ['bully', 'coordinator', 5, {}],
  ['bully', 'patienceMs', 0, {}],
  ['ring', 'patienceMs', 0, {}],
  ['chord', 'successors', 0, {}],
  ['chord', 'patienceMs', 0, {}],
  ['paxos', 'pauseMs', -1, {}],
  ['file-parts', 'tracker', 9, {}],
  ['file-search', 'everyMs', 0, { 'S2 S3': 1 }],
  ['file-search', 'patienceMs', 0, { 'hub S1': 1 }],
])('runs %s with %s = %i, and notes the range', async (protocol, name, value, others) => {
  const { exit, errors } = await run({ protocol, numbers: { ...others, [name]: value }, start: { S2: 15 } });

  expect(exit).toBe(0);
  expect(errors).toMatch(new RegExp(`^note: .*lesson.numbers.${name}: expected .*, found ${value}`));
});

it('notes a start value that is no sum of the file’s parts', async () => {
  const { exit, errors } = await run({ protocol: 'file-search', start: { S2: 16 } });

  expect(exit).toBe(0);
  expect(errors).toContain('lesson.start.S2: expected a number from 0 to 15, found 16');
});
