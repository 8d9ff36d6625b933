import { unpackCode } from '#languages/code/model/packing/packed-code.ts';
import type { Scenario } from '#scenario/types.ts';

/** The frozen listing, since today's may change. */
const frozen = unpackCode([1, '']);
const RAFT_CODE = frozen.ok ? frozen.value : '';

/** S1 keeps an entry that conflicts with the new leader's, and applies it. */
export const WITHOUT_TRUNCATION: Scenario = {
  raftlight: 1,
  servers: 3,
  code: RAFT_CODE.replace('      log.deleteFrom(new.index)\n', ''),
  actions: [
    { at: 1, do: 'fireTimer', server: 'S1', timer: 'election' },
    { at: 70, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 75, do: 'submit', client: 'C1', command: 'set y 2', server: 'S1' },
    { at: 100, do: 'fireTimer', server: 'S2', timer: 'election' },
    { at: 160, do: 'submit', client: 'C1', command: 'set y 3', server: 'S2' },
    { at: 250, do: 'healAll' },
  ],
};

/** Has fractions, sorting and a persistent variable of its own in its hashed state. */
export const WITH_OWN_VARIABLES: Scenario = {
  ...WITHOUT_TRUNCATION,
  disks: { writeMs: 3 },
  code: RAFT_CODE.replace('  log = []\n', '  log = []\n  drawn = []\n')
    .replace('votedFor, log)', 'votedFor, log, drawn)')
    .replace('  electionTimer.start(randomTimeout())', '  drawn = sorted(drawn + [randomTimeout() / 7])\n  electionTimer.start(drawn[-1] * 9)'),
};
