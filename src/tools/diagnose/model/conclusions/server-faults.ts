import type { LogLineLocation, ProcessExitReason, ServerKey } from '../recording.ts';

/** A time in which a server could not take part, and the lines that show it. */
export interface ServerFault {
  readonly kind: ServerFaultKind;
  readonly server: ServerKey;
  /** When it began, as far as the logs show it. */
  readonly fromUs: number;
  /** It may have begun as early as this. */
  readonly earliestUs?: number;
  /** Where only others tell of it: when they last missed the server, which may have been back soon after. */
  readonly missedUs?: number;
  /** How the process ended. `booted`: with its machine. `closed`: its machine ran on, and closed or refused connections. */
  readonly why?: ProcessExitReason | 'booted' | 'closed';
  readonly exitCode?: number;
  /** How often it was started meanwhile and ended at once, and why. */
  readonly failedStarts?: { readonly count: number; readonly why: ServerFault['why'] | null };
  /** Null if it lasts until the end of the logs. */
  readonly toUs: number | null;
  /** Whom a server without contact has lost. */
  readonly peers: readonly ServerKey[];
  /** The logs do not show how long it lasted. */
  readonly isEndUnknown?: true;
  /** Messages still arrived in one direction. */
  readonly isOneWay?: true;
  /** A certificate was not accepted, so no connection was opened. */
  readonly isForCertificate?: true;
  readonly evidence: readonly LogLineLocation[];
}

/**
 * `stopped`: the process was told to end. `failed`: it ended with an error of its own, and `diskFull`: with this one.
 * `vanished`: it ended, and its log does not say why, as after `kill -9`, for lack of memory, or when the machine loses
 * power. A log that was cut off looks the same. `ended`: the process ended at this time or before, and the lines that say
 * when and why may be missing. `frozen`: it existed and did nothing. `cutOff`: it ran, and did not reach its leader, or too
 * few others. `neverSeen`: no line shows that it ran, and others miss it.
 */
export type ServerFaultKind =
  | 'stopped'
  | 'failed'
  | 'diskFull'
  | 'vanished'
  | 'ended'
  | 'frozen'
  | 'cutOff'
  | 'neverSeen';

/** Whether the process did not exist any more. */
export function isProcessExit({ kind }: ServerFault): boolean {
  return kind !== 'frozen' && kind !== 'cutOff' && kind !== 'neverSeen';
}

/** Whether the server could not take part at this time. */
export function isFaultActiveAt(fault: ServerFault, us: number): boolean {
  return fault.fromUs <= us && us < (fault.toUs ?? Infinity);
}

/** Whoever was told to stop still answers others in this time. */
const STOPPING_US = 1_000_000;

/** Whether others surely got no answer any more, where the trouble lasts at this time. */
export function isUnresponsiveAt({ kind, fromUs }: ServerFault, us: number): boolean {
  return kind !== 'stopped' || us - fromUs > STOPPING_US;
}

/**
 * Finds what lasts at a time without going through everything: a cluster that fails again and again for days has tens of
 * thousands of troubles, and every change of leader asks for them. Answers are by time.
 */
export class IntervalIndex<T extends Pick<ServerFault, 'fromUs' | 'toUs'>> {
  /** Each block knows when the last thing in it ends. */
  private readonly blocks: { readonly items: readonly T[]; readonly fromUs: number; readonly toUs: number }[] = [];

  constructor(all: readonly T[]) {
    const sorted = all.toSorted((a, b) => a.fromUs - b.fromUs);
    for (const size = Math.ceil(Math.sqrt(all.length)); sorted.length > 0; ) {
      const items = sorted.splice(0, size);
      this.blocks.push({ items, fromUs: items[0]?.fromUs ?? 0, toUs: Math.max(...items.map(getEndUs)) });
    }
  }

  at(us: number): T[] {
    return this.during(us, us).filter((item) => us < getEndUs(item));
  }

  /** What lasts at any time from the first to the second, both included. */
  during(fromUs: number, toUs: number): T[] {
    const overlaps = (item: Pick<ServerFault, 'fromUs' | 'toUs'>): boolean =>
      item.fromUs <= toUs && getEndUs(item) >= fromUs;
    return this.blocks.filter(overlaps).flatMap(({ items }) => items.filter(overlaps));
  }
}

/** Where the clock of a machine was set back, the line about the end may be earlier than the one about the begin. */
function getEndUs({ fromUs, toUs }: Pick<ServerFault, 'fromUs' | 'toUs'>): number {
  return Math.max(fromUs, toUs ?? Infinity);
}
