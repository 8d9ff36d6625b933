import { expect, it, onTestFinished, vi } from 'vitest';
import { editCode, HARMLESS_DEVIATION, RAFT_CODE } from '../../code/programs.ts';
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
])('gives the verdict %s the exit code %i', async (verdict, exitCode, changes) => {
  const { exit, output } = await runCliInMemory('search a.json --json --seconds 999', {
    'a.json': { code: editCode(changes) },
  });
  expect(JSON.parse(output)).toMatchObject({ verdict });
  expect(exit).toBe(exitCode);
});

it('reports the cause with its line', async () => {
  const code = editCode({ 'mayVote.behind': null });
  const { output } = await runCliInMemory('search --code my.py --json', { 'my.py': code });
  const line = code.split('\n').indexOf('  reply(currentTerm, true)') + 1;
  expect(JSON.parse(output)).toMatchObject({ cause: { kind: 'votesForOlderLog', line } });
});

it('passes code without harm, with its forbidden steps and the lines that never ran', async () => {
  const code = HARMLESS_DEVIATION.replace('on start():', 'on start():\n  if len(peers) > 8:\n    log = []');
  const { exit, output } = await runCliInMemory('search --code my.py --json --seconds 999', { 'my.py': code });
  expect(exit).toBe(0);
  expect(JSON.parse(output)).toMatchObject({
    verdict: 'nothingFound',
    cause: null,
    deviations: [{ kind: 'sendsOtherCommit', server: 1, scenario: { code } }],
  });
  expect(output).toContain(`line ${code.split('\n').indexOf('    log = []') + 1} never ran`);
});

it('gives no verdict that rests on an undeclared name', async () => {
  const { exit, errors } = await runCliInMemory('search --code my.py', {
    'my.py': RAFT_CODE.replaceAll('currentTerm', 'epoch'),
  });
  expect(exit).toBe(2);
  expect(errors).toContain('Declare a variable named currentTerm');
});

it('ends within the tests when time is up, and says what is left out', async () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs++);
  onTestFinished(() => clock.mockRestore());

  const { output } = await runCliInMemory('search --code my.py --json --seconds 1', { 'my.py': RAFT_CODE });
  expect(JSON.parse(output)).toMatchObject({
    tried: { timedOut: true, unfinished: ['tests', 'scripts', 'search', 'shortening'] },
  });
  expect(output).toMatch(/Left out: \d+ of \d+ tests/);
});

it('refuses a goal of its own for edited code', async () => {
  const { exit, errors } = await runCliInMemory('search a.json --at 1s', { 'a.json': { code: RAFT_CODE } });
  expect(exit).toBe(2);
  expect(errors).toContain('leave out --at');
});
