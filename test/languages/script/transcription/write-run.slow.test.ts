import { assert, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { writeRun } from '#languages/script/model/transcription/write-run.ts';
import { parseScenario } from '#package/index.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSeeds, sampleSize } from '../../../level.ts';
import { runCliInMemory } from '../../../package/cli/memory-io.ts';
import { compareKnownAndTold } from './known-and-told.ts';
import { interruptReplication, playFreely } from './runs.ts';

type Server = { log: { term: number; command: string }[] };

/** Plays a file on the command line, which shares nothing with the writer's own comparison. */
async function getOutcome(name: string, file: unknown, options = '') {
  const { output } = await runCliInMemory(`run ${name} --json ${options}`, { [name]: file });
  const { servers, violations } = JSON.parse(output) as { servers: Server[]; violations: { invariant: string }[] };
  return { logs: servers.map(({ log }) => log), violated: violations[0]?.invariant };
}

test('nearly every run of free play is written, with the same logs, commits and faults', async () => {
  const count = sampleSize(10, 120);
  let written = 0;
  let withAddedElection = 0;

  for (let seed = 1; seed <= count; seed++) {
    const { scenario, timeline } = playFreely(seed);
    const script = runToCompletion(writeRun(scenario, timeline, timeline.steps));
    if (!script.ok) continue;
    written++;
    if (script.value.differences.some(({ kind }) => kind === 'addedElection')) withAddedElection++;

    const run = await getOutcome('run.json', scenario, `--steps ${timeline.steps}`);
    expect(await getOutcome('run.raft', script.value.text), `seed ${seed}`).toEqual(run);
    expect(compareKnownAndTold(timeline, script.value.text).invented, `seed ${seed}`).toEqual([]);

    const countActions = (kind: string) => timeline.spec.actions.filter(({ action }) => action.do === kind).length;
    expect(script.value.text.match(/ crashes$/gm) ?? [], `seed ${seed}`).toHaveLength(countActions('crash'));
    expect(script.value.text.match(/ restarts$/gm) ?? [], `seed ${seed}`).toHaveLength(countActions('restart'));

    // Whatever a server of the run knows to be committed is committed in the script.
    const known = listRaftStates(timeline.worldAt(timeline.steps)).sort((a, b) => b.commitIndex - a.commitIndex)[0];
    assert(known !== undefined);
    if (known.commitIndex === 0) continue;
    const check = `entry ${known.commitIndex} of term ${known.log.termAt(known.commitIndex)} is committed`;
    const { exit } = await runCliInMemory('run a.raft', { 'a.raft': `${script.value.text}\n${check}` });
    expect(exit, `seed ${seed}`).toBe(0);
  }
  expect(written / count).toBeGreaterThanOrEqual(0.95);
  expect(withAddedElection / count).toBeLessThanOrEqual(0.05);
});

test.each<[string, Partial<Scenario>, number[], number]>([
  ['the defaults', {}, [1, 2, 3, 238], 300],
  ['no-ops and PreVote', { raft: { noOpOnElection: true, preVote: true } }, [4], 60],
  ['slow disks and a lossy network', { disks: { writeMs: 6 }, network: { lossPercent: 10 } }, [5], 60],
])('with %s, a fault during replication changes no commit and no answer', (_, settings, pinned, count) => {
  const seeds = sampleSeeds(pinned, count);
  let complete = 0;

  for (const seed of seeds) {
    const { scenario, timeline } = interruptReplication(seed, settings);
    const script = runToCompletion(writeRun(scenario, timeline, timeline.steps));
    if (!script.ok) continue;

    const { invented, missingCommits, missingAnswers } = compareKnownAndTold(timeline, script.value.text);
    const noted = script.value.differences.map(({ kind }) => kind);
    expect(invented, `seed ${seed}`).toEqual([]);
    expect(noted.includes('missingCommit'), `seed ${seed}`).toBe(missingCommits.length > 0);
    expect(noted.includes('missingAnswer') || noted.includes('refusedCommand'), `seed ${seed}`).toBe(
      missingAnswers.length > 0,
    );
    if (missingCommits.length + missingAnswers.length === 0) complete++;
  }
  expect(complete / seeds.length).toBeGreaterThanOrEqual(0.9);
});

test.each([
  '#/run?do=set-k-4@450ms,crash-S1@484ms,restart-S1@800ms --until 1s',
  '#/run?servers=3&do=crash-S1@1s,restart-S1@2s',
  'scene:old-term-trap/off --until 900ms',
  'scene:lagging-commit --until 1s',
])('story --script prints %s as a script, and notes what differs', async (source) => {
  const { exit, output, errors } = await runCliInMemory(`story ${source} --script`);
  expect(exit).toBe(0);
  expect(output + errors).toMatchSnapshot();
});

function writeScenario(json: object, untilMs: number) {
  const { scenario } = parseScenario(JSON.stringify({ raftlight: 1, ...json }));
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs: untilMs * 1000 });

  const written = runToCompletion(writeRun(scenario, timeline, timeline.steps));
  assert(written.ok, JSON.stringify(written));
  return { ...written.value, end: timeline.worldAt(timeline.steps) };
}

