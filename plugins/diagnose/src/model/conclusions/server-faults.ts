import type { LogLineLocation, ProcessExitReason, ServerKey } from '../recording.ts';

/** An interval in which a server was unavailable, with the log lines that show it. */
export interface ServerFault {
  readonly kind: ServerFaultKind;
  readonly server: ServerKey;
  /** When the fault began, as far as the logs show. */
  readonly fromUs: number;
  /** The earliest time at which the fault may have begun. */
  readonly earliestUs?: number;
  /**
   * For a fault known only from peers' logs: when they last reported the server as lost. It may have recovered soon
   * after.
   */
  readonly missedUs?: number;
  /** For an exit with which its log ends: the last sign of it. The server may have returned since, in another log. */
  readonly lastSignUs?: number;
  /** For a process that was told to stop, and may run on for seconds: by when it had exited. */
  readonly exitedUs?: number;
  /**
   * How the process exited. `booted`: its machine rebooted. `closed`: its machine stayed up and closed or refused
   * connections.
   */
  readonly why?: ProcessExitReason | 'booted' | 'closed';
  readonly exitCode?: number;
  /** The number of restarts during the fault that failed immediately, and their reason. */
  readonly failedStarts?: { readonly count: number; readonly why: ServerFault['why'] | null };
  /** Null if the fault lasts until the end of the logs. */
  readonly toUs: number | null;
  /** The peers that an isolated server lost contact with. */
  readonly peers: readonly ServerKey[];
  /** Set if the logs do not show how long the fault lasted. */
  readonly isEndUnknown?: true;
  /** Set if only one side of a lost connection was logging, so that the other may have been paused or down. */
  readonly isOneSided?: true;
  /** Set if the server itself logged nothing, so that only its peers' lines show the loss. */
  readonly isHearsay?: true;
  /** Set if messages still arrived in one direction. */
  readonly isOneWay?: true;
  /** Set if connections failed because a certificate was rejected. */
  readonly isForCertificate?: true;
  readonly evidence: readonly LogLineLocation[];
}

/** The flags that a finding takes from its faults. */
export const FAULT_FLAGS = ['isOneWay', 'isForCertificate', 'isEndUnknown', 'isHearsay'] as const;

/**
 * The kinds of server fault:
 * - `stopped`: the process was asked to exit.
 * - `failed`: it exited with an error. `diskFull`: it exited because the disk was full.
 * - `vanished`: it exited without logging why (`kill -9`, out of memory, power loss). A truncated log looks the same.
 * - `ended`: it exited at or before this time, and the lines that say when and why may be missing.
 * - `frozen`: the process existed but did nothing.
 * - `sealed`: Vault's process ran, but its Raft did not.
 * - `cutOff`: it was running, but could not reach its leader or enough peers.
 * - `neverSeen`: peers cannot reach it, and no line shows that it ever ran.
 */
export type ServerFaultKind =
  'stopped' | 'failed' | 'diskFull' | 'vanished' | 'ended' | 'frozen' | 'sealed' | 'cutOff' | 'neverSeen';

/** Whether the fault means that the server's process had exited. */
export function isProcessExit({ kind }: ServerFault): boolean {
  return kind !== 'frozen' && kind !== 'sealed' && kind !== 'cutOff' && kind !== 'neverSeen';
}

const AUTO_UNSEAL_US = 5_000_000;

/** Vault always starts sealed, which is not worth reporting if it is unsealed at once. */
export function isBriefSeal({ kind, fromUs, toUs }: ServerFault): boolean {
  return kind === 'sealed' && (toUs ?? Infinity) - fromUs < AUTO_UNSEAL_US;
}

/** Whether the time lies within the fault's interval. */
export function isFaultActiveAt(fault: ServerFault, us: number): boolean {
  return fault.fromUs <= us && us < (fault.toUs ?? Infinity);
}

/** A server that was asked to stop still answers its peers for this long. */
const STOPPING_US = 1_000_000;

/** Given a fault that is active at this time, returns whether the server had certainly stopped answering. */
export function isUnresponsiveAt({ kind, fromUs }: ServerFault, us: number): boolean {
  return kind !== 'stopped' || us - fromUs > STOPPING_US;
}

/**
 * Finds the intervals that overlap a time without a linear scan. A cluster that keeps failing for days has tens of
 * thousands of faults, and every leader change queries them. Results are sorted by start time.
 */
export class IntervalIndex<T extends Pick<ServerFault, 'fromUs' | 'toUs'>> {
  /** The intervals in blocks of about the square root of their number, each with its earliest start and latest end. */
  private readonly blocks: { readonly items: readonly T[]; readonly fromUs: number; readonly toUs: number }[] = [];

  constructor(all: readonly T[]) {
    const sorted = all.toSorted((a, b) => a.fromUs - b.fromUs);
    for (const size = Math.ceil(Math.sqrt(all.length)); sorted.length > 0;) {
      const items = sorted.splice(0, size);
      this.blocks.push({ items, fromUs: items[0]?.fromUs ?? 0, toUs: Math.max(...items.map(getEndUs)) });
    }
  }

  at(us: number): T[] {
    return this.during(us, us).filter((item) => us < getEndUs(item));
  }

  /** Returns the intervals that overlap the inclusive time range. */
  during(fromUs: number, toUs: number): T[] {
    const overlaps = (item: Pick<ServerFault, 'fromUs' | 'toUs'>): boolean =>
      item.fromUs <= toUs && getEndUs(item) >= fromUs;
    return this.blocks.filter(overlaps).flatMap(({ items }) => items.filter(overlaps));
  }
}

/** Returns an interval's end, clamped to its start: if a clock was set back, the end may be logged before the start. */
function getEndUs({ fromUs, toUs }: Pick<ServerFault, 'fromUs' | 'toUs'>): number {
  return Math.max(fromUs, toUs ?? Infinity);
}
