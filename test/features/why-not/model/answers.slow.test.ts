import { expect, it } from 'vitest';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../../english.ts';
import { runCliInMemory } from '../../../package/cli/memory-io.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { anyOf, patternOf, startingWith } from '../../../text-patterns.ts';
import { answerInWords } from './judge.ts';

/** Outages that the random generator does not make. S1 leads first. */

const load = (every = 100) => ({
  at: 400,
  every,
  until: 20_000,
  do: 'submit',
  client: 'C1',
  command: 'add n 1',
  server: 'leader',
});
const on = (what: string, at: number, ...servers: string[]) => servers.map((server) => ({ at, do: what, server }));
const cut = (from: string, to: string, at = 800, both = true) => ({ at, do: 'cut', from, to, both });
const hang = (server: string) => ({ at: 800, do: 'setDisk', server, hangs: true });
const handOver = (to: string) => ({ at: 1000, every: 25, until: 20_000, do: 'transfer', server: 'leader', to });
const change = (...voters: string[]) => ({ at: 1000, do: 'changeConfiguration', server: 'S1', voters });
const transfers = { leadershipTransfer: true };
const single = { membership: 'single', noOpOnElection: true };
const joint = { membership: 'joint', noOpOnElection: true };
const slowTimeouts = { electionTimeoutMs: [1500, 1800] };
const ask = (command: string, server: string, ...times: number[]) =>
  times.map((at) => ({ at, do: 'submit', client: 'C1', command, server }));
const three = ['S1', 'S2', 'S3'];

type Outage = readonly [name: string, scenario: object, options: string];

