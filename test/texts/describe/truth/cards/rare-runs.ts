import { editCode } from '../../../../languages/code/programs.ts';

/** Runs for the card sentences that random runs do not produce. S1 leads term 1 from about 50 ms on. */

function withActions(raft: object, actions: readonly object[], more: object = {}): object {
  return {
    raftlight: 1,
    servers: 3,
    network: { latencyMs: 10 },
    timers: { scriptMs: { S1: [20] } },
    raft,
    actions,
    ...more,
  };
}

const act = (at: number, what: string, server: string, more: object = {}) => ({ at, do: what, server, ...more });
const submit = (at: number, command: string, server = 'S1') => act(at, 'submit', server, { client: 'C1', command });
const cut = (at: number, from: string, to: string) => ({ at, do: 'cut', from, to });
const setLatency = (at: number, from: string, to: string, latencyMs: number) => ({
  at,
  do: 'setLink',
  from,
  to,
  both: false,
  latencyMs,
});
const heal = (at: number) => ({ at, do: 'healAll' });

/** S1 starts as the leader of term 1 with two entries, which only S3 has too. */
const LED_FROM_THE_START = {
  servers: [
    {
      id: 'S1',
      state: { currentTerm: 1, votedFor: 'S1', role: 'leader', votes: ['S1', 'S3'], log: [1, 1], commitIndex: 2 },
    },
    { id: 'S2', state: { currentTerm: 1 } },
    { id: 'S3', state: { currentTerm: 1, votedFor: 'S1', log: [1, 1] } },
  ],
};

const lead = (id: string, currentTerm: number, entryTerm: number) => ({
  id,
  state: {
    currentTerm,
    votedFor: id,
    role: 'leader',
    votes: [id, 'S4', 'S5', 'S6'],
    log: [entryTerm],
    nextIndex: { S7: 1 },
  },
});

/** The leaders of terms 1 and 3 have the same entry, and that of term 2 has another. S7 has heard from none of them. */
const THREE_LEADERS = {
  servers: [
    lead('S1', 1, 1),
    lead('S2', 2, 2),
    lead('S3', 3, 1),
    ...['S4', 'S5', 'S6'].map((id) => ({ id, state: { currentTerm: 3, votedFor: 'S3' } })),
    { id: 'S7' },
  ],
};

