import { RandomStream } from '#engine/safety/swarm/random-stream.ts';

/** The broken rules that clients can notice. */
const BROKEN_RULES = [
  'answerOnAppend',
  'answerByIndex',
  'failWhenDeposed',
  'filterWhenProposed',
  'answerBeforeRound',
  'skipReadBarrierCommit',
  'leaderCountsItself',
  'longerLogWins',
  'voteTwice',
  'forgetTailOnRestart',
] as const;

export const RUN_LENGTH_MS = 2400;

/** Returns a short run in which several clients write and read in every way, while the cluster splits and crashes. */
export function createRequestScenario(seed: number): object {
  const random = new RandomStream(seed);
  const servers = Array.from({ length: random.pick([3, 3, 5]) }, (_, index) => `S${index + 1}`);
  const clients = Array.from({ length: random.between(2, 4) }, (_, index) => `C${index + 1}`);
  const broken = random.chance(40) ? random.pick(BROKEN_RULES) : null;
  const sessions = broken === 'filterWhenProposed' ? 'sessions' : random.pick(['off', 'off', 'scanLog', 'sessions']);
  const pickTime = (): number => random.between(300, RUN_LENGTH_MS - 300);
  const actions: { readonly at: number; readonly [member: string]: unknown }[] = [];

  // The reference judges local reads by the order of the log, which a broken rule leaves undefined.
  const reads = broken === null ? ['log', 'readIndex', 'lease', 'local', 'local'] : ['log', 'readIndex', 'lease'];
  // A leader that answers on appending has no sum to return.
  const keys = broken === 'answerOnAppend' ? ['x'] : ['x', 'x', 'n'];
  for (let value = 1; value <= 14; value++) {
    const key = random.pick(keys);
    const server = random.chance(50) ? 'leader' : random.pick(servers);
    const submit = { at: pickTime(), do: 'submit', client: random.pick(clients), server };
    if (random.chance(45)) actions.push({ ...submit, command: `get ${key}`, read: random.pick(reads) });
    else actions.push({ ...submit, command: key === 'x' ? `set x ${value}` : 'add n 1' });
  }

  const cutAt = random.between(350, 900);
  const minority = servers.filter((_, index) => index < servers.length / 2 - 1);
  actions.push({ at: cutAt, do: 'partition', groups: [minority, servers.slice(minority.length)] });
  actions.push({ at: cutAt + random.between(400, 1100), do: 'healAll' });
  for (const server of [random.pick(servers), random.pick(servers)]) {
    const at = pickTime();
    actions.push({ at, do: 'crash', server }, { at: at + random.between(20, 400), do: 'restart', server });
  }
  actions.push({ at: pickTime(), do: 'retry', client: random.pick(clients) });

  return {
    raftlight: 1,
    seed,
    servers: servers.length,
    clients: clients.length,
    broken: broken === null ? [] : [broken],
    network: { latencyMs: [5, 25], lossPercent: random.pick([0, 5, 15]), duplicatePercent: random.pick([0, 0, 10]) },
    disks: { writeMs: random.pick([0, 0, 8]) },
    timers: { scriptMs: { S1: [20] } },
    raft: {
      clientTimeoutMs: random.pick([200, 500, 1000]),
      stickiness: true,
      noOpOnElection: random.chance(70),
      clientRetries: random.pick([0, 1, 3]),
      sessions,
      sessionLimit: sessions === 'sessions' ? random.pick([0, 1]) : 0,
      snapshotEntries: sessions === 'scanLog' || broken !== null ? 0 : random.pick([0, 0, 3]),
    },
    actions: actions.sort((a, b) => a.at - b.at),
  };
}
