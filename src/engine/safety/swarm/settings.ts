import { DEFAULT_SWITCHES, type Switches } from '#raft/switches.ts';
import type { ClusterSpec } from '../../cluster/types.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '../../simulation/clock.ts';
import type { NetworkLink, WriteLatency } from '../../simulation/types.ts';
import { RandomStream } from './random-stream.ts';

/**
 * Samples a random cluster without actions. The switches and limits vary, except for `catchUpBeforeVote` and those
 * that `sampleMembership` sets. Times stay in a range in which a fault-free cluster makes progress (section 3.9 of the
 * dissertation: broadcast time well below the election timeout), so that liveness can be checked.
 */
export function sampleClusterSpec(seed: number, random: RandomStream): ClusterSpec {
  const servers = random.weighted([
    [45, 5],
    [30, 3],
    [25, random.between(1, 9)],
  ]);
  const clients = random.between(1, 3);
  const lowUs = random.between(100, 300) * 1000;
  const spreadUs = random.pick([lowUs, lowUs, Math.floor(lowUs / 2)]);

  const spec: ClusterSpec = {
    seed,
    servers,
    clients,
    configuration: Array.from({ length: servers }, (_, index) => index + 1),
    raft: {
      ...DEFAULT_SWITCHES,
      maxEntriesPerAppend: random.pick([1, 2, 3, 10, 100]),
      noOpOnElection: random.chance(50),
      conflictHint: random.chance(50),
      checkQuorum: random.chance(50),
      stickiness: random.chance(50),
      preVote: random.chance(50),
      leadershipTransfer: random.chance(50),
      ...sampleDiskSwitches(new RandomStream(seed, DISKS_STREAM)),
      heartbeatsPassDisk: new RandomStream(seed, HEARTBEATS_STREAM).chance(50),
      groupCommit: new RandomStream(seed, GROUP_COMMIT_STREAM).chance(50),
      ...sampleSnapshots(new RandomStream(seed, SNAPSHOTS_STREAM)),
      ...sampleSessions(lowUs, new RandomStream(seed, SESSIONS_STREAM)),
      ...sampleReads(new RandomStream(seed, READS_STREAM)),
    },
    broken: [],
    ...sampleServerFlags(servers, random),
    electionTimeout: { lowUs, highUs: lowUs + spreadUs },
    heartbeatUs: Math.floor(lowUs / random.between(2, 5)),
    clientTimeoutUs: lowUs * random.between(2, 6),
    links: sampleLinks(servers + clients, lowUs, random),
    newcomer: {
      link: { lowUs: 0, highUs: 0, lossPpm: 0, duplicatePpm: 0, cut: false, scriptedUs: [] },
      writeLatency: { lowUs: 0, highUs: 0 },
    },
    writeLatency: addSlowWrites(sampleDisks(servers, lowUs, random), lowUs, new RandomStream(seed, SLOW_WRITES_STREAM)),
    scriptedTimeouts: Array.from({ length: servers }, () => []),
    holdMessages: false,
    freezeTimers: false,
    initial: Array.from({ length: servers }, () => null),
    messages: [],
    actions: [],
  };

  return { ...spec, ...sampleClocks(spec, new RandomStream(seed, CLOCKS_STREAM)) };
}

/**
 * Randomly enables membership changes, leaving some servers outside the initial configuration. It also enables
 * stickiness, because otherwise excluded servers would depose every leader forever and liveness could not be checked.
 */
export function sampleMembership(spec: ClusterSpec, random: RandomStream): ClusterSpec {
  const membership = random.weightedKey({ off: 2, single: 1, joint: 1 });
  if (membership === 'off') return spec;
  const waiting = spec.configuration.filter(() => random.chance(30));
  const configuration = spec.configuration.filter((id) => !waiting.includes(id));
  return {
    ...spec,
    configuration: configuration.length === 0 ? [1] : configuration,
    raft: {
      ...spec.raft,
      stickiness: true,
      membership,
      commitBeforeChange: true,
      catchUpRounds: random.pick([0, 1, 3, 10]),
    },
  };
}

const READS_STREAM = 9;

/** Samples how a `get` is served. Leases require stickiness, so choosing them forces it on. */
function sampleReads(
  random: RandomStream,
): Partial<Pick<Switches, 'reads' | 'clockDriftPercent' | 'monotonicReads' | 'stickiness'>> {
  const reads = random.weightedKey({ log: 35, readIndex: 35, lease: 30 });
  const sampled = { reads, clockDriftPercent: random.pick([0, 10, 50]), monotonicReads: random.chance(50) };
  return reads === 'lease' ? { ...sampled, stickiness: true } : sampled;
}

/** In some clusters, enables or disables PreVote for each server independently. */
function sampleServerFlags(servers: number, random: RandomStream): Pick<ClusterSpec, 'serverFlags'> {
  if (!random.chance(20)) return {};
  return { serverFlags: Array.from({ length: servers }, () => ({ preVote: random.chance(50) })) };
}

const SNAPSHOTS_STREAM = 1;
const DISKS_STREAM = 2;
const SLOW_WRITES_STREAM = 3;
const HEARTBEATS_STREAM = 12;
const GROUP_COMMIT_STREAM = 21;

