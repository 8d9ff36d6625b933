import { assert, expect, test } from 'vitest';
import { runToCompletion } from '../../../src/base/work.ts';
import { listRaftStates } from '../../../src/engine/cluster/hosts.ts';
import { writeRun } from '../../../src/run/transcription/write-run.ts';
import { sampleSize } from '../../level.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { playFreely } from './runs.ts';

type Server = { log: { term: number; command: string }[] };

/** Plays a file on the command line, which shares nothing with the writer's own comparison. */
async function getOutcome(name: string, file: unknown, options = '') {
  const { output } = await runCliInMemory(`run ${name} --json ${options}`, { [name]: file });
  const { servers, violations } = JSON.parse(output) as { servers: Server[]; violations: { invariant: string }[] };
  return { logs: servers.map(({ log }) => log), violated: violations[0]?.invariant };
}

test('nearly every run of free play is written, with the same logs, commits and faults', async () => {
  const count = sampleSize(10, 1200);
  let written = 0;

  for (let seed = 1; seed <= count; seed++) {
    const { scenario, timeline } = playFreely(seed);
    const script = runToCompletion(writeRun(scenario, timeline, timeline.steps));
    if (!script.ok) continue;
    written++;

    const run = await getOutcome('run.json', scenario, `--steps ${timeline.steps}`);
    expect(await getOutcome('run.raft', script.value), `seed ${seed}`).toEqual(run);

    const countActions = (kind: string) => timeline.spec.actions.filter(({ action }) => action.do === kind).length;
    expect(script.value.match(/ crashes$/gm) ?? [], `seed ${seed}`).toHaveLength(countActions('crash'));
    expect(script.value.match(/ restarts$/gm) ?? [], `seed ${seed}`).toHaveLength(countActions('restart'));

    // Whatever a server of the run knows to be committed is committed in the script.
    const known = listRaftStates(timeline.worldAt(timeline.steps)).sort((a, b) => b.commitIndex - a.commitIndex)[0];
    assert(known !== undefined);
    if (known.commitIndex === 0) continue;
    const check = `entry ${known.commitIndex} of term ${known.log.termAt(known.commitIndex)} is committed`;
    const { exit } = await runCliInMemory('run a.raft', { 'a.raft': `${script.value}\n${check}` });
    expect(exit, `seed ${seed}`).toBe(0);
  }
  expect(written / count).toBeGreaterThanOrEqual(0.95);
});

test.each([
  '#/run?servers=3&do=crash-S1@1s,restart-S1@2s',
  'scene:old-term-trap/off --until 900ms',
  'scene:lagging-commit --until 1s',
])('story --script prints %s as a script, and nothing else', async (source) => {
  const { exit, output, errors } = await runCliInMemory(`story ${source} --script`);
  expect({ exit, errors }).toEqual({ exit: 0, errors: '' });
  expect(output).toMatchSnapshot();
});

test('story --script says what cannot be written', async () => {
  const actions = [{ at: 1000, do: 'submit', client: 'C1', command: 'add x 1', server: 'leader' }];
  const { exit, output, errors } = await runCliInMemory('story a.json --script', { 'a.json': { actions } });
  expect({ exit, output }).toEqual({ exit: 2, output: '' });
  expect(errors).toContain('a command other than a write or a read');
});
