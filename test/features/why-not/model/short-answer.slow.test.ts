import { expect, it } from 'vitest';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { runCliInMemory } from '../../../package/cli/memory-io.ts';

const LED_BY_S2 = '#/run?servers=3&do=time-out-S2@20ms';
const electS2 = { at: 20, do: 'fireTimer', server: 'S2', timer: 'election' };
const write = (at: number) => ({ at, do: 'submit', client: 'C1', server: 'S2', command: 'set k 4' });
const withLogs = (...logs: number[][]) =>
  logs.map((log, index) => ({ id: `S${index + 1}`, state: { currentTerm: 4, log } }));
const contents = Object.fromEntries(Array.from({ length: 150 }, (_, index) => [`key${index}`, index]));
const compacted = { currentTerm: 1, snapshot: { lastIndex: 150, lastTerm: 1, contents } };

type Case = readonly [name: string, input: string | object, options: string];

const CASES: readonly Case[] = [
  [
    'both endings of an entry in a minority',
    '#/run?do=time-out-S2@20ms,cut-off-S2-S5@200ms,set-k-4-at-S2@210ms,time-out-S3@250ms',
    '--at 400ms --about 1',
  ],
  ['who has to be elected for an entry with one copy', { servers: withLogs([1], [1, 4], [1]) }, '--at 0ms --about 2'],
  [
    'a violated safety rule first',
    { actions: [electS2, write(100), { at: 120, do: 'edit', server: 'S2', log: { index: 1, entry: null } }] },
    '--at 125ms',
  ],
  [
    'the beginning and end of an outage that is over',
    `${LED_BY_S2},crash-S1@300ms,freeze-S3@700ms,restart-S1@2s`,
    '--at 3s',
  ],
  ['what a read waits for, after its client has given up', `${LED_BY_S2},get-k@200ms&reads=readIndex`, '--at 1500ms'],
  [
    'the servers that overlapping restarts take down at once',
    {
      actions: ['S1', 'S2', 'S3'].flatMap((server, position) => [
        { at: 500 + 300 * position, every: 900, until: 15_000, do: 'crash', server },
        { at: 1080 + 300 * position, every: 900, until: 15_000, do: 'restart', server },
      ]),
    },
    '--at 1800ms',
  ],
  [
    'the snapshot that the only follower is receiving',
    {
      servers: [{ id: 'S1' }, { id: 'S2', state: compacted }, { id: 'S3', state: { ...compacted, down: true } }],
      raft: { snapshotChunk: 1 },
      actions: [electS2, write(100)],
    },
    '--at 500ms',
  ],
  [
    'since when a hanging disk has held back the heartbeats',
    {
      raft: { electionTimeoutMs: [150, 300] },
      actions: [
        electS2,
        ...['S1', 'S3'].map((server) => ({ at: 200, do: 'freezeTimer', server, timer: 'election' })),
        { at: 200, do: 'setDisk', server: 'S2', hangs: true },
        write(210),
      ],
    },
    '--at 1500ms',
  ],
  [
    'the commit rule for an entry from an older term',
    { servers: withLogs([2], [2], []), actions: [electS2] },
    '--at 300ms --about 1',
  ],
  [
    'a restart, not a leader, as the reason for ignoring a candidate',
    `${LED_BY_S2},crash-S1@200ms,crash-S2@200ms,restart-S1@1s&stickiness=on&reads=lease`,
    '--at 1100ms --about S3',
  ],
];

it.each(CASES)('names %s', async (_, input, options) => {
  const { output } = await (typeof input === 'string'
    ? runCliInMemory(`why ${input} ${options}`)
    : runCliInMemory(`why a.json ${options}`, { 'a.json': input }));
  const [answer = ''] = output.trim().split('\n\n');
  expect(answer.split(/(?<=\.)\s/)).toHaveLength(3);
  expect(output).toMatchSnapshot();
  expect(output).not.toMatch(/overlapVoteWrite|at least until|heard from a leader|heartbeats arrive/);
});

it('keeps all that was tried in the JSON, and gives a cluster that works again no present cause', async () => {
  const ask = async (at: string): Promise<unknown> =>
    JSON.parse(
      (await runCliInMemory(`why ${LED_BY_S2},crash-S1@300ms,crash-S3@300ms,restart-S1@2s --at ${at} --json`)).output,
    );
  expect(await ask('1s')).toHaveProperty(
    'experiment.tried',
    expect.arrayContaining([
      fillTemplate(en.actions.restart.repair, { server: 'S1' }),
      fillTemplate(en.actions.crash.repair, { server: 'S2' }),
    ]),
  );
  expect(await ask('3s')).toMatchObject({ cause: null, pastOutage: { fromUs: 300_000, untilUs: 2_000_000 } });
});

it('names the cut that its remedy heals, although the candidate’s log is behind too', async () => {
  const link = '#/run?servers=5&do=set-x-1@300ms,cut-off-S3@400ms,set-y-2@410ms,crash-S5@500ms';
  const [, reason, remedy] = (await runCliInMemory(`why ${link} --at 900ms --about S3`)).output.split('\n');

  expect(reason).toContain('S3 has no two-way connection to S1, S2 and S4, whose logs are also more up to date');
  expect(remedy).toContain('heal the partition');
});

it('does not wait for the disk write of an entry that the leader has not appended', async () => {
  const scenario = { servers: withLogs([2], [2], []), actions: [electS2] };
  const { output } = await runCliInMemory('why a.json --at 300ms --about 1', { 'a.json': scenario });

  expect(output).toContain('S2 has to append a new entry at index 2 and write it to disk.');
  expect(output).not.toContain('disk yet');
});
