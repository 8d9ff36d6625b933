import { type BrokenRuleName, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { BROKEN_DISK_RULES } from '#engine/broken-rules/disks.ts';
import type { ClusterAction, ClusterSpec } from '#engine/cluster/types.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { DEFAULT_SWITCHES, SWITCH_NAMES, SWITCHES, type Switches, type SwitchName } from '#raft/switches.ts';
import type { SearchStartPoint } from './moves.ts';

const CLOCK_DRIFT_PERCENT = 100;

/**
 * Returns the starting points for a search with this broken rule: basic Raft, and Raft with all extensions enabled,
 * since many rules belong to an extension. Irrelevant switches are turned off afterwards. `ordinary` is a small cluster
 * that starts empty.
 */
export function listStartPointsForBrokenRule(
  broken: BrokenRuleName,
  ordinary: ClusterSpec,
): readonly SearchStartPoint[] {
  const faults = getRequiredFaults(broken, ordinary);
  const switches = isAboutLeases(broken) ? [LEASE_SWITCHES] : [DEFAULT_SWITCHES, ALL_SWITCHES_ON, LEASE_SWITCHES];
  return [ordinary, withServerCount(ordinary, LARGE_CLUSTER_SIZE)].flatMap((spec) =>
    switches.map((raft) => ({
      spec: { ...(raft === LEASE_SWITCHES ? withLongTimeouts(spec) : spec), raft, broken: [broken], actions: [] },
      step: 0,
      faults,
    })),
  );
}

/** Returns the faults with which each run begins. Some rules matter only with slow disks or a slow leader clock. */
function getRequiredFaults(broken: BrokenRuleName, spec: ClusterSpec): readonly ClusterAction[] {
  if (broken in BROKEN_DISK_RULES) return listSlowDiskFaults(spec);
  return getBrokenRule(broken).breaks === 'leaseRule' ? [{ do: 'setClock', server: 1, ratePpm: SLOW_CLOCK_PPM }] : [];
}

export function listSlowDiskFaults({ configuration }: ClusterSpec): ClusterAction[] {
  return configuration.map((server) => ({ do: 'setDisk', server, speed: SLOW_DISK_LATENCY }));
}

function isAboutLeases(broken: BrokenRuleName): boolean {
  const { breaks, decides = {} } = getBrokenRule(broken);
  return breaks === 'leaseRule' || 'leaseRule' in decides;
}

/** The slowest clock rate that the drift limit allows. */
const SLOW_CLOCK_PPM = Math.ceil((NOMINAL_CLOCK_RATE_PPM * 100) / (100 + CLOCK_DRIFT_PERCENT));

/** Each disk write takes as long as a message. */
export const SLOW_DISK_LATENCY = { lowUs: 10_000, highUs: 10_000 };

/** Makes the timeouts long enough for a lease to outlast an election and a command. */
function withLongTimeouts(spec: ClusterSpec): ClusterSpec {
  const { lowUs, highUs } = spec.electionTimeout;
  return {
    ...spec,
    electionTimeout: { lowUs: lowUs * 10, highUs: highUs * 10 },
    clientTimeoutUs: spec.clientTimeoutUs * 10,
  };
}

/** Some rules matter only if a majority is more than two servers. */
const LARGE_CLUSTER_SIZE = 5;

export function withServerCount(spec: ClusterSpec, servers: number): ClusterSpec {
  const hosts = servers + spec.clients;
  const { link, writeLatency } = spec.newcomer;
  const each = <T>(value: T): T[] => new Array<T>(servers).fill(value);
  return {
    ...spec,
    servers,
    configuration: Array.from({ length: servers }, (_, index) => index + 1),
    links: new Array<NetworkLink>(hosts * hosts).fill(link),
    writeLatency: each(writeLatency),
    scriptedTimeouts: each([]),
    initial: each(null),
  };
}

/**
 * Sets the limits as low as possible, so that a short run can reach them. Snapshots and membership changes need no
 * setting here, because the search triggers them explicitly.
 */
const TIGHT_LIMITS: Partial<Switches> = {
  clockDriftPercent: CLOCK_DRIFT_PERCENT,
  sessionLimit: 1,
  sessionTimeoutMs: 1000,
  clientRetries: 1,
};

const ALL_SWITCHES_ON: Switches = {
  ...DEFAULT_SWITCHES,
  ...Object.fromEntries(SWITCH_NAMES.flatMap((name) => fullyOn(name))),
  ...TIGHT_LIMITS,
  reads: 'log',
};

function fullyOn(name: SwitchName): readonly (readonly [SwitchName, boolean | string])[] {
  const definition = SWITCHES[name];
  if (definition.kind === 'whole') return [];
  return [[name, definition.kind === 'flag' ? true : (definition.options.at(-1) ?? definition.absent)]];
}

/** Keeps elections and commands as short as in basic Raft, and serves reads from leases. */
const LEASE_SWITCHES: Switches = {
  ...ALL_SWITCHES_ON,
  preVote: false,
  sessions: 'off',
  reads: 'lease',
  monotonicReads: false,
};
