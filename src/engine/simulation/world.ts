import type { QueueItem } from './queue.ts';
import type { Address, Envelope, Host, MessageRef, NetworkLink } from './types.ts';

/**
 * The whole state of a run at one moment. Immutable. `hosts` holds the servers and then the clients. Tables use places in
 * `hosts`, not addresses: links are by `from * hosts + to`, timers by `host * timers + timer`.
 */
export interface SimWorld<State, Disk, Message> {
  readonly nowUs: number;
  /** The number of the last step. 0 at the start. */
  readonly step: number;
  readonly hosts: readonly Host<State, Disk, Message>[];
  readonly links: readonly NetworkLink[];
  /** Messages on their way and unfinished writes, in heap order. */
  readonly queue: readonly QueueItem<Disk, Message>[];
  readonly held: readonly Envelope<Message>[];
  /** When each timer runs out. Infinity if it does not run. */
  readonly timerDueUs: readonly number[];
  /** What `Timers` keeps of a timer that stands still. -1 if it does not. */
  readonly timerParkedUs: readonly number[];
  /** From here on not in `stateHash`: counters, causes, and the progress in the list of actions. */
  readonly timerDraws: readonly number[];
  readonly timerSetStep: readonly number[];
  readonly timerSetI: readonly number[];
  readonly sentCounts: readonly number[];
  readonly writeCounts: readonly number[];
  readonly actionsDone: PlanProgress;
}

/** The progress in each list of the plan. */
export interface PlanProgress {
  readonly byTime: number;
  readonly byStep: number;
  /** Per action that waits for an event: how many have matched, and whether it was taken. */
  readonly matches: readonly number[];
  readonly taken: readonly boolean[];
  /** The actions whose event has happened. They come next. */
  readonly ready: readonly number[];
}

/** Before a run begins, and where a run goes on with other actions. */
export const INITIAL_PLAN_PROGRESS: PlanProgress = { byTime: 0, byStep: 0, matches: [], taken: [], ready: [] };

/** The messages on their way, by sender, receiver, number and copy. */
export function messagesInFlight<State, Disk, Message>(world: SimWorld<State, Disk, Message>): Envelope<Message>[] {
  const envelopes: Envelope<Message>[] = [...world.held];
  for (const item of world.queue) if (item.kind === 'envelope') envelopes.push(item);
  for (const host of world.hosts) for (const item of host.inbox) if (item.kind === 'envelope') envelopes.push(item);
  return envelopes.sort((a, b) => a.from - b.from || a.to - b.to || a.ordinal - b.ordinal || a.copy - b.copy);
}

/** Names a message in actions. */
export function toMessageRef({ from, to, ordinal, copy }: MessageRef): MessageRef {
  return { from, to, ordinal, copy };
}

/** `S1>S2#5`, or `S1>S2#5.1` for a duplicate. */
export function formatMessageName(ref: MessageRef, name: (address: Address) => string): string {
  return `${name(ref.from)}>${name(ref.to)}#${ref.ordinal}${ref.copy === 0 ? '' : `.${ref.copy}`}`;
}

/** How far a message has come, from 0 (just sent) to 1 (arriving). A held message does not move. */
export function messageProgressAt(envelope: Envelope<unknown>, atUs: number): number {
  if (envelope.roadUs === 0) return 1;
  const remainingUs = envelope.held ? envelope.arriveAtUs : envelope.arriveAtUs - atUs;
  return Math.min(1, Math.max(0, 1 - remainingUs / envelope.roadUs));
}
