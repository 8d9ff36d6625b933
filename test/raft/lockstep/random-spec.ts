import { at } from '#base/assert.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { sampleClusterSpec } from '#engine/safety/swarm/settings.ts';
import type { NetworkLink, WriteLatency } from '#engine/simulation/types.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';

export const INSTANT_DISK: WriteLatency = { lowUs: 0, highUs: 0 };

const MAX_SERVERS = 7;
/** How many messages on each link may be stragglers. Later ones have the link's normal latency. */
const SCRIPTED_MESSAGES = 150;

/**
 * Samples a swarm's cluster without any extension, and gives every cluster size the same share of the seeds. The swarm
 * keeps disks and links fast enough to check liveness. That does not matter here, so many runs get far worse ones.
 */
export function sampleBasicSpec(seed: number, random: RandomStream): ClusterSpec {
  const { serverFlags: _, clockRates, ...sampled } = sampleClusterSpec(seed, random);
  const servers = 1 + (seed % MAX_SERVERS);
  const ids = Array.from({ length: servers }, (_value, index) => index + 1);
  const timeoutUs = sampled.electionTimeout.lowUs;

  const stragglerPercent = random.pick([0, 5, 20, 40]);
  const links = Array.from({ length: (servers + sampled.clients) ** 2 }, () =>
    addStragglers(at(sampled.links, 0), stragglerPercent, timeoutUs, random),
  );
  const disks = random.pick(['instant', 'slow', 'mixed']);
  const hasInstantDisk = (): boolean => disks === 'instant' || (disks === 'mixed' && random.chance(50));

  return {
    ...sampled,
    servers,
    configuration: ids,
    raft: { ...DEFAULT_SWITCHES, maxEntriesPerAppend: sampled.raft.maxEntriesPerAppend },
    links,
    writeLatency: ids.map(() => (hasInstantDisk() ? INSTANT_DISK : sampleSlowDisk(timeoutUs, random))),
    scriptedTimeouts: ids.map(() => []),
    initial: ids.map(() => null),
    ...(clockRates && { clockRates: ids.map(() => random.pick(clockRates)) }),
  };
}

/** Delays some messages by up to three election timeouts, so that they arrive in a later term. */
function addStragglers(link: NetworkLink, percent: number, timeoutUs: number, random: RandomStream): NetworkLink {
  if (percent === 0) return link;

  const sampleLatencyUs = (): number =>
    random.between(link.lowUs, random.chance(percent) ? 3 * timeoutUs : link.highUs);
  return { ...link, scriptedUs: Array.from({ length: SCRIPTED_MESSAGES }, sampleLatencyUs) };
}

/** A few writes outlast an election, so that their entries can be replaced before they are durable. */
export function sampleSlowDisk(timeoutUs: number, random: RandomStream): WriteLatency {
  const slow = { ppm: random.pick([0, 20_000, 100_000]), lowUs: 0, highUs: 3 * timeoutUs };
  return { lowUs: 0, highUs: Math.floor(timeoutUs / random.between(5, 50)), slow };
}
