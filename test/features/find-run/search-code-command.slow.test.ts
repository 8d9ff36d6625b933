import { expect, it, onTestFinished, vi } from 'vitest';
import { listCodeTests } from '#features/find-run/model/code/tests.ts';
import { editCode, HARMLESS_DEVIATION, makeCostly, RAFT_CODE } from '../../languages/code/programs.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

/** Each look at the clock finds it this much later. */
function useFastClock(msPerCall: number): void {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += msPerCall));
  onTestFinished(() => clock.mockRestore());
}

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
  useFastClock(1000);

  const { exit, output } = await runCliInMemory('search a.json --json', {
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
  useFastClock(1000);

  const code = HARMLESS_DEVIATION.replace('on start():', 'on start():\n  if len(peers) > 8:\n    log = []');
  const { exit, output } = await runCliInMemory('search --code my.py --json', { 'my.py': code });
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

async function searchForOneSecond(code: string) {
  const { exit, output } = await runCliInMemory('search --code my.py --json --seconds 1', { 'my.py': code });
  const { verdict, tests, tried, text } = JSON.parse(output) as Record<string, unknown>;
  return { exit, verdict, tests, tried, text };
}

it.each([
  ['a test', editCode({ 'vote.persist': null })],
  ['only a stored script', editCode({ 'lead.match': null })],
])('gives the same verdict with a clock that is 100 times too fast, if %s shows the harm', async (_, code) => {
  const { exit, verdict, tests } = await searchForOneSecond(code);
  expect([exit, verdict]).toEqual([3, 'unsafe']);

  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() * 100);
  onTestFinished(() => clock.mockRestore());
  expect(await searchForOneSecond(code)).toMatchObject({ exit, verdict, tests });
});

it('finishes the tests and scripts whatever the time, and passes a search that is cut short with a remark', async () => {
  useFastClock(1000);

  const { exit, tests, tried, text } = await searchForOneSecond(RAFT_CODE);
  expect(exit).toBe(0);
  expect(tests).toHaveLength(listCodeTests({ code: RAFT_CODE }).length);
  expect(tried).toMatchObject({ timedOut: true, unfinished: ['search', 'shortening'] });
  expect(text).toContainEqual(expect.stringContaining('Left out: the rest of the search.'));
});

it.each(['search --code my.py', 'check #/build --code my.py'])('refuses too costly code in %s', async (command) => {
  const { exit, errors, output } = await runCliInMemory(command, { 'my.py': makeCostly(RAFT_CODE) });
  expect([exit, output]).toEqual([2, '']);
  expect(errors).toContain('The tests stopped after 50,000,000 steps');
});

it('keeps the failure that too costly code has shown, and says what is left out', async () => {
  // Only the first test gives a server this timeout.
  const code = makeCostly(editCode({ 'start.timer': 'assert randomTimeout() != 170\nresetElectionTimer()' }));
  const { exit, verdict, tried, text } = await searchForOneSecond(code);
  expect([exit, verdict]).toEqual([3, 'crashes']);
  expect(tried).toMatchObject({ timedOut: false, unfinished: ['tests', 'scripts', 'search', 'shortening'] });
  expect(text).toContainEqual(expect.stringMatching(/used up its .* Left out: \d+ of \d+ tests/));
});

it('names the timer and its handler if code needs more elections', async () => {
  useFastClock(1000);

  const code = editCode({ 'vote.timer': null });
  const line = code.split('\n').findIndex((text) => text.startsWith('on RequestVote(')) + 1;
  const { verdict, text } = await searchForOneSecond(code);
  expect(verdict).toBe('slower');
  expect(text).toContainEqual(
    expect.stringContaining(`line ${line} of the code: S2 does not reset its election timer`),
  );
});

it('suggests the switch that code implements, with a command that judges it under that switch', async () => {
  useFastClock(1000);

  const files = { 'my.py': editCode({ 'poll.leader': 'votedFor = none' }, { preVote: true }) };
  const basic = await runCliInMemory('search --code my.py --json --seconds 1', files);
  const { suggestedSwitches, text } = JSON.parse(basic.output) as { suggestedSwitches: string[]; text: string[] };
  expect(suggestedSwitches).toEqual(['preVote']);
  expect(text).toContain('  raftlight search "#/run?preVote=on" --code FILE');

  const { output } = await runCliInMemory('search #/run?preVote=on --code my.py --json --seconds 1', files);
  expect(JSON.parse(output)).toMatchObject({ verdict: 'unsafe', suggestedSwitches: [] });
});

it('calls an endless loop a crash, and not too costly', async () => {
  useFastClock(1000);

  const { exit, verdict } = await searchForOneSecond(editCode({ 'tick.heartbeats': 'while true:\n  pass' }));
  expect([exit, verdict]).toEqual([3, 'crashes']);
});

it('refuses a goal of its own for edited code', async () => {
  const { exit, errors } = await runCliInMemory('search a.json --at 1s', { 'a.json': { code: RAFT_CODE } });
  expect(exit).toBe(2);
  expect(errors).toContain('leave out --at');
});