const OUTAGES: readonly Outage[] = [
  [
    'a transfer to a crashed server',
    { raft: transfers, actions: [load(), ...on('crash', 800, 'S2'), handOver('S2')] },
    '--at 3s',
  ],
  ['a leader with too much work', { raft: { commandWorkMs: 40 }, actions: [load(20)] }, '--at 3s'],
  [
    'a joint configuration without its new half',
    {
      servers: 5,
      configuration: three,
      raft: joint,
      actions: [...on('crash', 800, 'S4', 'S5'), change('S2', 'S4', 'S5')],
    },
    '--at 3s',
  ],
  [
    'a leader whose heartbeats pass its hanging disk',
    { raft: { heartbeatsPassDisk: true, preVote: true }, actions: [load(), hang('S1')] },
    '--at 3s',
  ],
  [
    'a reply that a cut connection loses',
    {
      actions: [cut('S1', 'C1', 500, false), { at: 600, do: 'submit', client: 'C1', server: 'S1', command: 'set a 1' }],
    },
    '--at 900ms --about C1',
  ],
  [
    'a candidate with a shorter log',
    {
      actions: [
        ...on('crash', 300, 'S2', 'S3').slice(0, 1),
        load(),
        ...on('crash', 900, 'S1'),
        ...on('restart', 1000, 'S2'),
      ],
    },
    '--at 1010ms --about S2',
  ],
  [
    'a server that uses its committed configuration',
    {
      servers: 2,
      raft: single,
      broken: ['useCommittedConfiguration'],
      network: { latencyMs: 5 },
      actions: [{ at: 600, do: 'removeServer', server: 'S1', remove: 'S1' }, ...on('crash', 607, 'S1')],
    },
    '--at 2s --about S2',
  ],
  [
    'a restarted leader that finishes its own removal',
    {
      servers: 2,
      raft: joint,
      network: { latencyMs: 5 },
      timers: { scriptMs: { S1: [100] } },
      actions: [
        { at: 600, do: 'removeServer', server: 'S1', remove: 'S1' },
        cut('S1', 'S2', 612, false),
        ...on('crash', 613, 'S1'),
        { at: 614, do: 'healAll' },
        ...on('restart', 614, 'S1'),
      ],
    },
    '--at 620ms',
  ],
  [
    'a transfer to a frozen server',
    { raft: transfers, actions: [load(), ...on('pause', 800, 'S3'), handOver('S3')] },
    '--at 3s',
  ],
  [
    'a transfer to a server that is cut off',
    {
      servers: 5,
      raft: { ...transfers, preVote: true },
      actions: [load(), ...['S1', 'S2', 'S3', 'S4'].map((server) => cut(server, 'S5')), handOver('S5')],
    },
    '--at 3s',
  ],
  [
    'a transfer to a server whose disk hangs',
    { raft: transfers, actions: [load(), hang('S3'), handOver('S3')] },
    '--at 3s',
  ],
  ['slight overload', { raft: { commandWorkMs: 24 }, actions: [load(20)] }, '--at 1s'],
  ['overload by the work for each follower', { servers: 7, raft: { entryWorkMs: 5 }, actions: [load(15)] }, '--at 3s'],
  [
    'overload by two clients together',
    { clients: 2, raft: { commandWorkMs: 30 }, actions: [load(40), { ...load(40), at: 420, client: 'C2' }] },
    '--at 3s',
  ],
  [
    'a joint configuration without its old half',
    {
      servers: 5,
      configuration: three,
      raft: joint,
      actions: [change('S1', 'S4', 'S5'), ...on('crash', 1001, 'S2', 'S3')],
    },
    '--at 3s',
  ],
  [
    'a joint configuration that is cut off from its new half',
    {
      servers: 5,
      configuration: three,
      raft: joint,
      actions: [{ at: 800, do: 'partition', groups: [three, ['S4', 'S5']] }, change('S1', 'S4', 'S5')],
    },
    '--at 3s',
  ],
  [
    'a second voter that never runs',
    {
      servers: 2,
      configuration: ['S1'],
      raft: single,
      actions: [...on('crash', 500, 'S2'), { at: 1000, do: 'addServer', server: 'S1', add: 'S2' }],
    },
    '--at 3s',
  ],
  [
    'only a learner is left beside the leader',
    {
      servers: 3,
      configuration: ['S1', 'S2'],
      raft: single,
      actions: [{ at: 500, do: 'addLearner', server: 'S1', add: 'S3' }, ...on('crash', 900, 'S2')],
    },
    '--at 3s',
  ],
  [
    'a learner that does not lead',
    {
      servers: 3,
      configuration: ['S1', 'S2'],
      raft: single,
      actions: [{ at: 500, do: 'addLearner', server: 'S1', add: 'S3' }],
    },
    '--at 2s --about S3',
  ],
  ['a crash and a cut together', { actions: [...on('crash', 800, 'S3'), cut('S1', 'S2')] }, '--at 3s'],
  [
    'crashes that hide a partition',
    { actions: [...on('crash', 800, 'S2', 'S3'), { at: 800, do: 'partition', groups: [['S1'], ['S2'], ['S3']] }] },
    '--at 3s',
  ],
  [
    'a crash, a freeze and a hanging disk together',
    { servers: 5, actions: [...on('crash', 800, 'S3'), ...on('pause', 800, 'S4'), hang('S5'), load()] },
    '--at 3s',
  ],
  [
    'two emptied disks that may not vote',
    {
      raft: { catchUpBeforeVote: true },
      actions: [load(), ...on('wipe', 800, 'S1', 'S2'), ...on('restart', 900, 'S1', 'S2')],
    },
    '--at 3s',
  ],
  [
    'a request that a cut connection loses',
    {
      actions: [cut('C1', 'S1', 500, false), { at: 600, do: 'submit', client: 'C1', server: 'S1', command: 'set a 1' }],
    },
    '--at 900ms --about C1',
  ],
  [
    'a reply that is dropped',
    {
      actions: [
        { at: 600, do: 'submit', client: 'C1', server: 'S1', command: 'set a 1' },
        { when: { type: 'Applied', server: 'S1' }, do: 'drop', message: 'S1>C1#1' },
      ],
    },
    '--at 900ms --about C1',
  ],
  [
    'a request to a frozen follower',
    { actions: [...on('pause', 500, 'S2'), { at: 600, do: 'submit', client: 'C1', server: 'S2', command: 'set a 1' }] },
    '--at 900ms --about C1',
  ],
  [
    'a request to a leader in a minority',
    {
      actions: [
        cut('S1', 'S2', 590),
        cut('S1', 'S3', 590),
        { at: 600, do: 'submit', client: 'C1', server: 'S1', command: 'set a 1' },
      ],
    },
    '--at 700ms --about C1',
  ],
  [
    'stopped election timers after a crash',
    {
      actions: [
        ...['S2', 'S3'].map((server) => ({ at: 700, do: 'freezeTimer', server, timer: 'election' })),
        ...on('crash', 800, 'S1'),
      ],
    },
    '--at 3s',
  ],
  [
    'a vote that a custom rule refuses',
    {
      servers: [
        { id: 'S1', state: { currentTerm: 4, log: [1, 1, 1] } },
        { id: 'S2', state: { currentTerm: 4, log: [1, 3] } },
      ],
      rules: { vote: 'lastLogTerm >= myLastLogTerm && lastLogIndex >= myLastLogIndex' },
    },
    '--at 1s --about S2',
  ],
  [
    'a vote that the user has forced',
    { actions: [{ at: 10, do: 'decide', server: 'S3', rule: 'voteRule', answer: false }] },
    '--at 20ms --about S1',
  ],
  [
    'an election that a custom rule makes harder',
    { rules: { win: 'votes == servers' }, actions: on('crash', 50, 'S3') },
    '--at 1s --about S1',
  ],
  [
    'an entry that a custom rule does not commit',
    {
      servers: 5,
      rules: { commit: 'copies >= 4 && entryTerm == currentTerm' },
      actions: [...on('pause', 300, 'S4', 'S5'), { ...load(), until: 400 }],
    },
    '--at 800ms --about 1',
  ],
  [
    'an entry whose leader has yet to be elected',
    { servers: ['S1', 'S2', 'S3'].map((id) => ({ id, state: { currentTerm: 2, log: [2] } })) },
    '--at 50ms --about 1',
  ],
  [
    'timeouts that are rounded to one value',
    { network: { latencyMs: 5 }, timers: {}, raft: { electionTimeoutMs: [200, 280], timeoutStepMs: 100 } },
    '--at 2s',
  ],
  [
    'a majority that needs a follower which is far behind',
    {
      servers: [
        ...['S1', 'S2'].map((id) => ({ id, state: { currentTerm: 1, log: new Array<number>(500).fill(1) } })),
        { id: 'S3' },
      ],
      raft: { maxEntriesPerAppend: 2, conflictHint: true },
      actions: [...on('crash', 300, 'S2'), load()],
    },
    '--at 2s',
  ],
  [
    'sessions that expire between commands',
    { raft: { sessions: 'sessions', sessionTimeoutMs: 5 }, actions: [load(250)] },
    '--at 2s',
  ],
  ['clients that give up too soon', { raft: { clientTimeoutMs: 25 }, actions: [load()] }, '--at 2s'],
  [
    'a wipe that the leader does not learn of',
    { actions: [load(), ...on('wipe', 800, 'S2'), ...on('restart', 900, 'S2'), ...on('crash', 1000, 'S3')] },
    '--at 2s',
  ],
  [
    'a partition whose larger side loses a server',
    {
      servers: 5,
      actions: [
        {
          at: 300,
          do: 'partition',
          groups: [
            ['S1', 'S2'],
            ['S3', 'S4', 'S5'],
          ],
        },
        ...on('crash', 900, 'S4'),
      ],
    },
    '--at 1s',
  ],
  [
    'a client that always asks a server outside the cluster',
    { servers: 4, configuration: ['S2', 'S3', 'S4'], actions: [{ ...load(), server: 'S1' }] },
    '--at 2s',
  ],
  [
    'a repair of a log that takes long without conflict hints',
    {
      servers: [2, 1].map((term, index) => ({
        id: `S${index + 1}`,
        state: { currentTerm: 2, log: new Array<number>(300).fill(term) },
      })),
    },
    '--at 2s',
  ],
  [
    'an overload whose last command has just been sent',
    { raft: { commandWorkMs: 40 }, actions: [{ ...load(20), until: 1000 }] },
    '--at 1s',
  ],
  ['two rivals in an idle cluster', { actions: [cut('S1', 'S3')] }, '--at 2s'],
  [
    'more faults than a set may have',
    { servers: 7, actions: on('crash', 800, 'S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7') },
    '--at 1s',
  ],
  ['a first election that long timeouts put off', { timers: {}, raft: { electionTimeoutMs: [2500, 4000] } }, '--at 2s'],
  [
    'a first election that scripted timeouts put off',
    { servers: 2, timers: { scriptMs: { S1: [2400], S2: [2900] } } },
    '--at 2300ms',
  ],
  [
    'a slow failover that is nearly over, but not an earlier crash',
    {
      raft: slowTimeouts,
      actions: [...on('crash', 300, 'S2'), ...on('restart', 400, 'S2'), ...on('crash', 2000, 'S1')],
    },
    '--at 3400ms',
  ],
  [
    'a leader that an initial message deposes',
    {
      servers: ['S1', 'S2', 'S3'].map((id) => ({ id, state: { currentTerm: id === 'S2' ? 7 : 0, down: id === 'S2' } })),
      raft: slowTimeouts,
      network: { links: [{ from: 'S2', to: 'S1', scriptMs: [1200] }] },
      messages: [{ from: 'S2', to: 'S1', term: 7, type: 'RequestVoteRequest' }],
    },
    '--at 2s',
  ],
  [
    'one transfer that takes long to give up',
    {
      raft: { ...transfers, ...slowTimeouts },
      actions: [...on('crash', 500, 'S2'), { at: 1000, do: 'transfer', server: 'S1', to: 'S2' }],
    },
    '--at 2s',
  ],
  [
    'a read that waits for the first write of a term',
    { raft: { reads: 'readIndex', clientTimeoutMs: 5000 }, actions: ask('get a', 'S1', 500) },
    '--at 1600ms',
  ],
  [
    'a client behind a slow link that has not given up',
    {
      raft: { clientTimeoutMs: 9000 },
      network: { links: [{ from: 'S1', to: 'C1', latencyMs: 3000 }] },
      actions: ask('set a 1', 'S1', 400, 700),
    },
    '--at 2s',
  ],
  [
    'commands that a fault has swallowed which is over',
    { actions: [cut('C1', 'S1', 500), ...ask('set a 1', 'S1', 600, 900), { at: 1950, do: 'healAll' }] },
    '--at 2s',
  ],
  [
    'a request to a crashed leader, which no election brings back',
    { actions: [...on('crash', 500, 'S1', 'S2'), ...ask('set a 1', 'S1', 600)] },
    '--at 900ms --about C1',
  ],
  [
    'a request to a frozen leader that has been replaced',
    { actions: [...on('pause', 500, 'S1'), cut('S2', 'S3', 500), ...ask('set a 1', 'S1', 600)] },
    '--at 1200ms --about C1',
  ],
  [
    'an entry whose only holder gets no votes',
    {
      servers: [[], [], [1]].map((log, index) => ({ id: `S${index + 1}`, state: { currentTerm: 1, log } })),
      actions: [...on('crash', 0, 'S2'), cut('S3', 'S1', 0, false)],
    },
    '--at 1s --about 1',
  ],
  [
    'a leader whose heartbeats do not go to a removed server',
    {
      servers: 5,
      raft: { ...single, preVote: true },
      actions: [{ at: 400, do: 'removeServer', server: 'S1', remove: 'S5' }, cut('S1', 'S3'), cut('S1', 'S4')],
    },
    '--at 2s',
  ],
  [
    'an entry under a frozen leader whose successor lacks votes',
    {
      servers: three.map((id) => ({ id, state: { currentTerm: 1, log: [1] } })),
      actions: [...on('pause', 300, 'S1'), cut('S2', 'S3', 300), ...on('pause', 900, 'S3')],
    },
    '--at 1500ms --about 1',
  ],
  ['a crash of the only voter', { configuration: ['S1'], raft: single, actions: on('crash', 800, 'S1') }, '--at 2s'],
  ['a cluster that works without a cause', { network: { lossPercent: 1 }, actions: [load()] }, '--at 450ms'],
];

