import type { Scenario } from '#scenario/types.ts';

const submit = (at: number, client: string, command: string, server: string) =>
  ({ at, do: 'submit', client, command, server }) as const;

/**
 * The deposed S1 answers a read with an old value, which only an unconfirmed write explains. With 16 unconfirmed
 * additions, there are too many orders to tell whether the later read at S2 fits.
 */
export const TOO_MANY_ORDERS: Scenario = {
  raftlight: 1,
  servers: 3,
  clients: 3,
  raft: { clientTimeoutMs: 9000, noOpOnElection: true, reads: 'readIndex' },
  broken: ['answerBeforeRound'],
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [100], S2: [300, 300, 300], S3: [9000] } },
  actions: [
    submit(200, 'C1', 'set x 3', 'S1'),
    { at: 400, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    submit(1200, 'C2', 'set x 9', 'S2'),
    submit(1400, 'C1', 'set x 3', 'S1'),
    submit(1500, 'C3', 'get x', 'S1'),
    ...Array.from({ length: 16 }, (_, index) => submit(1600, 'C1', `add x ${2 ** (index + 4)}`, 'S1')),
    submit(1700, 'C2', 'get x', 'S2'),
  ],
};
