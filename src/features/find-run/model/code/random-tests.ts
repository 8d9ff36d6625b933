import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import { US_PER_MS } from '#base/time.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { toServerProgram } from '#scenario/code.ts';
import type { Scenario } from '#scenario/types.ts';
import { crash, heal, partition, restart, send, type TimedAction, takeSnapshot } from './actions.ts';
import { expectRecovery } from './expectations.ts';
import type { CodeFinding } from './finding.ts';
import { findFailure } from './monitored-run.ts';
import type { Observations } from './observations.ts';
import { explainStall, playTest, TEST_LIMIT_SECONDS } from './play-test.ts';
import type { CodeSubject } from './subject.ts';

/**
 * Random tests have timed faults and commands, after which the cluster must recover. The program's own timers drive
 * them, so they fit any design.
 */
export interface RandomTest {
  readonly setup: Scenario;
  /** Each incident includes its own repair, so any of them can be left out. */
  readonly incidents: readonly Incident[];
}

type Incident = readonly TimedAction[];

const FIRST_INCIDENT_MS = 150;
const LAST_INCIDENT_MS = 1700;
const REPAIRED_MS = 2000;
const GAPS_MS = [1, 5, 20, 60, 150, 250];
const DURATIONS_MS = [2, 40, 200, 400, 700];

const RELIABLE_LINK = { latencyMs: [1, 10], lossPercent: 0, duplicatePercent: 0 } as const;
const UNRELIABLE_LINK = { latencyMs: [1, 400], lossPercent: 10, duplicatePercent: 40 } as const;

/**
 * The key that a client keeps writing after the repairs, since a leader may need a new entry to commit the old ones.
 */
const PROBE_KEY = 'done';
const PROBE_INTERVAL_MS = 250;

/** Generates a random test. The same seed and number give the same one. */
export function drawRandomTest({ code, raft }: CodeSubject, seed: number, number: number): RandomTest {
  const random = new RandomStream(seed, number);
  const count = random.pick([2, 3, 3, 3, 3, 4, 5]);
  const servers = Array.from({ length: count }, (_, index) => `S${index + 1}`);
  const hasSnapshots = toServerProgram({ code, raft }).code?.hasSnapshots === true;

  const incidents: Incident[] = [];
  for (let at = FIRST_INCIDENT_MS; at < LAST_INCIDENT_MS; at += random.pick(GAPS_MS))
    incidents.push(drawIncident(at, servers, hasSnapshots, random));

  // A bare majority must be enough.
  const minority = servers.slice(0, Math.floor((count - 1) / 2));
  if (random.chance(40)) incidents.push(minority.map((server) => crash(REPAIRED_MS, server)));

  const setup: Scenario = {
    raftlight: 1,
    servers: count,
    seed: random.between(1, 1_000_000),
    network: { latencyMs: RELIABLE_LINK.latencyMs },
    raft: { ...raft, clientRetries: 0 },
    code,
  };
  return { setup, incidents };
}

function drawIncident(at: number, servers: readonly string[], hasSnapshots: boolean, random: RandomStream): Incident {
  const end = Math.min(REPAIRED_MS, at + random.pick(DURATIONS_MS));
  const server = random.pick(servers);
  const others = servers.filter((other) => other !== server);
  const snapshot = hasSnapshots ? 4 : 0;

  switch (random.weightedKey({ commands: 9, crash: 4, isolateLeader: 3, partition: 2, link: 3, disk: 2, snapshot })) {
    case 'commands': {
      const receiver = random.chance(70) ? 'leader' : server;
      const count = random.pick([1, 1, 2, 5]);
      return Array.from({ length: count }, (_, index) => send(at + index, drawCommand(random), receiver));
    }
    case 'crash':
      return [crash(at, server), restart(end, server)];
    case 'isolateLeader':
      return [partition(at, ['leader'], servers), heal(end)];
    case 'partition': {
      const companions = random.between(0, others.length - 1);
      return [partition(at, [server, ...others.slice(0, companions)], others.slice(companions)), heal(end)];
    }
    case 'link': {
      const link = { do: 'setLink', from: server, to: random.pick(others), both: random.chance(50) } as const;
      return [
        { at, ...link, ...UNRELIABLE_LINK },
        { at: end, ...link, ...RELIABLE_LINK },
      ];
    }
    case 'disk':
      return [
        { at, do: 'setDisk', server, writeMs: random.pick([20, 100]) },
        { at: end, do: 'setDisk', server },
      ];
    case 'snapshot':
      return [takeSnapshot(at, random.pick(['leader', server]))];
  }
}

function drawCommand(random: RandomStream): string {
  const key = random.pick(['x', 'y']);
  const value = random.between(1, 9);
  return random.pick([`set ${key} ${value}`, `add ${key} ${value}`, `get ${key}`]);
}

export function toScenario({ setup, incidents }: RandomTest): Scenario {
  const until = REPAIRED_MS + TEST_LIMIT_SECONDS * 1000;
  const probe = { ...send(REPAIRED_MS, `set ${PROBE_KEY} 1`, 'leader'), every: PROBE_INTERVAL_MS, until };
  return { ...setup, actions: [...incidents.flat().sort((a, b) => a.at - b.at), probe] };
}

/** Plays only a test's incidents, for code that is known to stall. Yields once per event. */
export function playIncidents(test: RandomTest, observations: Observations): Job<CodeFinding | null> {
  const maxSteps = 5000;
  return findFailure(toScenario(test), maxSteps, REPAIRED_MS * US_PER_MS, observations);
}

/** Returns a violation, a crash, or a stall from which Raft recovers. Yields once per event. */
export function* playRandomTest(test: RandomTest, observations?: Observations): Job<CodeFinding | null> {
  const scenario = toScenario(test);
  const expectation = expectRecovery(REPAIRED_MS * US_PER_MS, PROBE_KEY);

  const own = yield* playTest(scenario, expectation, observations);
  if (own.failure !== null || own.stall === null) return own.failure;
  return explainStall(own, yield* playTest(omit(scenario, 'code'), expectation));
}

/** Removes the incidents without which the code stalls too. */
export function* shrinkStall(test: RandomTest, stall: CodeFinding): Job<CodeFinding> {
  let { incidents } = test;
  let plainest = stall;

  for (const incident of test.incidents.toReversed()) {
    const others = incidents.filter((other) => other !== incident);
    const finding = yield* playRandomTest({ ...test, incidents: others });
    if (finding?.kind !== 'stuck') continue;

    incidents = others;
    plainest = finding;
  }
  return plainest;
}
