import { expect, it } from 'vitest';
import { PRACTISE_TASKS } from '#features/practise/model/tasks.ts';
import { buildScenarioHash } from '#package/cli/page.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

it.each(PRACTISE_TASKS.filter(({ number }) => number % 9 === 0))(
  'accepts the solution of $name',
  async ({ name, solution }) => {
    const { exit, output, errors } = await runCliInMemory(['check', `#/task/${name}?do=${solution}`]);
    expect({ exit, errors }).toEqual({ exit: 0, errors: '' });
    expect(output).toMatch(new RegExp(`^SOLVED ${name} in`));
  },
);

it.each([
  ['time-out-S4@20ms', 'open'],
  ['crash-S5@e0,time-out-S3@20ms', 'tooMany'],
  ['wipe-S5@10ms', 'forbidden'],
])('exits with 6 for %s', async (acts, state) => {
  const { exit, output } = await runCliInMemory(['check', `#/task/1?do=${acts}`, '--json']);
  expect([exit, JSON.parse(output)]).toMatchObject([6, { task: 'new-leader', solved: false, state }]);
});

it('judges the actions of a run link in the cluster of the task, not in its own', async () => {
  const cheat = { raftlight: 1, servers: 5, timers: { scriptMs: { S3: [1] } } } as const;
  expect((await runCliInMemory(['check', await buildScenarioHash(cheat, { task: 'new-leader' })])).exit).toBe(6);
});

it('lets other verbs play the attempt', async () => {
  const { output } = await runCliInMemory(['run', '#/task/new-leader?do=time-out-S3@20ms', '--state']);
  expect(output).toContain('S3 leader');
});

it.each([
  ['#/task/new-leeder', 'Did you mean "new-leader"?'],
  ['#/run?servers=3', '--seeds: expected A..B'],
])('refuses %s', async (link, message) => {
  const { exit, errors } = await runCliInMemory(['check', link]);
  expect([exit, errors]).toEqual([2, expect.stringContaining(message)]);
});
