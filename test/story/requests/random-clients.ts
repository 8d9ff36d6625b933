import { RandomStream } from '#engine/safety/swarm/random-stream.ts';

export const END_MS = 2000;

interface Action {
  readonly at: number;
  readonly [member: string]: unknown;
}

/** Returns requests and faults between two times. Each write has a value of its own. */
export function drawActions(random: RandomStream, servers: readonly string[], fromMs: number, toMs: number): Action[] {
  const pickTime = (): number => random.between(fromMs, toMs);
  const pickClient = (): string => random.pick(['C1', 'C2', 'C3']);
  const reads = random.pick([['local'], ['local', 'local', 'readIndex'], ['local', 'log', 'readIndex', 'lease']]);
  const actions: Action[] = [];

  for (let count = 0; count < 6; count++) {
    const at = pickTime();
    const write = `set x ${fromMs * 10 + count}`;
    actions.push({ at, do: 'submit', client: pickClient(), server: random.pick(['leader', 'S1']), command: write });
    // Reads close behind a write meet servers that have applied it, and others that have not.
    for (let delayMs = 40; delayMs < 200; delayMs += random.between(40, 120)) {
      const read = { command: 'get x', read: random.pick(reads) };
      actions.push({ at: at + delayMs, do: 'submit', client: pickClient(), server: random.pick(servers), ...read });
    }
  }

  const cutAt = pickTime();
  const alone = random.pick(['S1', 'S1', random.pick(servers)]);
  if (random.chance(70)) {
    actions.push({ at: cutAt, do: 'partition', groups: [[alone], servers.filter((server) => server !== alone)] });
    actions.push({ at: cutAt + random.between(300, 900), do: 'healAll' });
  }
  const [crashAt, crashed] = [pickTime(), random.pick(servers)];
  if (random.chance(40))
    actions.push({ at: crashAt, do: 'crash', server: crashed }, { at: crashAt + 200, do: 'restart', server: crashed });
  for (const order of ['timeOut', 'timeOut', 'retry'])
    actions.push({ at: pickTime(), do: order, client: pickClient() });
  return actions.sort((a, b) => a.at - b.at);
}

/** Returns a run under Raft's rules in which three clients write one key, and read it in every way. S1 leads first. */
export function createClientScenario(seed: number) {
  const random = new RandomStream(seed);
  const servers = Array.from({ length: random.pick([3, 3, 5]) }, (_, index) => `S${index + 1}`);
  const scenario = {
    raftlight: 1,
    seed,
    servers: servers.length,
    clients: 3,
    network: { latencyMs: [5, random.pick([15, 60])], lossPercent: random.pick([0, 0, 10]) },
    disks: { writeMs: random.pick([0, 0, 8]) },
    timers: { scriptMs: { S1: [20] } },
    raft: {
      clientTimeoutMs: random.pick([200, 1000]),
      clientRetries: random.pick([0, 0, 2]),
      stickiness: true,
      noOpOnElection: random.chance(60),
      sessions: random.pick(['off', 'off', 'sessions']),
    },
    actions: drawActions(random, servers, 300, 1500),
  };
  return { scenario, servers, random };
}
