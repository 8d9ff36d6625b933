import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { SWITCHES, type Switch } from '#raft/switches.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';

/** A random stream of its own, independent of the swarm's. */
const STREAM = 20;

function sampleSwitch(choice: Switch, random: RandomStream): boolean | number | string {
  if (choice.kind === 'flag') return random.chance(50);
  if (choice.kind === 'choice') return random.pick(choice.options);
  // Prefer small limits, which a short run can reach. It would never reach most of the range.
  return random.pick([choice.absent, choice.least, Math.min(choice.most, choice.least + random.between(1, 12))]);
}

/** The switches and broken rules that both engines support. */
export interface SupportedFeatures {
  readonly switches: string[];
  readonly broken: BrokenRuleName[];
}

/**
 * Samples a scenario in which every setting varies, up to three rules are broken, and faults and commands are random.
 */
export function sampleScenario(seed: number, known: SupportedFeatures): unknown {
  const random = new RandomStream(seed, STREAM);
  const lowMs = random.between(100, 300);
  const switches = Object.entries(SWITCHES).filter(([name]) => known.switches.includes(name));
  const raft = Object.fromEntries(switches.map(([name, choice]) => [name, sampleSwitch(choice, random)]));
  const broken = new Set(Array.from({ length: random.pick([0, 1, 1, 2, 3]) }, () => random.pick(known.broken)));
  const servers = random.weighted([
    [40, 3],
    [40, 5],
    [20, random.between(1, 7)],
  ]);
  const settings = {
    raftlight: 1,
    seed,
    servers,
    clients: random.between(1, 3),
    raft: { ...raft, electionTimeoutMs: [lowMs, 2 * lowMs], heartbeatMs: Math.floor(lowMs / random.between(2, 5)) },
    ...(broken.size > 0 && { broken: [...broken] }),
    network: {
      latencyMs: [1, random.between(2, 20)],
      lossPercent: random.pick([0, 0, 1, 10]),
      duplicatePercent: random.pick([0, 0, 1, 10]),
    },
    disks: { writeMs: random.pick([0, 2, 8]) },
    ...(random.chance(30) && { clocks: { S1: { ratePpm: random.between(900_000, 1_100_000) } } }),
  };
  const parsed = parseScenario(settings);
  if (!parsed.ok) throw new Error(`seed ${seed}: ${JSON.stringify(parsed.error)}`);
  // Some broken rules make messages multiply without bound, so faults and commands are sampled on a cluster without
  // broken rules.
  const spec = { ...scenarioToSpec(parsed.value), broken: [] };
  return { ...settings, actions: runSwarm(seed, () => spec).spec.actions.map(scheduledActionToJson) };
}
