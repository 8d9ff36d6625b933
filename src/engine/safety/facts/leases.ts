import { getServerRaftConfig } from '../../cluster/cluster.ts';
import { getRaftState, isServerHost } from '../../cluster/hosts.ts';
import type { ClusterHost, ClusterRun, ClusterSpec } from '../../cluster/types.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '../../simulation/clock.ts';
import type { RewindableMap } from './journal.ts';

/** What leases assume: stickiness, clocks that keep pace, and election timers that run their time (§6.4.1). */

export type LeaseExcuse = 'leaseWithoutStickiness' | 'leaseByWrongClocks' | 'leaseWithEarlyElection';

interface LeaseFacts {
  readonly spec: ClusterSpec;
  /** For each assumption that a run has broken, the virtual time until which a lease may be wrong because of that. */
  readonly leasesUnsafeUntilUs: RewindableMap<LeaseExcuse, number>;
}

/** Records the assumptions that were broken up to or in a step that delivered no message. */
export function recordLeaseAssumptions(
  before: ClusterHost,
  after: ClusterHost,
  run: ClusterRun,
  { spec, leasesUnsafeUntilUs }: LeaseFacts,
): void {
  const { hosts, nowUs } = run;

  // A lease that has already begun may run for its whole length, and longer by as much as its clock is set back.
  const extend = (excuse: LeaseExcuse, setBackUs = 0): void => {
    const slowestPpm = Math.min(...listClockRates(hosts));
    const toVirtualUs = (localUs: number): number => Math.ceil((localUs * NOMINAL_CLOCK_RATE_PPM) / slowestPpm);
    const endUs = Math.max(leasesUnsafeUntilUs.at(excuse) ?? 0, nowUs + toVirtualUs(spec.electionTimeout.lowUs));
    leasesUnsafeUntilUs.set(excuse, endUs + toVirtualUs(setBackUs));
  };

  if (before.clock !== after.clock) {
    const setBackUs = Math.max(0, readClockAt(before.clock, nowUs) - readClockAt(after.clock, nowUs));
    const hostsBefore = hosts.map((host) => (host === after ? before : host));
    if (setBackUs > 0 || driftTooFar(spec, hostsBefore)) extend('leaseByWrongClocks', setBackUs);
  }
  if (before.switches !== after.switches && lacksStickiness(spec, before)) extend('leaseWithoutStickiness');
  if (timesOutEarly(spec, before, after, run)) extend('leaseWithEarlyElection');
}

/** Returns the broken assumption that permits a stale read under a lease, if the read began at `startedAtUs`. */
export function findLeaseExcuse(
  hosts: readonly ClusterHost[],
  startedAtUs: number,
  { spec, leasesUnsafeUntilUs }: LeaseFacts,
): LeaseExcuse | null {
  const lingers = (excuse: LeaseExcuse): boolean => (leasesUnsafeUntilUs.at(excuse) ?? -1) >= startedAtUs;

  if (hosts.some((host) => lacksStickiness(spec, host)) || lingers('leaseWithoutStickiness'))
    return 'leaseWithoutStickiness';
  if (driftTooFar(spec, hosts) || lingers('leaseByWrongClocks')) return 'leaseByWrongClocks';
  return lingers('leaseWithEarlyElection') ? 'leaseWithEarlyElection' : null;
}

function lacksStickiness(spec: ClusterSpec, host: ClusterHost): boolean {
  return isServerHost(host) && !getServerRaftConfig(spec, host.address, false, host.switches).stickiness;
}

function listClockRates(hosts: readonly ClusterHost[]): number[] {
  return hosts.filter(isServerHost).map(({ clock }) => getClockRate(clock));
}

function driftTooFar(spec: ClusterSpec, hosts: readonly ClusterHost[]): boolean {
  const rates = listClockRates(hosts);
  return Math.max(...rates) * 100 > Math.min(...rates) * (100 + spec.raft.clockDriftPercent);
}

/**
 * Whether the scenario has made a follower time out while a lease could rely on it: with a fired timer, or with a
 * scripted timeout below the minimum. A broken rule that does the same excuses nothing.
 */
function timesOutEarly(spec: ClusterSpec, before: ClusterHost, after: ClusterHost, run: ClusterRun): boolean {
  if (spec.raft.reads !== 'lease') return false;

  const heardLeaderUs = getRaftState(before)?.heardLeaderUs ?? null;
  if (heardLeaderUs === null || getRaftState(after)?.role === 'follower') return false;

  const { lowUs } = spec.electionTimeout;
  const hasShortTimeout = spec.scriptedTimeouts[after.address - 1]?.some((delayUs) => delayUs < lowUs) === true;
  const isForced = run.record.action?.do === 'fireTimer' || hasShortTimeout;
  return isForced && readClockAt(before.clock, run.nowUs) - heardLeaderUs < lowUs;
}
