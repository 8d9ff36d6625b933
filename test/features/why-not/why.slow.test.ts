import { describe, expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { anyOf, patternOf } from '../../text-patterns.ts';

async function why(options: string, scenario: object): Promise<string> {
  return (await runCliInMemory(`why a.json ${options}`, { 'a.json': scenario })).output;
}

const busyClient = {
  at: 400,
  every: 100,
  until: 20_000,
  do: 'submit',
  client: 'C1',
  command: 'add n 1',
  server: 'leader',
};
const crash = (at: number, ...servers: string[]) => servers.map((server) => ({ at, do: 'crash', server }));
const s1First = { scriptMs: { S1: [100] } };

describe('the leader and what disrupts it', () => {
  const removal = {
    servers: 4,
    raft: { membership: 'single' },
    timers: s1First,
    network: { lossPercent: 1 },
    actions: [busyClient, { at: 1000, do: 'removeServer', server: 'leader', remove: 'S4' }],
  };

  it('blames a removed server, not minor message loss', async () => {
    const output = await why('--at 1100ms', removal);
    expect(output).toMatchSnapshot();
    expect(output).not.toMatch(anyOf(en.outages.causes.loss, en.outages.causes.lossOn));
  });

  it('does not claim that the removed server hears from the leader', async () => {
    expect(await why('--at 1100ms --about S4', removal)).not.toMatch(patternOf(en.outages.futures.hearsLeader));
  });

  it('reports a flapping link that makes commands fail', async () => {
    const inTurn = { every: 2000, until: 20_000, from: 'S2', to: 'S3', both: true };
    const actions = [
      busyClient,
      ...crash(900, 'S1'),
      { at: 900, do: 'cut', ...inTurn },
      { at: 1900, do: 'heal', ...inTurn },
    ];
    const output = await why('--at 2800ms', { actions });
    expect(output).toMatchSnapshot();
    expect(output).not.toMatch(patternOf(en.outages.futures.prevented));
  });
});

describe('why there is no leader', () => {
  it('blames message loss, not the timing', async () => {
    const output = await why('--at 2s', { servers: 5, network: { lossPercent: 85 } });
    expect(output).toMatchSnapshot();
    expect(output).toContain(en.outages.repairs.loss);
    expect(output).not.toContain('timeout');
  });

  it('blames one-way links', async () => {
    const ring = ['S1 S2', 'S2 S3', 'S3 S1'].map((ends) => ({
      at: 0,
      do: 'cut',
      from: ends.slice(0, 2),
      to: ends.slice(3),
    }));
    expect(await why('--at 3s', { actions: ring })).toContain(
      fillTemplate(en.leadership.causes.reachesOneWay, { server: 'S1', unheard: 'S3', count: 1 }),
    );
  });

  it.each([
    [patternOf(en.outages.causes.unsteady, { slowestUs: '400 ms' }), { network: { latencyMs: 400 } }],
    [patternOf(en.outages.causes.rareHeartbeats), { raft: { heartbeatMs: 500 } }],
    [
      fillTemplate(en.outages.causes.equalTimeouts, { range: '150 ms' }),
      { raft: { electionTimeoutMs: 150 }, network: { latencyMs: 10 } },
    ],
    [
      patternOf(en.outages.causes.hopeless, { server: 'S2' }),
      {
        timers: { scriptMs: { S2: new Array<number>(700).fill(100) } },
        actions: ['S1', 'S3'].map((from) => ({ at: 0, do: 'cut', from, to: 'S2' })),
      },
    ],
    [
      patternOf(en.outages.repairs.brokenRule, { label: `“${en.brokenRules.candidateWaits}”` }),
      { broken: ['candidateWaits'], timers: { scriptMs: { S1: [99], S2: [99], S3: [99] } } },
    ],
  ])('names cause %$', async (cause, scenario) => {
    expect(await why('--at 2s', scenario)).toMatch(cause);
  });
});

describe('the forecast', () => {
  it('names the next leader and the time of its election', async () => {
    // The last heartbeat arrives at 480 ms. S3 waits 200 ms, and collecting its votes takes 20 ms.
    const always = (ms: number) => new Array<number>(20).fill(ms);
    const timers = { scriptMs: { S1: [100], S2: always(280), S3: always(200) } };
    const output = await why('--at 600ms', { network: { latencyMs: 10 }, timers, actions: crash(500, 'S1') });
    expect(output).toMatchSnapshot();
  });

  it('mentions a scheduled repair after the cause', async () => {
    const actions = [...crash(500, 'S1', 'S2'), { at: 4000, do: 'restart', server: 'S2' }];
    expect(await why('--at 2s', { timers: s1First, actions })).toMatchSnapshot();
  });

  it('mentions a scheduled fault that has not happened yet', async () => {
    expect(
      await why('--at 510ms', { timers: s1First, actions: [...crash(500, 'S1'), ...crash(520, 'S2')] }),
    ).toMatchSnapshot();
  });
});

it('lists for a client the conditions that the page lists', async () => {
  const ask = { at: 600, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' };
  const scenario = { timers: s1First, actions: [{ at: 500, do: 'cut', from: 'S1', to: 'C1' }, ask] };
  expect(await why('--at 700ms --about C1', scenario)).toMatchSnapshot();
});

it.each(['', '--about S1', '--json'])('says that it explains only Raft: %s', async (options) => {
  const output = await why(`--at 1s ${options}`, { lesson: { protocol: 'bully' }, clients: 0 });
  expect(output).toContain('explains only Raft');
  expect(output).not.toContain('leads');
});

it('refuses a moment after the first day, and names the limit', async () => {
  expect(await runCliInMemory('why #/run?servers=1 --at 86401s')).toMatchObject({
    exit: 2,
    errors: expect.stringContaining('86400s') as string,
  });
});

it('offers only what makes the server in question the leader', async () => {
  const link = '#/run?servers=3&do=cut-S1-S2@400ms&at=1500ms';
  const { output } = await runCliInMemory(['why', link, '--about', 'S2', '--json'], {});

  expect(JSON.parse(output)).toMatchObject({
    answer: expect.stringMatching(/enough to wait until [\d.]+ ms\.$/) as string,
    repairs: [],
    experiment: null,
  });
});

it('gives a remedy of several steps as one repair with timed actions', async () => {
  const link = '#/run?servers=5&do=crash-S3@300ms,set-x-1@400ms&at=1200ms';
  const { output } = await runCliInMemory(['why', link, '--about', 'S3', '--json'], {});

  const actions = [
    { do: 'restart', server: 'S3' },
    { do: 'fireTimer', server: 'S3' },
  ];
  expect(JSON.parse(output)).toMatchObject({ repairs: [{ actions }] });
});

it('gives the steps for a script as lines', async () => {
  const script = 'S1 becomes leader\nS3 crashes\nS1 commits x=1';
  const { output } = await runCliInMemory('why a.raft --about S3', { 'a.raft': script });
  expect(output).toMatch(/“S3 restarts”.*“time passes”.*“S3 becomes leader”/);
});

it('tells a client’s request as its row does, and why it has ended so', async () => {
  const link = '#/run?servers=3&do=cut-off-S1@390ms,set-x-1-at-S1@400ms,heal@1000ms';
  const { output } = await runCliInMemory(['why', link, '--about', 'C1', '--at', '1300ms'], {});
  expect(output.split('\n\n')[0]).toMatchInlineSnapshot(`
    "C1 sent x=1 and was told “unknown”. In fact: on 1 of 3 servers.
    x=1 is not committed. It is entry 1 on S1.
    S1 could not reach a majority.
    A partition cut S1 off from S2 and S3.
    From 390 ms to 594.109 ms there was no leader that a majority could follow.
    That began with “split the network: S1 | S2, S3”, and ended when S3 had a majority."
  `);
});

it('tells that a write whose client has timed out is committed in fact', async () => {
  const link = '#/run?servers=3&do=set-x-1@400ms,time-out-C1@415ms';
  const { output } = await runCliInMemory(['why', link, '--about', 'C1', '--at', '900ms'], {});
  expect(output.split('\n\n')[0]).toMatchInlineSnapshot(`
    "C1 sent x=1 and got no reply. In fact: committed.
    x=1 is committed as entry 1.
    Since 415 ms, 1 of 1 command has ended unsuccessfully: 1 got no reply in time."
  `);
});