type DiskSwitches = 'parallelLeaderWrite' | 'overlapVoteWrite' | 'pipelining' | 'maxInFlight';

function sampleDiskSwitches(random: RandomStream): Pick<Switches, DiskSwitches> {
  return {
    parallelLeaderWrite: random.chance(50),
    overlapVoteWrite: random.chance(50),
    pipelining: random.chance(50),
    maxInFlight: random.pick([1, 2, 5, 10]),
  };
}

const CLOCKS_STREAM = 11;
const MAX_DRIFT_PPM = 50_000;

/** How many percent faster the fastest clock can be than the slowest: 1.05 / 0.95, rounded up. */
const MAX_DRIFT_PERCENT = 11;

/** Gives two in five clusters drifting clocks, unless they use leases that do not tolerate this much drift. */
function sampleClocks({ servers, raft }: ClusterSpec, random: RandomStream): Pick<ClusterSpec, 'clockRates'> {
  const trusting = raft.reads === 'lease' && raft.clockDriftPercent < MAX_DRIFT_PERCENT;
  if (!random.chance(40) || trusting) return {};
  const rate = (): number => NOMINAL_CLOCK_RATE_PPM + random.between(-MAX_DRIFT_PPM, MAX_DRIFT_PPM);
  return { clockRates: Array.from({ length: servers }, rate) };
}

/**
 * Disables snapshots in two of five clusters. In the others they are frequent enough for servers to fall behind them.
 */
function sampleSnapshots(random: RandomStream): Pick<Switches, 'snapshotEntries' | 'snapshotFactor' | 'snapshotChunk'> {
  return {
    snapshotEntries: random.pick([0, 0, 2, 5, 10]),
    snapshotFactor: random.pick([0, 0, 2]),
    snapshotChunk: random.pick([0, 1, 2]),
  };
}

const SESSIONS_STREAM = 7;

/** Samples the client retry settings and the mechanism that filters duplicate commands. */
function sampleSessions(timeoutUs: number, random: RandomStream) {
  const expires = random.chance(50);
  const sampled = {
    clientRetries: random.chance(40) ? 0 : random.between(1, 6),
    sessions: random.weightedKey({ off: 40, scanLog: 10, sessions: 50 }),
    sessionLimit: random.chance(50) ? 0 : random.between(1, 3),
    sessionTimeoutMs: expires ? Math.floor((timeoutUs * random.between(5, 20)) / 1000) : 0,
  };
  // A log scan only finds entries that are still in the log, so with snapshots a command could run twice (see the
  // exactlyOnce test).
  return sampled.sessions === 'scanLog' ? { ...sampled, snapshotEntries: 0 } : sampled;
}

function sampleLinks(hosts: number, timeoutUs: number, random: RandomStream): NetworkLink[] {
  const highUs = Math.floor(timeoutUs / random.between(12, 50));
  const lossPpm = random.chance(50) ? 0 : random.between(1, 100_000);
  const duplicatePpm = random.chance(50) ? 0 : random.between(1, 100_000);
  const link: NetworkLink = {
    lowUs: Math.floor(highUs / random.between(1, 10)),
    highUs,
    lossPpm,
    duplicatePpm,
    cut: false,
    scriptedUs: [],
  };
  return new Array<NetworkLink>(hosts * hosts).fill(link);
}

/** Samples the disk latencies: zero or fast, sometimes with one slow disk. */
function sampleDisks(servers: number, timeoutUs: number, random: RandomStream): WriteLatency[] {
  const quickUs = random.chance(40) ? 0 : Math.floor(timeoutUs / random.between(15, 100));
  const disks = Array.from({ length: servers }, () => ({ lowUs: Math.floor(quickUs / 4), highUs: quickUs }));
  const slowUs = Math.floor(timeoutUs / random.between(3, 10));
  if (random.chance(30)) disks[random.between(0, servers - 1)] = { lowUs: Math.floor(slowUs / 2), highUs: slowUs };
  return disks;
}

/** In half of the clusters some writes take much longer than most. */
function addSlowWrites(
  disks: readonly WriteLatency[],
  timeoutUs: number,
  random: RandomStream,
): readonly WriteLatency[] {
  if (random.chance(50)) return disks;
  const highUs = Math.floor(timeoutUs / random.between(3, 10));
  const slow = { ppm: random.between(1000, 200_000), lowUs: Math.floor(highUs / 2), highUs };
  return disks.map((disk) => ({ ...disk, slow }));
}

/**
 * Returns how many commands a run may receive so that a server that missed all of them can catch up in half the
 * recovery time limit. Without conflict hints, the leader backs up one entry per round trip, then sends one batch per
 * round trip.
 */
export function commandBudget(spec: ClusterSpec): number {
  const linkUs = Math.max(...spec.links.map((link) => link.highUs));
  const diskUs = Math.max(...spec.writeLatency.map((range) => range.highUs));
  const roundUs = 2 * (linkUs + diskUs);
  const rounds = Math.floor((10 * spec.electionTimeout.highUs) / roundUs);
  const { conflictHint, maxEntriesPerAppend, clientRetries } = spec.raft;
  const entries = conflictHint ? rounds * maxEntriesPerAppend : Math.floor(rounds / 2);
  return Math.floor(entries / (1 + clientRetries));
}