it.each(OUTAGES)('explains %s', async (_, scenario, options) => {
  const file = { timers: { scriptMs: { S1: [100] } }, ...scenario };
  const { output, errors } = await runCliInMemory(`why a.json ${options}`, { 'a.json': file });
  expect(output + errors).toMatchSnapshot();
});

it('does not call an election failed while a vote is on its way behind its voter’s refusal', async () => {
  const deliver = (message: string, at: number) => ({ at, do: 'deliver', message });
  const timeOut = (at: number) => ({ at, do: 'fireTimer', server: 'S1', timer: 'election' });
  const actions = [timeOut(1), timeOut(2), deliver('S1>S2#2', 3), deliver('S1>S2#1', 4), deliver('S2>S1#2', 5)];
  const file = { servers: 2, network: { latencyMs: 10 }, actions };

  const { output } = await runCliInMemory('why a.json --at 6ms --about S1', { 'a.json': file });
  expect(output).not.toMatch(/failed|refused/);
  expect(output).toMatchSnapshot();
});

it('keeps the present of Figure 8 apart from its future', async () => {
  const { output } = await runCliInMemory('why scene:old-term-trap --at 315ms --about 2');
  expect(output).toMatchSnapshot();
  expect(output).not.toMatch(/S[2-5] is the leader|term 5/);
});

