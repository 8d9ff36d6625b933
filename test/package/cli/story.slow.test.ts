import { expect, it } from 'vitest';
import { SAMPLE_RUNS } from '../../story/samples.ts';
import { runCliInMemory } from './memory-io.ts';

const files = {
  'wrong.json': { raftlight: 1, ...SAMPLE_RUNS['figure-8'].scenario },
  'right.json': { raftlight: 1, ...SAMPLE_RUNS['two-leaders'].scenario },
};
const story = (options: string) => runCliInMemory(`story ${options}`, files);

it('names the broken rule, and prints each row after its time', async () => {
  const { exit, output } = await story('wrong.json --until 140ms');
  expect(exit).toBe(0);
  expect(output.split('\n')).toMatchSnapshot();
});

it('prints the rows unfolded as JSON', async () => {
  const { rows } = JSON.parse((await story('wrong.json --until 140ms --json')).output) as {
    rows: { text: string; steps: number[] }[];
  };
  expect(rows[1]?.text).toMatchSnapshot();
  expect(rows.map(({ steps }) => steps[0])).toEqual([1, expect.any(Number), expect.any(Number), expect.any(Number)]);
});

it('begins at --from, and ends at the moment of a link', async () => {
  expect((await story('right.json --from 320ms --until 330ms')).output).toMatchSnapshot();
  const { output } = await runCliInMemory(['story', '#/run?servers=3&do=crash-S1@6s,restart-S1@8s&at=7s']);
  expect(output).toContain('S1 crashes.');
  expect(output).not.toContain('restarts');
});

it('reaches the last action without --until', async () => {
  expect((await runCliInMemory(['story', '#/run?servers=3&do=crash-S1@8s'])).output).toContain('8000 ms  S1 crashes.');
});

it('folds what does not concern --about', async () => {
  expect((await story('wrong.json --about violation')).output).toMatchSnapshot();
  const { output } = await story('right.json --until 470ms --about S2');
  expect(output).toMatchSnapshot();
  expect(output).not.toContain('S3 wins');
});

it.each([
  ['--about violation', 'no safety rule is violated up to'],
  ['--about e99999', 'the story ends at event'],
  ['--about 7', 'no server has an entry at index 7'],
  ['--about S9', 'expected violation, an event such as e68'],
  ['--from 2s', '--from: expected a time before the end of the story'],
])('refuses %s', async (options, message) => {
  const { exit, errors } = await story(`right.json --until 1s ${options}`);
  expect(exit).toBe(2);
  expect(errors).toContain(message);
});

it('draws the story with picture --view story, from the start of the run', async () => {
  const { output } = await runCliInMemory('picture wrong.json --at 900ms --view story', files);
  expect(output).toMatchSnapshot();
});

it('tells every repetition of an action', async () => {
  const actions = [{ at: 900, every: 6000, until: 7000, do: 'crash', server: 'leader' }];
  const { output } = await runCliInMemory('story a.json', { 'a.json': { actions } });
  expect(output).toMatch(/6900 ms .*crashes/);
});

it('notes the line at which a script stops', async () => {
  const { errors } = await runCliInMemory('story a.txt', { 'a.txt': 'S1 wins\nS2 commits x=1\nS1 crashes' });
  expect(errors).toContain('note: the script stops at line 2, which Raft refuses: S2 is not the leader.\n');
  expect(errors).toContain('a.txt:3:1: The script stops at line 2, so the lines from here on were not played.');
});

it('notes an action without effect in the words of run', async () => {
  const actions = [{ at: 5, do: 'delay', message: 'S1>S2#40', byMs: 10 }];
  const [refusal] = (await runCliInMemory('run a.json', { 'a.json': { actions } })).output.split('\n');
  expect(refusal).toMatch(/^NOT DONE/);
  expect((await runCliInMemory('story a.json', { 'a.json': { actions } })).errors).toBe(`note: ${refusal}\n`);
});

async function tellScript(...lines: string[]): Promise<string> {
  return (await runCliInMemory(['story', `#/run?script=${encodeURIComponent(lines.join('\n'))}`])).output;
}

it('does not call a lost snapshot delayed', async () => {
  const output = await tellScript(
    'S2 wins',
    'S2 commits k=1 with S3',
    'S2 takes a snapshot',
    'S2 sends its snapshot to S1, lost',
  );
  expect(output).toContain('InstallSnapshot to S1 is lost');
  expect(output).not.toContain('delayed');
});

it('names the new entries if they are fewer than those that they replace', async () => {
  const output = await tellScript('A: 1 2', 'B: 1 1 1 1', 'C: 1', 'A wins', 'A replicates to B');
  expect(output).toContain('A replaces entries 2–4 from term 1 with entry 2 from term 2 on B.');
});