/** S1 leads from about 30 ms on. */
const LED_BY_S1 = { servers: 3, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [10] } } };
const WRITE = { at: 100, do: 'submit', client: 'C1', command: 'set k 1', server: 'S1' };

test('the candidates of a minority keep their terms, and followers their commit index', () => {
  const actions = [
    WRITE,
    { at: 300, do: 'crash', server: 'S1' },
    {
      at: 310,
      do: 'partition',
      groups: [
        ['S1', 'S2', 'S3'],
        ['S4', 'S5'],
      ],
    },
  ];
  const { text, differences, end } = writeScenario({ ...LED_BY_S1, servers: 5, actions }, 1500);

  const compiled = compileScript(text);
  assert(compiled.ok);
  const summarize = (world: World) =>
    listRaftStates(world).map(({ role, currentTerm, commitIndex }) => [role, currentTerm, commitIndex]);
  expect(summarize(end).flat()).toContain('candidate');
  expect(summarize(compiled.value.world), text).toEqual(summarize(end));
  expect(differences).toEqual([]);
});

test('a restarted server learns the term from a heartbeat, and not through an added election', () => {
  const actions = [
    { at: 100, do: 'crash', server: 'S1' },
    { at: 110, do: 'fireTimer', server: 'S3', timer: 'election' },
    { at: 200, do: 'restart', server: 'S1' },
    { at: 300, do: 'fireTimer', server: 'S1', timer: 'election' },
  ];
  const { text, differences } = writeScenario({ ...LED_BY_S1, actions }, 400);
  expect(text).toContain('S3 becomes leader\nS1 restarts\nS3 sends a heartbeat to S1\nS1 becomes leader');
  expect(text).not.toContain('requests votes');
  expect(differences).toEqual([]);
});

/** S1 asks for votes at 10 ms, and only S2 can answer. */
const MINORITY = {
  ...LED_BY_S1,
  servers: 5,
  actions: ['S3', 'S4', 'S5'].map((server) => ({ at: 1, do: 'crash', server })),
};

test.each([
  [25, 'S1 requests votes from S2, reply delayed'],
  [35, 'S1 requests votes from S2'],
])('a run that ends at %i ms of an open election ends with the line "%s"', (untilMs, line) => {
  const { text, differences } = writeScenario(MINORITY, untilMs);
  expect(text.trimEnd().split('\n').at(-1)).toBe(line);
  expect(differences).toEqual([]);
});

test('a candidate keeps the vote of a server that has moved on to a newer term', () => {
  const actions = [...MINORITY.actions, { at: 40, do: 'cut', from: 'S2', to: 'S1' }];
  const timers = { scriptMs: { S1: [10, 300], S2: [100, 100] } };
  const { text, differences } = writeScenario({ ...MINORITY, actions, timers }, 140);
  expect(text).toMatch(/^S1 requests votes from S2$.*^S2 becomes candidate/ms);
  expect(differences).toEqual([]);
});

