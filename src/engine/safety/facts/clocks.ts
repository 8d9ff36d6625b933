import type { ClusterHost, ClusterSpec } from '../../cluster/types.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM, readClockAt } from '../../simulation/clock.ts';
import type { RewindableList } from './journal.ts';

/** A time in which a leader may take its lease for valid although it is not. It ends at the latest when the next begins. */
export interface UnsafeLeasePeriod {
  readonly fromUs: number;
  readonly untilUs: number;
}

interface ClockFacts {
  readonly spec: ClusterSpec;
  readonly strains: RewindableList<UnsafeLeasePeriod>;
}

/** To be called at the start, and after each step that changed how a clock runs. */
export function recordClockChange(
  hosts: readonly ClusterHost[],
  nowUs: number,
  hasJumped: boolean,
  { spec, strains }: ClockFacts,
): void {
  const rates = hosts.flatMap(({ state, clock }) => (state.kind === 'server' ? [getClockRate(clock)] : []));
  const slowest = Math.min(...rates);
  const wereApart = strains.last?.untilUs === Infinity;
  const areApart = Math.max(...rates) * 100 > slowest * (100 + spec.raft.clockDriftPercent);
  if (areApart && !wereApart) strains.add({ fromUs: nowUs, untilUs: Infinity });
  if (areApart || !(wereApart || hasJumped)) return;
  // A lease that began before may still run.
  const leaseUs = Math.ceil((spec.electionTimeout.lowUs * NOMINAL_CLOCK_RATE_PPM) / slowest);
  strains.add({ fromUs: nowUs, untilUs: nowUs + leaseUs });
}

/** Whether a clock says something else right after a step than it did before. */
export function hasClockJumped(before: ClusterHost, after: ClusterHost, nowUs: number): boolean {
  return readClockAt(before.clock, nowUs) !== readClockAt(after.clock, nowUs);
}

/** Whether leases could not be relied on at some moment of this time. */
export function wereLeasesUnsafe({ strains }: Pick<ClockFacts, 'strains'>, fromUs: number, untilUs: number): boolean {
  return strains.all.some((period, index) => {
    const endUs = Math.min(period.untilUs, strains.at(index + 1)?.fromUs ?? Infinity);
    return period.fromUs <= untilUs && endUs >= fromUs;
  });
}
