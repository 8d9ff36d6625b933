import { at } from '#base/assert.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { sampleClusterSpec, sampleMembership } from '#engine/safety/swarm/settings.ts';
import { FLAG_NAMES, type Flags, pickSwitches, SWITCH_NAMES, type Switches, type SwitchName } from '#raft/switches.ts';

type SwitchSampler<Name extends SwitchName> = (random: RandomStream, swarm: Switches) => Switches[Name];

/**
 * How each switch gets its value. `swarm` keeps the swarm's choice, which never breaks an assumption. The samplers add
 * the values that the swarm leaves out.
 */
const SWITCH_SAMPLERS: { readonly [Name in SwitchName]: SwitchSampler<Name> | 'swarm' } = {
  maxEntriesPerAppend: 'swarm',
  noOpOnElection: 'swarm',
  conflictHint: 'swarm',
  checkQuorum: 'swarm',
  preVote: 'swarm',
  stickiness: (random, { stickiness }) => stickiness && random.chance(90),
  membership: 'swarm',
  commitBeforeChange: (random, { commitBeforeChange }) => commitBeforeChange && random.chance(85),
  catchUpRounds: 'swarm',
  parallelLeaderWrite: 'swarm',
  heartbeatsPassDisk: 'swarm',
  groupCommit: 'swarm',
  pipelining: 'swarm',
  maxInFlight: 'swarm',
  overlapVoteWrite: 'swarm',
  catchUpBeforeVote: (random) => random.chance(50),
  reads: (random, { reads }) => (random.chance(8) ? 'local' : reads),
  clockDriftPercent: 'swarm',
  monotonicReads: 'swarm',
  snapshotEntries: (random, { snapshotEntries }) => (random.chance(10) ? random.pick([1, 3]) : snapshotEntries),
  snapshotFactor: 'swarm',
  snapshotChunk: 'swarm',
  leadershipTransfer: (random) => random.chance(75),
  clientRetries: 'swarm',
  sessions: 'swarm',
  sessionLimit: 'swarm',
  sessionTimeoutMs: 'swarm',
};

/** Samples a cluster without actions, starting from one of the swarm's. */
export function sampleFuzzSpec(seed: number, fixed: Partial<Switches>, random: RandomStream): ClusterSpec {
  const spec = sampleMembership(sampleSmallCluster(seed, random), random);
  const timeoutUs = spec.electionTimeout.lowUs;

  const work = { commandUs: random.between(0, timeoutUs / 200), entryUs: random.between(1, timeoutUs / 1000) };
  return {
    ...spec,
    raft: { ...sampleSwitches(spec.raft, random), ...fixed },
    newcomer: { link: at(spec.links, 0), writeLatency: at(spec.writeLatency, 0) },
    ...(random.chance(15) && { serverFlags: spec.writeLatency.map(() => sampleFlags(random)) }),
    ...(random.chance(15) && { work }),
    ...(random.chance(10) && { timeoutStepUs: timeoutUs / 20 }),
  };
}

/** In a small cluster steps are cheap, and a single message often decides a majority. */
function sampleSmallCluster(seed: number, random: RandomStream): ClusterSpec {
  const maxServers = random.pick([3, 3, 3, 4, 5, 7]);
  for (;;) {
    const spec = sampleClusterSpec(seed, random);
    if (spec.servers <= maxServers) return spec;
  }
}

function sampleSwitches(swarm: Switches, random: RandomStream): Switches {
  const values = SWITCH_NAMES.map((name) => {
    const sampler = SWITCH_SAMPLERS[name];
    return [name, sampler === 'swarm' ? swarm[name] : sampler(random, swarm)];
  });
  return pickSwitches(Object.fromEntries(values) as Partial<Switches>);
}

function sampleFlags(random: RandomStream): Partial<Flags> {
  const names = FLAG_NAMES.filter(() => random.chance(20));
  return Object.fromEntries(names.map((name) => [name, random.chance(50)]));
}