export const RARE_RUNS: Readonly<Record<string, object>> = {
  'actions that only a user takes': withActions({}, [
    act(300, 'setClock', 'S1', { ratePpm: 1_100_000 }),
    act(301, 'setClock', 'S1', { jumpMs: 10 }),
    act(302, 'setClock', 'S1', { jumpMs: -10 }),
    act(303, 'setDisk', 'S1', { hangs: true }),
    act(304, 'setDisk', 'S1', { writeMs: 5 }),
    act(305, 'setDisk', 'S1'),
    act(306, 'setSwitches', 'S1', { preVote: true }),
    act(340, 'edit', 'S2', { votedFor: null }),
    act(350, 'edit', 'S2', { commitIndex: 999 }),
    act(360, 'join', 'S4'),
  ]),
  'orders that cannot be followed': withActions({}, [
    submit(1, 'set x 1', 'leader'),
    act(100, 'snapshot', 'S1'),
    act(110, 'removeServer', 'S1', { remove: 'S3' }),
    act(120, 'transfer', 'S1', { to: 'S2' }),
    submit(130, 'set x 1'),
    act(200, 'snapshot', 'S1'),
    act(210, 'snapshot', 'S1'),
    act(220, 'crash', 'S3'),
    act(230, 'snapshot', 'S3'),
  ]),
  'shortened requests': withActions(
    {},
    [
      { at: 1, do: 'fireTimer', server: 'S1', timer: 'heartbeat' },
      { at: 2, do: 'shorten', message: 'S1>S2#1', keep: 1 },
      { at: 2, do: 'shorten', message: 'S1>S3#1', keep: 0 },
    ],
    {
      servers: [
        {
          id: 'S1',
          state: {
            currentTerm: 1,
            votedFor: 'S1',
            role: 'leader',
            votes: ['S1', 'S2'],
            log: [1, 1],
            nextIndex: { S2: 1, S3: 1 },
          },
        },
        { id: 'S2', state: { currentTerm: 1, votedFor: 'S1' } },
        { id: 'S3' },
      ],
    },
  ),
  'a wiped disk': withActions({ noOpOnElection: true, catchUpBeforeVote: true }, [
    act(500, 'wipe', 'S3'),
    act(510, 'restart', 'S3'),
    act(511, 'fireTimer', 'S2', { timer: 'election' }),
  ]),
  'a wiped follower of a leader that stays': withActions({ noOpOnElection: true, catchUpBeforeVote: true }, [
    act(300, 'wipe', 'S3'),
    act(310, 'restart', 'S3'),
  ]),
  'transfers that end early': withActions(
    { leadershipTransfer: true, membership: 'single', reads: 'lease', stickiness: true },
    [
      act(90, 'transfer', 'S2', { to: 'S3' }),
      cut(100, 'S1', 'S3'),
      submit(105, 'set x 1'),
      act(140, 'transfer', 'S1', { to: 'S3' }),
      act(145, 'transfer', 'S1', { to: 'S1' }),
      act(150, 'transfer', 'S1', { to: 'S3' }),
      submit(152, 'set x 2'),
      act(155, 'removeServer', 'S2', { remove: 'S3' }),
      act(160, 'transfer', 'S1', { to: 'S2' }),
      submit(161, 'get x'),
      heal(170),
    ],
  ),
  'a transfer that times out': withActions({ leadershipTransfer: true }, [
    act(100, 'crash', 'S3'),
    act(140, 'transfer', 'S1', { to: 'S3' }),
  ]),
  'a new server that does not catch up': withActions({ membership: 'single', catchUpRounds: 1, noOpOnElection: true }, [
    act(100, 'join', 'S4'),
    act(101, 'crash', 'S4'),
    act(110, 'addServer', 'S1', { add: 'S4' }),
    act(120, 'removeServer', 'S1', { remove: 'S3' }),
  ]),
  'a retry whose last attempt is refused': withActions({ clientRetries: 1 }, [
    submit(100, 'add x 1'),
    act(105, 'crash', 'S2'),
    act(105, 'crash', 'S3'),
    act(120, 'crash', 'S1'),
    act(130, 'restart', 'S1'),
    act(140, 'retry', 'S1', { client: 'C1' }),
  ]),
  'a read before the first lease': withActions(
    { reads: 'lease', stickiness: true },
    [submit(0, 'get x')],
    LED_FROM_THE_START,
  ),
  'a rejection that arrives after the repair': withActions(
    {},
    [act(1, 'fireTimer', 'S1', { timer: 'heartbeat' }), setLatency(2, 'S2', 'S1', 400), setLatency(15, 'S2', 'S1', 10)],
    LED_FROM_THE_START,
  ),
  'a TimeoutNow that arrives after new entries': withActions({ leadershipTransfer: true }, [
    setLatency(139, 'S1', 'S2', 100),
    act(140, 'transfer', 'S1', { to: 'S2' }),
    setLatency(141, 'S1', 'S2', 10),
    act(142, 'transfer', 'S1', { to: 'S1' }),
    submit(143, 'set x 1'),
  ]),
  'a TimeoutNow for a second leader': withActions({ leadershipTransfer: true }, [
    act(140, 'transfer', 'S1', { to: 'S2' }),
    act(149, 'edit', 'S2', { role: 'leader' }),
  ]),
  'a TimeoutNow for a learner': withActions({ leadershipTransfer: true, membership: 'single', noOpOnElection: true }, [
    act(100, 'demote', 'S1', { voter: 'S3' }),
    act(200, 'decide', 'S1', { rule: 'transferTargetRule', answer: true }),
    act(201, 'transfer', 'S1', { to: 'S3' }),
  ]),
  'a transfer whose target is removed': withActions(
    { leadershipTransfer: true, membership: 'joint', catchUpRounds: 1, noOpOnElection: true },
    [
      act(90, 'crash', 'S3'),
      act(100, 'join', 'S4'),
      act(110, 'changeConfiguration', 'S1', { voters: ['S1', 'S2', 'S4'] }),
      act(111, 'transfer', 'S1', { to: 'S3' }),
    ],
  ),
  'a vote request from before a disk was wiped': withActions({ noOpOnElection: true, catchUpBeforeVote: true }, [
    setLatency(1, 'S2', 'S3', 800),
    act(25, 'fireTimer', 'S2', { timer: 'election' }),
    act(300, 'wipe', 'S3'),
    act(310, 'restart', 'S3'),
  ]),
  'a request that arrives after its reply is forgotten': withActions({ sessions: 'sessions', clientRetries: 3 }, [
    submit(100, 'add x 1'),
    setLatency(299, 'C1', 'S1', 400),
    submit(300, 'add x 2'),
    setLatency(301, 'C1', 'S1', 10),
    act(310, 'retry', 'S1', { client: 'C1' }),
    submit(400, 'add x 3'),
  ]),
  'a crash before a reply has left': withActions({ commandWorkMs: 50 }, [
    submit(100, 'set x 1'),
    act(150, 'crash', 'S1'),
  ]),
  'a chunk that arrives after a restart and a late first chunk': withActions({ snapshotChunk: 1 }, [
    act(60, 'crash', 'S3'),
    ...['a', 'b', 'c', 'd'].map((key) => submit(100, `set ${key} 1`)),
    act(200, 'snapshot', 'S1'),
    setLatency(285, 'S1', 'S3', 98),
    setLatency(295, 'S1', 'S3', 10),
    act(300, 'restart', 'S3'),
    act(385, 'crash', 'S3'),
    act(386, 'restart', 'S3'),
  ]),
  'an entry that is replaced and comes back during its write': withActions(
    {},
    [setLatency(1, 'S2', 'S7', 12), setLatency(1, 'S3', 'S7', 14)],
    { ...THREE_LEADERS, timers: {}, disks: { servers: { S7: 100 } } },
  ),
  'code that fails': withActions({}, [], { code: editCode({ 'election.role': 'role = 1' }) }),
};
