import type { Address } from '../../engine/simulation/types.ts';
import type { StepIndex } from './step-index.ts';
import type { Timeline } from './timeline.ts';

/**
 * Happens-before (Lamport 1978) among the steps of a run. An event is a step that happened to a host: what one host does
 * in one step, the messages that it sends included, is one event. Before it come the host's own earlier events, and the
 * event that sent the message which it got. What happens to the network as a whole (a message that dies, a link that is
 * cut) is nobody's event and stands in no order.
 */

/** The clocks of an event. */
export interface LogicalTimestamp {
  readonly address: Address;
  readonly lamport: number;
  /** By host: how many of its events are known here, the own ones up to this one; 0 of hosts that it knows nothing of. */
  readonly vector: ReadonlyMap<Address, number>;
}

/** `(2,1,0)`: a vector as lectures write it, a number for each of these hosts. */
export function formatVectorClock({ vector }: LogicalTimestamp, hosts: readonly Address[]): string {
  return `(${hosts.map((address) => vector.get(address) ?? 0).join(',')})`;
}

/** How one event stands to another. */
export type CausalOrder = 'same' | 'before' | 'after' | 'concurrent';

/** Steps in one piece of memory. */
const ROWS_PER_CHUNK = 4096;
const MAX_SERVERS = 9;

/**
 * The clocks of a run, computed as far as anybody has asked: some million events a second. Each step has a row: Lamport's
 * clock, 0 where the step happened to nobody, and then for each host how many of its events are known, by the place of the
 * host in the order in which hosts had their first event.
 */
export class LogicalClocks {
  private readonly index: StepIndex;
  private readonly width: number;
  private readonly addresses: Address[] = [];
  private readonly chunks: Int32Array[] = [];
  private length = 0;
  /** By place: the last event of the host. */
  private readonly latest: number[] = [];

  constructor(index: StepIndex, clients: number) {
    this.index = index;
    this.width = 1 + MAX_SERVERS + clients;
  }

  /** The clocks of an event; null for a step that happened to nobody. */
  getTimestamp(step: number): LogicalTimestamp | null {
    const row = this.rowOf(step);
    const [lamport = 0, ...known] = row;
    const address = this.index.server(step);
    if (address === null) return null;
    return { address, lamport, vector: new Map(this.addresses.map((host, column) => [host, known[column] ?? 0])) };
  }

  /** How `step` stands to `other`, by their vectors alone; null when one of them happened to nobody. */
  compare(step: number, other: number): CausalOrder | null {
    const [a, b] = [this.rowOf(step), this.rowOf(other)];
    if (a[0] === 0 || b[0] === 0) return null;
    if (step === other) return 'same';
    return isDominatedBy(a, b) ? 'before' : isDominatedBy(b, a) ? 'after' : 'concurrent';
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
    // Rows are read in place: an object for each of them would take five times as long.
    const rows = this.chunkOf(step);
    const from = (step % ROWS_PER_CHUNK) * width;
    this.mergeRow(rows, from, latest[column] ?? null);
    this.mergeRow(rows, from, index.sendStep(step));
    rows[from] = (rows[from] as number) + 1;
    rows[from + 1 + column] = (rows[from + 1 + column] as number) + 1;
    latest[column] = step;
  }

  /** Raises a row to what an earlier event knew. */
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

const clocks = new WeakMap<StepIndex, LogicalClocks>();

/** The clocks of a run, kept for as long as the run is. */
export function getLogicalClocks({ index, spec }: Timeline): LogicalClocks {
  const known = clocks.get(index) ?? new LogicalClocks(index, spec.clients);
  clocks.set(index, known);
  return known;
}

/** Whether everything that one event knows is known at the other. */
function isDominatedBy(less: Int32Array, more: Int32Array): boolean {
  for (let at = 1; at < less.length; at++) if ((less[at] as number) > (more[at] as number)) return false;
  return true;
}

/** One link of a causal chain: a host that goes on to a later event of its own, or a message. */
export interface CausalChainLink {
  readonly from: number;
  readonly to: number;
  readonly by: 'host' | 'message';
}

/**
 * The chain with the fewest messages by which `step` could have told `later` something, in order; empty for an event and
 * itself, null when there is none. Goes back from `later`: in every round, as many more messages, how late an event of
 * each host may have been.
 */
export function findShortestCausalChain(
  index: StepIndex,
  step: number,
  later: number,
): readonly CausalChainLink[] | null {
  const goal = index.server(step);
  const end = index.server(later);
  if (goal === null || end === null || step > later) return null;
  const reached = new Map<Address, ChainEvent>([[end, { step: later, receipt: null, next: null }]]);
  let frontier = [...reached];
  while (frontier.length > 0) {
    const found = reached.get(goal);
    if (found !== undefined && found.step >= step) return toLinks(step, found);
    frontier = expandFrontier(index, reached, frontier, step);
  }
  return null;
}

/** An event from which a chain leads on, by the message that arrived in `receipt`, at a host that goes on by `next`. */
interface ChainEvent {
  readonly step: number;
  readonly receipt: number | null;
  readonly next: ChainEvent | null;
}

function expandFrontier(
  index: StepIndex,
  reached: Map<Address, ChainEvent>,
  frontier: readonly (readonly [Address, ChainEvent])[],
  earliest: number,
): [Address, ChainEvent][] {
  const better = new Map<Address, ChainEvent>();
  for (const [address, reach] of frontier) {
    for (let receipt = reach.step; receipt > earliest; receipt--) {
      if (index.server(receipt) !== address) continue;
      const sent = index.sendStep(receipt);
      const sender = sent === null ? null : index.server(sent);
      if (sent === null || sender === null || sent < earliest) continue;
      const known = better.get(sender) ?? reached.get(sender);
      if (known === undefined || sent > known.step) better.set(sender, { step: sent, receipt, next: reach });
    }
  }
  for (const [address, reach] of better) reached.set(address, reach);
  return [...better];
}

function toLinks(step: number, first: ChainEvent): CausalChainLink[] {
  const links: CausalChainLink[] = [];
  let at = step;
  for (let reach: ChainEvent | null = first; reach !== null; reach = reach.next) {
    if (reach.step > at) links.push({ from: at, to: reach.step, by: 'host' });
    if (reach.receipt !== null) links.push({ from: reach.step, to: reach.receipt, by: 'message' });
    at = reach.receipt ?? reach.step;
  }
  return links;
}
