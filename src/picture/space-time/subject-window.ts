import type { LaneChange } from '#timeline/changes.ts';
import { type StepIndex, StepMark } from '#timeline/step-index.ts';
import type { TimeWindow } from './layout.ts';

/** An election or an exchange lasts a round trip, and would be a knot of lines in a window that spans several timeouts. */

export interface Election {
  /** The step at which the first server started an election for the term. */
  readonly step: number;
  readonly fromUs: number;
  /** Null while nobody has won. */
  readonly wonAtUs: number | null;
}

/** The window is this many times as long as the election, if the moment can be in it too. */
const SPANS_PER_ELECTION = 3;
/** The window has room for a round trip of this length while the election is open. */
const MIN_ELECTION_US = 25_000;
/** The shares of the window before the election and after the moment. */
const MARGINS = { before: 0.3, after: 0.08 };

/** Returns the election for the newest term at a step, or null. The first term is left out, so that a run opens at 0. */
export function findLatestElection(changes: readonly LaneChange[], step: number): Election | null {
  const past = changes.filter((change) => change.step <= step);
  const term = past.findLast(({ role }) => role === 'candidate')?.term;
  const first = past.find((change) => change.role === 'candidate' && change.term === term);
  if (first === undefined || first.term === 1) return null;

  const win = past.find((change) => change.role === 'leader' && change.term === term);
  return { step: first.step, fromUs: first.atUs, wonAtUs: win?.atUs ?? null };
}

/** Returns the shortest window that shows an election and the moment. Null unless that is shorter than `maxSpanUs`. */
export function fitWindowToElection({ fromUs, wonAtUs }: Election, atUs: number, maxSpanUs: number): TimeWindow | null {
  const electionUs = Math.max(MIN_ELECTION_US, (wonAtUs ?? atUs) - fromUs);
  const withMomentUs = (atUs - fromUs) / (1 - MARGINS.before - MARGINS.after);
  const spanUs = Math.round(Math.max(SPANS_PER_ELECTION * electionUs, withMomentUs));
  return spanUs < maxSpanUs ? { fromUs: Math.round(fromUs - MARGINS.before * spanUs), spanUs } : null;
}

/** A message's line is legible from the first of these widths on, and a new window gives it the second. In px. */
const FLIGHT_WIDTHS = { min: 40, wanted: 80 };
/** A window holds at least this many flights: the message, what led to it, and its reply. */
const MIN_FLIGHTS = 5;
const SHARE_BEFORE_ARRIVAL = 0.55;

/**
 * Returns a window of `width` px in which the message that a step delivers is legible. Null if it is so in the current
 * one, or if the step is no such delivery. A heartbeat that changes nothing is not worth the overview.
 */
export function fitWindowToExchange(
  index: StepIndex,
  step: number,
  current: TimeWindow,
  width: number,
): TimeWindow | null {
  const sendStep = index.sendStep(step);
  if (sendStep === null || (index.marks(step) & StepMark.heartbeat) !== 0) return null;

  const arrivalUs = index.atUs(step);
  const flightUs = arrivalUs - index.atUs(sendStep);
  const isWide = flightUs * width >= FLIGHT_WIDTHS.min * current.spanUs;
  const isInside = arrivalUs - flightUs >= current.fromUs && arrivalUs + flightUs <= current.fromUs + current.spanUs;
  if (flightUs === 0 || (isWide && isInside)) return null;

  const spanUs = Math.round(flightUs * Math.max(MIN_FLIGHTS, width / FLIGHT_WIDTHS.wanted));
  return { fromUs: Math.round(arrivalUs - SHARE_BEFORE_ARRIVAL * spanUs), spanUs };
}
