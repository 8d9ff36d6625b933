/** The rate of a clock that is right, in parts per million. */
export const NOMINAL_CLOCK_RATE_PPM = 1_000_000;

/**
 * The clock of a host. At virtual time `sinceUs` it said `localUs`, and it has run at this rate since then. Null is a clock
 * that has always been right.
 */
interface RunningClock {
  readonly ratePpm: number;
  readonly sinceUs: number;
  readonly localUs: number;
}
export type HostClock = RunningClock | null;

/** The clock of a host that has run at this rate from the beginning. */
export function clockAtRate(ratePpm: number): HostClock {
  return ratePpm === NOMINAL_CLOCK_RATE_PPM ? null : { ratePpm, sinceUs: 0, localUs: 0 };
}

export function getClockRate(clock: HostClock): number {
  return clock === null ? NOMINAL_CLOCK_RATE_PPM : clock.ratePpm;
}

/** What the clock says at a virtual time. Only an action sets a clock back. */
export function readClockAt(clock: HostClock, nowUs: number): number {
  return clock === null ? nowUs : clock.localUs + toLocalDuration(nowUs - clock.sinceUs, clock.ratePpm);
}

/** The first virtual time at which the clock says `localUs` or more. */
export function localToVirtualTime(clock: HostClock, localUs: number): number {
  return clock === null ? localUs : clock.sinceUs + toVirtualDuration(localUs - clock.localUs, clock.ratePpm);
}

/** The virtual time when the clock has gone on by `delayUs`. */
export function virtualTimeAfterDelay(clock: HostClock, nowUs: number, delayUs: number): number {
  return clock === null ? nowUs + delayUs : localToVirtualTime(clock, readClockAt(clock, nowUs) + delayUs);
}

/** The clock continues at another rate from what it says now, or `jumpUs` more than that. */
export function clockWithRate(clock: HostClock, nowUs: number, ratePpm: number, jumpUs = 0): HostClock {
  const localUs = readClockAt(clock, nowUs) + jumpUs;
  return localUs === nowUs && ratePpm === NOMINAL_CLOCK_RATE_PPM ? null : { ratePpm, sinceUs: nowUs, localUs };
}

/** floor(trueUs * rate / 10^6). Whole seconds are multiplied apart, so that every product is a safe integer. */
function toLocalDuration(trueUs: number, ratePpm: number): number {
  const rest = trueUs % NOMINAL_CLOCK_RATE_PPM;
  return ((trueUs - rest) / NOMINAL_CLOCK_RATE_PPM) * ratePpm + Math.floor((rest * ratePpm) / NOMINAL_CLOCK_RATE_PPM);
}

/** ceil(localUs * 10^6 / rate), in the same way: the least time for which `elapsed` gives `localUs`. */
function toVirtualDuration(localUs: number, ratePpm: number): number {
  const rest = localUs % ratePpm;
  return ((localUs - rest) / ratePpm) * NOMINAL_CLOCK_RATE_PPM + Math.ceil((rest * NOMINAL_CLOCK_RATE_PPM) / ratePpm);
}
