import { expect, it } from 'vitest';
import { messages } from '#features/why-not/texts/en/index.ts';
import { openRun, parseScenario } from '#package/index.ts';
import { editCode, RAFT_CODE } from '../../languages/code/programs.ts';
import { runCliInMemory } from './memory-io.ts';

const NO_DELETE = editCode({ 'append.delete': null });
const CRASHING = editCode({ 'lead.next': 'nextIndex[peer] = 0' });
const FLOODING = editCode({ 'ack.nothingNew': 'for i in range(40):\n  sendHeartbeats()' });

const run = (line: string, code: string, scenario = {}) =>
  runCliInMemory(`${line} --code my.py`, { 'a.json': scenario, 'my.py': code });

it('runs a file with Windows line ends like the same code in the scenario', async () => {
  const given = await run('run a.json --until 1s', `\ufeff${NO_DELETE.replaceAll('\n', '\r\n')}`);
  const own = await runCliInMemory('run a.json --until 1s', { 'a.json': { code: NO_DELETE } });
  expect(given).toMatchObject({ exit: 0, output: own.output, errors: '' });
  expect(own.output).toContain('NOT RAFT: edited code');
});

it('locates errors and warnings in the file of --code', async () => {
  expect(await run('story a.json', 'on start():\n  go()')).toMatchObject({
    exit: 2,
    errors: expect.stringContaining('my.py:2:3: Unknown') as string,
  });
  expect((await run('run a.json --strict', 'on start():\n  x = 1')).errors).toContain('my.py:2:3: “x” is never read');
});

it('prints a note that --strict accepts, for --code and for the code of a scenario', async () => {
  const code = `def unused():\n  votedFor = -1\n${RAFT_CODE}`;
  const given = await run('run a.json --until 1s --strict', code);
  const own = await runCliInMemory('run a.json --until 1s --strict', { 'a.json': { code } });

  expect([given.exit, own.exit]).toEqual([0, 0]);
  expect(given.errors).toMatch(/^note: my\.py:2:3: votedFor/);
  expect(own.errors).toMatch(/^note: .*line 2, column 3: votedFor/);
});

it('locates a control character, wherever the code comes from', async () => {
  const code = 'on start():\n  pass # \u001b[0m';
  expect((await run('run a.json', code)).errors).toContain('my.py:2:10: ');
  expect((await runCliInMemory('run a.json', { 'a.json': { code } })).errors).toContain('line 2, column 10: ');
  await expect(openRun({ raftlight: 1, servers: 3, code })).rejects.toThrow('line 2, column 10: ');
});

it.each([
  [{ raft: { pipelining: true } }, 'pipelining'],
  [{ rules: { win: 'votes > 0' } }, 'custom rule'],
  [{ actions: [{ at: 1, do: 'submit', client: 'C1', command: 'get x', read: 'local' }] }, 'actions[0]'],
])('refuses what the code has no lines for: %j', async (scenario, named) => {
  const { exit, errors } = await run('run a.json', RAFT_CODE, scenario);
  expect(exit).toBe(2);
  expect(errors).toContain(named);
});

it.each(['run a.json', 'check a.json --seeds 1', 'check a.json --seeds 1 --no-faults'])(
  '%s reports a crash and a flood',
  async (line) => {
    const crashed = await run(line, CRASHING);
    expect(crashed.exit).toBe(3);
    expect(crashed.output).toMatch(/CODE FAILED event \d+, .* crashes at line \d+/);
    expect((await run(line, FLOODING)).output).toContain('flooded');
  },
);

it('plays a script again under the code', async () => {
  const files = { 'a.raft': 'S1 wins\nS1 commits x=1', 'my.py': editCode({ 'commit.set': null }) };
  expect((await runCliInMemory('run a.raft --code my.py', files)).exit).toBe(7);
});

it('writes no script that would run plain Raft', async () => {
  const { exit, errors } = await runCliInMemory('story a.json --script', { 'a.json': { code: NO_DELETE } });
  expect(exit).toBe(2);
  expect(errors).toContain('edited code');
});

it('saves the runs that check finds with their code', async () => {
  const { io } = await run('check a.json --seeds 1 --out found', CRASHING);
  const replayed = await runCliInMemory('run b.json', { 'b.json': io.files.get('found/seed-1.json') });
  expect(replayed.output).toContain('CODE FAILED');
});

it('checks the syntax in openRun, and not in parseScenario', async () => {
  const invalid = { raftlight: 1, servers: 3, code: '\non start()' };
  expect(parseScenario(invalid).scenario).toMatchObject(invalid);
  await expect(openRun(invalid)).rejects.toThrow('code: line 2, column 11');

  const opened = await openRun({ ...invalid, code: editCode({ 'count.win': null }) });
  opened.play({ ms: 1000 });
  expect(opened.state().servers.map(({ role }) => role)).not.toContain('leader');
});

it('says that "why" does not explain edited code', async () => {
  const { output } = await runCliInMemory('why a.json --at 1s', { 'a.json': { code: CRASHING } });
  expect(output.replace(/\s+/g, ' ')).toContain(messages.whyNot.editedCode);
});

it('says where the log ends if lastApplied passes it', async () => {
  const { output } = await run('run a.json --until 1s', editCode({ 'lead.timer': 'lastApplied = 3' }));
  expect(output).toContain('lastApplied is 3, but the log ends at index 0.');
});
