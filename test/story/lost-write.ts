import type { Scenario } from '#scenario/types.ts';

/** S1 appends y=3 as entry 2 while it is in the minority. S3 commits z=4 there, and later replaces y=3. */
export const LOST_WRITE: Scenario = {
  raftlight: 1,
  servers: 5,
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [20], S3: Array.from({ length: 20 }, () => 150) } },
  actions: [
    { at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' },
    {
      at: 300,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    { at: 310, do: 'submit', client: 'C1', server: 'S1', command: 'set y 3' },
    { at: 600, do: 'submit', client: 'C1', server: 'S3', command: 'set z 4' },
    { at: 800, do: 'healAll' },
  ],
};
