/** The rate of an accurate clock, in parts per million. */
export const NOMINAL_CLOCK_RATE_PPM = 1_000_000;

/**
 * A host's clock: it read `localUs` at virtual time `sinceUs` and has run at `ratePpm` since. A null `HostClock` has
 * always been accurate.
 */
interface RunningClock {
  readonly ratePpm: number;
  readonly sinceUs: number;
  readonly localUs: number;
}
export type HostClock = RunningClock | null;

/** Returns a clock that has run at this rate since the start of the run. */
export function clockAtRate(ratePpm: number): HostClock {
  return ratePpm === NOMINAL_CLOCK_RATE_PPM ? null : { ratePpm, sinceUs: 0, localUs: 0 };
}

export function getClockRate(clock: HostClock): number {
  return clock === null ? NOMINAL_CLOCK_RATE_PPM : clock.ratePpm;
}

/** Returns the clock's reading at a virtual time. Only an action can set a clock back. */
export function readClockAt(clock: HostClock, nowUs: number): number {
  return clock === null ? nowUs : clock.localUs + toLocalDuration(nowUs - clock.sinceUs, clock.ratePpm);
}

/** Returns the earliest virtual time at which the clock reads at least `localUs`. */
export function localToVirtualTime(clock: HostClock, localUs: number): number {
  return clock === null ? localUs : clock.sinceUs + toVirtualDuration(localUs - clock.localUs, clock.ratePpm);
}

/** Returns the virtual time at which the clock will have advanced by `delayUs`. */
export function virtualTimeAfterDelay(clock: HostClock, nowUs: number, delayUs: number): number {
  return clock === null ? nowUs + delayUs : localToVirtualTime(clock, readClockAt(clock, nowUs) + delayUs);
}

/** Returns a clock that continues at a new rate from its current reading plus `jumpUs`. */
export function clockWithRate(clock: HostClock, nowUs: number, ratePpm: number, jumpUs = 0): HostClock {
  const localUs = readClockAt(clock, nowUs) + jumpUs;
  return localUs === nowUs && ratePpm === NOMINAL_CLOCK_RATE_PPM ? null : { ratePpm, sinceUs: nowUs, localUs };
}

/**
 * Computes floor(trueUs * rate / 10^6). Whole seconds are multiplied separately, so that every product is a safe
 * integer.
 */
function toLocalDuration(trueUs: number, ratePpm: number): number {
  const rest = trueUs % NOMINAL_CLOCK_RATE_PPM;
  return ((trueUs - rest) / NOMINAL_CLOCK_RATE_PPM) * ratePpm + Math.floor((rest * ratePpm) / NOMINAL_CLOCK_RATE_PPM);
}

/**
 * Computes ceil(localUs * 10^6 / rate) in the same way: the shortest time for which `toLocalDuration` returns
 * `localUs`.
 */
function toVirtualDuration(localUs: number, ratePpm: number): number {
  const rest = localUs % ratePpm;
  return ((localUs - rest) / ratePpm) * NOMINAL_CLOCK_RATE_PPM + Math.ceil((rest * NOMINAL_CLOCK_RATE_PPM) / ratePpm);
}