test('the notes name a server whose pre-votes the script lacks', () => {
  const timers = { scriptMs: { S1: [200], S2: [300] } };
  const { differences } = writeScenario({ ...MINORITY, timers, raft: { preVote: true } }, 230);
  expect(differences).toMatchObject([{ kind: 'votes', hosts: [1] }]);
});

test.each([
  [125, 'S1 replicates k=1 to S2, S3, reply delayed'],
  [135, "S1 commits k=1, client's reply delayed"],
  [141, 'S1 commits k=1'],
])('a run that ends at %i ms of a round has the line "%s"', (untilMs, line) => {
  const { text, differences } = writeScenario({ ...LED_BY_S1, actions: [WRITE] }, untilMs);
  expect(text.split('\n')).toContain(line);
  expect(differences).toEqual([]);
});

test('the notes name a refused command, a missing answer and a second client', async () => {
  // One reply commits k=1, for which the client has stopped waiting, and k=2.
  const actions = [
    { ...WRITE, at: 1, command: 'set early 1', client: 'C2' },
    { at: 90, do: 'crash', server: 'S2' },
    { at: 90, do: 'crash', server: 'S3' },
    WRITE,
    { ...WRITE, at: 1000, command: 'set k 2' },
    { at: 1200, do: 'restart', server: 'S2' },
  ];
  const files = { 'a.json': { ...LED_BY_S1, clients: 2, actions } };
  const { output, errors } = await runCliInMemory('story a.json --script --until 1500ms', files);
  expect(output + errors).toMatchSnapshot();
});

test.each<[string, object[], string]>([
  ['a held vote', [{ at: 25, do: 'hold', message: 'S2>S1#1' }], 'S2 votes for S1, reply delayed'],
  [
    'a duplicate that comes late',
    [
      { at: 15, do: 'duplicate', message: 'S1>S2#1' },
      { at: 15, do: 'hold', message: 'S1>S2#1.1' },
      { at: 200, do: 'deliver', message: 'S1>S2#1.1' },
    ],
    'S1 requests votes from S2, duplicated',
  ],
  ['a one-way cut', [{ at: 90, do: 'cut', from: 'S1', to: 'S3' }, WRITE], 'S1 cannot reach S3'],
  ['an edit', [WRITE, { at: 125, do: 'edit', server: 'S2', votedFor: null }], 'set S2.votedFor = none'],
  [
    'a forced refusal',
    [{ at: 1, do: 'decide', server: 'S2', rule: 'voteRule', answer: false }],
    'S2 refuses S1 anyway',
  ],
])('%s is written as a line', (_, actions, line) => {
  expect(writeScenario({ ...LED_BY_S1, actions }, 220).text.split('\n')).toContain(line);
});

test('a change of several members is written as one line', () => {
  const actions = [{ at: 100, do: 'changeConfiguration', server: 'S1', voters: ['S1', 'S2', 'S3', 'S4', 'S5'] }];
  const start = { servers: 5, configuration: ['S1', 'S2', 'S3'], raft: { membership: 'joint' } };
  const { text } = writeScenario({ ...LED_BY_S1, ...start, actions }, 250);
  expect(text).toContain('S1 changes the members to S1 S2 S3 S4 S5');
});

test('a delayed message of a scene is kept, and the loss of its starting commands is named', async () => {
  const { exit, output, errors } = await runCliInMemory('story scene:late-append --script');
  expect(exit).toBe(0);
  expect(output).toMatch(/entry 3 to S2, delayed\n.*the delayed message from S1 arrives at S2/s);
  expect(errors).toContain('their commands have become no-ops');
});

test('no script is offered if no line can send the delayed message', async () => {
  const { exit, output, errors } = await runCliInMemory('story scene:old-acknowledgement --script');
  expect({ exit, output }).toEqual({ exit: 2, output: '' });
  expect(errors).toContain('delayed');
});

test('story --script says what cannot be written', async () => {
  const actions = [{ at: 1000, do: 'submit', client: 'C1', command: 'cas x 1 2', server: 'leader' }];
  const { exit, output, errors } = await runCliInMemory('story a.json --script', { 'a.json': { actions } });
  expect({ exit, output }).toEqual({ exit: 2, output: '' });
  expect(errors).toContain('a command other than a write or a read');
});