it('lists what it has tried if nothing helps', () => {
  // The entry is in a log that can never win, and is overwritten once its server hears from a leader.
  const servers = [[1], [2], [2]].map((log, index) => ({ id: `S${index + 1}`, state: { currentTerm: 2, log } }));
  const timeline = runTimeline({ raftlight: 1, servers, actions: on('pause', 0, 'S1') }, { atUs: 500_000 });
  const { paragraphs, report } = answerInWords(timeline, { kind: 'commit', index: 1, term: 1 });
  expect(paragraphs.join()).not.toMatch(patternOf(en.outages.causes.found));
  expect(report).toMatchObject({
    summary: expect.stringMatching(startingWith(anyOf(en.outages.trials.tried, en.outages.trials.exhausted))) as string,
    helping: [],
  });
  expect(report?.tried).toEqual(
    expect.arrayContaining([
      fillTemplate(en.actions.resume.repair, { server: 'S1' }),
      fillTemplate(en.actions.crash.repair, { server: 'S2' }),
    ]),
  );
});

it('names the clause of a safety rule that has failed', async () => {
  const scenario = {
    raft: { maxEntriesPerAppend: 1 },
    rules: { followerCommit: 'leaderCommit' },
    timers: { scriptMs: { S1: [100] } },
    actions: [...on('crash', 300, 'S2'), { ...load(20), until: 460 }, ...on('restart', 700, 'S2')],
  };
  const { output } = await runCliInMemory('run a.json --until 1s', { 'a.json': scenario });
  expect(output).toMatch(patternOf(en.findings.commitPastLog, { index: 4, lastLogIndex: 1 }));
});

