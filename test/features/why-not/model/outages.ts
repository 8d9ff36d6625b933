import type { ClusterAction, ClusterSpec } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { sampleReachableState } from './brute-force.ts';
import {
  electionTimeoutsToUs,
  getMomentAtStep,
  isMajorityOfVoters,
  observeRunContinuation,
  type RunMoment,
} from './observed.ts';

/** A run whose last step is the moment to ask about. */
export interface RandomOutage {
  readonly kind: 'swarm' | 'plain' | 'removed' | 'lossy' | 'flapping';
  readonly timeline: Timeline;
}

const KINDS: readonly RandomOutage['kind'][] = [
  ...(['swarm', 'plain', 'removed'] as const),
  ...(['swarm', 'plain', 'lossy'] as const),
  ...(['swarm', 'plain', 'flapping'] as const),
];

/**
 * Generates a random cluster with enough faults that no leader keeps its majority. Every third one has an unusual
 * fault: a removed server, lossy links or flapping links.
 */
export function generateRandomOutage(seed: number): RandomOutage {
  const kind = KINDS[seed % KINDS.length] ?? 'plain';
  for (let attempt = 0; ; attempt++) {
    const attemptSeed = 100 * seed + attempt;
    const dice = new RandomStream(attemptSeed, 79);
    const until = { atUs: dice.between(1500, 4000) * 1000 };
    const timeline =
      kind === 'swarm' ? swarmOutage(attemptSeed, dice) : runTimeline(generateScenario(attemptSeed, kind, dice), until);
    if (isOutage(getMomentAtStep(timeline))) return { kind, timeline };
  }
}

/** False if the cluster has a leader that keeps its majority. */
function isOutage(moment: RunMoment): boolean {
  const { leaderPeriods, changes } = observeRunContinuation(moment, electionTimeoutsToUs(moment, 5));
  const [first] = leaderPeriods;
  if (first?.fromUs !== moment.world.nowUs || leaderPeriods.length > 1 || changes.size > 0) return true;
  // Count only the later responses, because the first ones may already have been in flight.
  return !isMajorityOfVoters(first.server, [first.server.id, ...first.followers.slice(first.followers.length / 2)]);
}

/** Takes a swarm run with random settings partway through its faults, and injects more faults at that step. */
function swarmOutage(seed: number, dice: RandomStream): Timeline {
  const { spec, world } = sampleReachableState(seed);
  const servers = world.hosts.filter(({ state }) => state.kind === 'server').map(({ address }) => address);
  const past = spec.actions.filter(({ place }) => 'afterStep' in place && place.afterStep < world.step);
  const now = Array.from({ length: dice.between(0, servers.length) }, () => ({
    place: { afterStep: world.step },
    action: sampleFault(dice, servers),
  }));
  const outage: ClusterSpec = { ...spec, actions: [...past, ...now] };
  return runTimeline(outage, { steps: world.step + now.length });
}

function sampleFault(dice: RandomStream, servers: readonly number[]): ClusterAction {
  const server = dice.pick(servers);
  const to = dice.pick(servers.filter((other) => other !== server).concat(servers.length === 1 ? servers : []));
  return dice.pick<ClusterAction>([
    { do: 'crash', server },
    { do: 'crash', server },
    { do: 'pause', server },
    { do: 'setDisk', server, speed: 'hangs' },
    { do: 'cut', from: server, to },
    { do: 'cut', from: server, to },
    { do: 'partition', groups: [[server], servers.filter((other) => other !== server)] },
  ]);
}

/**
 * Generates a scenario like a handwritten one: faults at about one second, often a busy client, and sometimes later
 * actions.
 */
export function generateScenario(seed: number, kind: RandomOutage['kind'], dice: RandomStream) {
  const servers = Array.from({ length: dice.pick([3, 3, 4, 5, 5, 7]) }, (_, place) => `S${place + 1}`);
  const flags = ['preVote', 'stickiness', 'checkQuorum'].map((flag) => [flag, dice.chance(25)] as const);
  const faults = kind === 'plain' ? dice.between(1, servers.length + 1) : dice.between(0, servers.length - 2);
  const load = { at: 400, every: 100, until: 30_000, do: 'submit', client: 'C1', command: 'add x 1' };
  const later = dice.pick([
    { do: 'healAll' },
    { do: 'restart', server: dice.pick(servers) },
    sampleScenarioFault(dice, servers),
  ]);
  const isEverywhere = kind === 'lossy' && dice.chance(60);
  return {
    raftlight: 1,
    seed,
    servers: servers.length,
    raft: { ...Object.fromEntries(flags), noOpOnElection: dice.chance(50), membership: dice.pick(['single', 'joint']) },
    network: { lossPercent: isEverywhere ? dice.between(30, 95) : dice.pick([0, 0, 0, 2]) },
    actions: [
      ...(dice.chance(60) ? [{ ...load, ...(dice.chance(70) && { server: 'leader' }) }] : []),
      ...(isEverywhere ? [] : sampleUnusualFaults(kind, dice, servers)),
      ...Array.from({ length: faults }, () => ({
        at: dice.between(1100, 1450),
        ...sampleScenarioFault(dice, servers),
      })),
      ...(dice.chance(20) ? [{ at: dice.between(4100, 6000), ...later }] : []),
    ],
  };
}

function pickServerPair(dice: RandomStream, servers: readonly string[]) {
  const from = dice.pick(servers);
  return { from, to: dice.pick(servers.filter((other) => other !== from)) };
}

function sampleScenarioFault(dice: RandomStream, servers: readonly string[]): object {
  const { from: server, to } = pickServerPair(dice, servers);
  return dice.pick<object>([
    { do: 'crash', server },
    { do: 'crash', server: 'leader' },
    { do: 'pause', server },
    { do: 'cut', from: server, to },
    { do: 'cut', from: 'leader', to },
    { do: 'cut', from: server, to, both: true },
  ]);
}

function sampleUnusualFaults(kind: RandomOutage['kind'], dice: RandomStream, servers: readonly string[]): object[] {
  const some = Array.from({ length: dice.between(1, 2 * servers.length) }, () => pickServerPair(dice, servers));
  if (kind === 'lossy') {
    return some.map((link) => ({ at: 900, do: 'setLink', ...link, both: true, lossPercent: dice.pick([60, 90, 100]) }));
  }
  if (kind === 'removed') {
    const removals = dice.chance(25) ? [700, 1000] : [dice.between(600, 1000)];
    return removals.map((at) => ({ at, do: 'removeServer', server: 'leader', remove: dice.pick(servers) }));
  }
  if (kind !== 'flapping') return [];
  const every = dice.pick([40, 120, 300, 800, 2000]);
  const whole = dice.pick([every / 2, every / 2, every / 4, (3 * every) / 4]);
  const repeated = (at: number, action: object) => ({ at, every, until: 30_000, ...action });
  if (dice.chance(30)) {
    const groups = servers.map((server) => [server]);
    return [repeated(900, { do: 'partition', groups }), repeated(900 + whole, { do: 'healAll' })];
  }
  return some.flatMap((link) => [
    repeated(900, { do: 'cut', ...link, both: true }),
    repeated(900 + whole, { do: 'heal', ...link, both: true }),
  ]);
}
