import { getServerRaftConfig } from '../../cluster/cluster.ts';
import { getRaftState, isServerHost } from '../../cluster/hosts.ts';
import type { ClusterHost, ClusterRun, ClusterSpec } from '../../cluster/types.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '../../simulation/clock.ts';
import type { RewindableMap } from './journal.ts';

/** What leases assume: stickiness, clocks that keep pace, and election timers that run their time (§6.4.1). */

export type LeaseExcuse = 'leaseWithoutStickiness' | 'leaseByWrongClocks' | 'leaseWithEarlyElection';

/** Until when a lease may be wrong, provided that no clock runs more slowly than `slowestPpm`. */
export interface UnsafePeriod {
  readonly untilUs: number;
  readonly slowestPpm: number;
}

const LEASE_EXCUSES: readonly LeaseExcuse[] = [
  'leaseWithoutStickiness',
  'leaseByWrongClocks',
  'leaseWithEarlyElection',
];

interface LeaseFacts {
  readonly spec: ClusterSpec;
  /** For each assumption that a run has broken, how long a lease may be wrong because of that. */
  readonly unsafeLeases: RewindableMap<LeaseExcuse, UnsafePeriod>;
}

/** Records the assumptions that were broken up to or in a step that delivered no message. */
export function recordLeaseAssumptions(
  before: ClusterHost,
  after: ClusterHost,
  run: ClusterRun,
  { spec, unsafeLeases }: LeaseFacts,
): void {
  const { hosts, nowUs } = run;

  // A lease that has already begun may run for its whole length, and longer by as much as its clock is set back.
  const extend = (excuse: LeaseExcuse, setBackUs = 0): void => {
    const slowestPpm = Math.min(...listClockRates(hosts));
    const toVirtualUs = (localUs: number): number => Math.ceil((localUs * NOMINAL_CLOCK_RATE_PPM) / slowestPpm);
    const earlierUs = getEndAtRate(unsafeLeases.at(excuse), nowUs, slowestPpm);
    const endUs = Math.max(earlierUs, nowUs + toVirtualUs(spec.electionTimeout.lowUs));
    unsafeLeases.set(excuse, { untilUs: endUs + toVirtualUs(setBackUs), slowestPpm });
  };

  if (before.clock !== after.clock) {
    const slowestPpm = Math.min(...listClockRates(hosts));
    for (const excuse of LEASE_EXCUSES) {
      const untilUs = getEndAtRate(unsafeLeases.at(excuse), nowUs, slowestPpm);
      if (untilUs > nowUs) unsafeLeases.set(excuse, { untilUs, slowestPpm });
    }

    const setBackUs = Math.max(0, readClockAt(before.clock, nowUs) - readClockAt(after.clock, nowUs));
    const hostsBefore = hosts.map((host) => (host === after ? before : host));
    if (setBackUs > 0 || driftTooFar(spec, hostsBefore)) extend('leaseByWrongClocks', setBackUs);
  }
  if (before.switches !== after.switches && lacksStickiness(spec, before)) extend('leaseWithoutStickiness');
  if (timesOutEarly(spec, before, after, run)) extend('leaseWithEarlyElection');
}

/** A lease is measured on its holder's clock, so the rest of the period stretches or shrinks with the slowest rate. */
function getEndAtRate(period: UnsafePeriod | undefined, nowUs: number, slowestPpm: number): number {
  if (period === undefined || period.untilUs <= nowUs) return 0;
  return nowUs + Math.ceil((period.untilUs - nowUs) * (period.slowestPpm / slowestPpm));
}

/** Returns the broken assumption that permits a stale read under a lease, if the read began at `startedAtUs`. */
export function findLeaseExcuse(
  hosts: readonly ClusterHost[],
  startedAtUs: number,
  { spec, unsafeLeases }: LeaseFacts,
): LeaseExcuse | null {
  const lingers = (excuse: LeaseExcuse): boolean => (unsafeLeases.at(excuse)?.untilUs ?? -1) >= startedAtUs;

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
