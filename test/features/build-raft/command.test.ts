import { expect, it } from 'vitest';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

const files = { 'my.py': getSolution(2) };

it('asks all ten steps of a file, and says where it fails', async () => {
  const { exit, output } = await runCliInMemory('check #/build --code my.py --json', files);
  const { steps, text } = JSON.parse(output) as { steps: { passed: boolean }[]; text: string[] };
  expect(exit).toBe(6);
  expect(steps.map(({ passed }) => Number(passed)).join('')).toBe('1100000000');
  expect(text).toMatchSnapshot();
});

it('asks only for the steps up to that of the link', async () => {
  expect((await runCliInMemory('check #/build/2 --code my.py', files)).exit).toBe(0);
});

it('tests no further than --step, whatever the link’s step', async () => {
  const { exit, output } = await runCliInMemory('check #/build/7 --code my.py --step 2', files);
  expect([exit, output]).toEqual([0, 'SOLVED Build Raft up to step 2: 2 of 2 steps pass\n']);
});

it.each([
  ['check #/build --code my.py --step 11', 'no step “11”'],
  ['check #/build --code my.py --step six', '--step: expected the number of a step'],
  ['check #/build', 'add --code FILE'],
  ['check #/build/11 --code my.py', 'no step “11”'],
  ['check #/task/1 --code my.py', '--seeds'],
])('refuses %s', async (command, message) => {
  const { exit, errors } = await runCliInMemory(command, files);
  expect(exit).toBe(2);
  expect(errors).toContain(message);
});
