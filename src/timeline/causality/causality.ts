import { createWeakCache } from '#base/memoize.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { StepIndex } from '../step-index.ts';
import type { Timeline } from '../timeline.ts';

/**
 * The happens-before relation (Lamport 1978) on the steps of a run. An event is everything that one host does in one
 * step, including sending messages. It is preceded by the host's earlier events and by the event that sent the message
 * it received. Network steps (a lost message, a cut link) belong to no host and are unordered.
 */

/** The Lamport and vector timestamps of an event. */
export interface LogicalTimestamp {
  readonly address: Address;
  readonly lamport: number;
  /** For each host, the number of its events that happen before or are this one. 0 if there are none. */
  readonly vector: ReadonlyMap<Address, number>;
}

/** Formats a vector clock in textbook notation, such as `(2,1,0)`, with one number for each given host. */
export function formatVectorClock({ vector }: Pick<LogicalTimestamp, 'vector'>, hosts: readonly Address[]): string {
  return `(${hosts.map((address) => vector.get(address) ?? 0).join(',')})`;
}

/** The happens-before relation between two events. */
export type CausalOrder = 'same' | 'before' | 'after' | 'concurrent';

/** The number of steps stored per typed array. */
const ROWS_PER_CHUNK = 4096;
const MAX_SERVERS = 9;

/**
 * The Lamport and vector clocks of a run, computed lazily at several million events per second. Each step has a row:
 * its Lamport time (0 if the step has no host), followed by the vector clock, with hosts in the order of their first
 * event.
 */
export class LogicalClocks {
  private readonly index: StepIndex;
  private readonly width: number;
  private readonly addresses: Address[] = [];
  private readonly chunks: Int32Array[] = [];
  private length = 0;
  /** The latest event of each host, by column. */
  private readonly latest: number[] = [];

  constructor(index: StepIndex, clients: number) {
    this.index = index;
    this.width = 1 + MAX_SERVERS + clients;
  }

  /** Returns the timestamps of an event, or null for a step without a host. */
  getTimestamp(step: number): LogicalTimestamp | null {
    const row = this.rowOf(step);
    const [lamport = 0, ...known] = row;
    const address = this.index.server(step);
    if (address === null) return null;
    return { address, lamport, vector: new Map(this.addresses.map((host, column) => [host, known[column] ?? 0])) };
  }

  /** Compares `step` with `other` by their vector clocks. Null if either step has no host. */
  compare(step: number, other: number): CausalOrder | null {
    const a = this.rowOf(step);
    const b = this.rowOf(other);
    if (a[0] === 0 || b[0] === 0) return null;
    if (step === other) return 'same';
    if (isDominatedBy(a, b)) return 'before';
    return isDominatedBy(b, a) ? 'after' : 'concurrent';
  }

  /** Computes the clocks of all steps up to this one. */
  growTo(step: number): void {
    while (this.length <= step) this.grow();
  }

  private rowOf(step: number): Int32Array {
    this.growTo(step);
    return this.row(step);
  }

  private row(step: number): Int32Array {
    const from = (step % ROWS_PER_CHUNK) * this.width;
    return this.chunkOf(step).subarray(from, from + this.width);
  }

  private grow(): void {
    const { index, addresses, latest, width } = this;
    const step = this.length++;
    if (step % ROWS_PER_CHUNK === 0) this.chunks.push(new Int32Array(ROWS_PER_CHUNK * width));
    const address = index.server(step);
    if (address === null) return;
    let column = addresses.indexOf(address);
    if (column < 0) column = addresses.push(address) - 1;
    // Access the rows in place, because creating a view for each would be five times slower.
    const rows = this.chunkOf(step);
    const from = (step % ROWS_PER_CHUNK) * width;
    this.mergeRow(rows, from, latest[column] ?? null);
    this.mergeRow(rows, from, index.sendStep(step));
    rows[from] = (rows[from] as number) + 1;
    rows[from + 1 + column] = (rows[from + 1 + column] as number) + 1;
    latest[column] = step;
  }

  /** Sets a row to the element-wise maximum of itself and an earlier event's row. */
  private mergeRow(rows: Int32Array, from: number, earlier: number | null): void {
    if (earlier === null) return;
    const known = this.chunkOf(earlier);
    const start = (earlier % ROWS_PER_CHUNK) * this.width;
    for (let at = 0; at <= this.addresses.length; at++)
      rows[from + at] = Math.max(rows[from + at] as number, known[start + at] as number);
  }

  private chunkOf(step: number): Int32Array {
    return this.chunks[Math.floor(step / ROWS_PER_CHUNK)] as Int32Array;
  }
}

const cacheClocks = createWeakCache<StepIndex, LogicalClocks>();

/** Returns the logical clocks of a run, cached for its lifetime. */
export function getLogicalClocks({ index, spec }: Timeline): LogicalClocks {
  return cacheClocks(index, [], () => new LogicalClocks(index, spec.clients));
}

/** Returns whether the first vector clock is less than or equal to the second in every element. */
function isDominatedBy(less: Int32Array, more: Int32Array): boolean {
  for (let at = 1; at < less.length; at++) if ((less[at] as number) > (more[at] as number)) return false;
  return true;
}