it('counts a vote in flight, although its voter has moved on to a newer term', () => {
  const scenario = {
    raftlight: 1,
    servers: 3,
    network: { latencyMs: 10 },
    timers: { scriptMs: { S1: [20], S2: [1000], S3: [1000] } },
    actions: on('fireTimer', 32, 'S2', 'S3').map((action) => ({ ...action, timer: 'election' })),
  };
  const timeline = runTimeline(scenario, { atUs: 35_000 });
  const { conditions } = answerInWords(timeline, { kind: 'lead', server: 1 }, false);
  expect(conditions).toContain(
    fillTemplate(en.whyNotTexts.conditions.ballotSent, { voter: 'S2', vote: 'vote', candidate: 'S1' }),
  );
  expect(conditions.join()).not.toMatch(
    anyOf(en.whyNotTexts.conditions.nextElection, en.whyNotTexts.conditions.noNextElection),
  );
});

it('offers a switch as a workaround, but does not call it the cause', async () => {
  // S1 holds an entry of an older term, and nobody writes. Only a later leader's no-op would commit it.
  const servers = three.map((id) => ({ id, state: { currentTerm: 1, log: [1] } }));
  const file = { servers, clients: 0 };

  const { output } = await runCliInMemory('why a.json --at 50ms --about 1 --json', { 'a.json': file });
  const { causes, experiment } = JSON.parse(output) as { causes: object[]; experiment: { helping: string[] } };
  expect(experiment.helping).toEqual([fillTemplate(en.outages.repairs.switchOff, { name: 'noOpOnElection' })]);
  expect(causes).toEqual([]);
});

it('offers no remedy after which the entry stays uncommitted', async () => {
  const partition = {
    at: 300,
    do: 'partition',
    groups: [
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ],
  };
  const actions = [...on('crash', 290, 'S5'), partition, ...ask('set y 7', 'S1', 900), ...ask('set y 8', 'S2', 1900)];
  const file = { servers: 5, timers: { scriptMs: { S1: [100] } }, actions };

  const { output } = await runCliInMemory('why a.json --at 1s --about 1', { 'a.json': file });
  expect(output).not.toContain(fillTemplate(en.actions.restart.repair, { server: 'S5' }));
  expect(output).not.toContain(en.outages.trials.goal);
});
