import { expect, it } from 'vitest';
import { editCode, RAFT_CODE } from '../../code/programs.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

it('judges a file of code alone, and saves a run that fails again', async () => {
  const files = { 'my.py': editCode({ 'vote.persist': null }) };
  const { exit, output, io } = await runCliInMemory('search --code my.py -o found.json', files);
  expect(exit).toBe(3);
  expect(output).toMatch(/^UNSAFE\. Two leaders/);
  expect(output).toContain('does not save its vote');

  expect((await runCliInMemory('run b.json', { 'b.json': io.files.get('found.json') })).exit).toBe(3);
});

it.each([
  ['crashes', 3, { 'apply.next': null }],
  ['stuck', 3, { 'commit.set': null }],
  ['slower', 0, { 'replicate.send': null }],
  ['nothingFound', 0, { 'start.role': null }],
])('gives the verdict %s the exit code %i', async (verdict, exitCode, changes) => {
  const { exit, output } = await runCliInMemory('search a.json --json', {
    'a.json': { code: editCode(changes) },
  });
  expect(JSON.parse(output)).toMatchObject({ verdict });
  expect(exit).toBe(exitCode);
});

it('refuses a goal of its own for edited code', async () => {
  const { exit, errors } = await runCliInMemory('search a.json --at 1s', { 'a.json': { code: RAFT_CODE } });
  expect(exit).toBe(2);
  expect(errors).toContain('leave out --at');
});
