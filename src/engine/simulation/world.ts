import { clamp } from '#base/clamp.ts';
import type { QueueItem } from './queue.ts';
import type { Address, Envelope, Host, MessageRef, NetworkLink } from './types.ts';

/**
 * The complete, immutable state of a run at one moment. `hosts` holds the servers and then the clients. Tables are
 * indexed by position in `hosts`, not by address: links by `from * hosts + to`, timers by `host * timers + timer`.
 */
export interface SimWorld<State, Disk, Message> {
  readonly nowUs: number;
  /** The number of the last step. 0 at the start. */
  readonly step: number;
  readonly hosts: readonly Host<State, Disk, Message>[];
  readonly links: readonly NetworkLink[];
  /** In-flight messages and pending writes, in heap order. */
  readonly queue: readonly QueueItem<Disk, Message>[];
  readonly held: readonly Envelope<Message>[];
  /** When each timer fires, or Infinity if it is not running. */
  readonly timerDueUs: readonly number[];
  /** The parked value of each suspended timer (see `HostTimers`), or -1 if it is not suspended. */
  readonly timerParkedUs: readonly number[];
  /**
   * This and the following fields are not part of `stateHash`: counters, causes, and the progress through the actions.
   */
  readonly timerDraws: readonly number[];
  readonly timerSetStep: readonly number[];
  readonly timerSetI: readonly number[];
  readonly sentCounts: readonly number[];
  readonly writeCounts: readonly number[];
  readonly actionsDone: PlanProgress;
}

/** How far a run has progressed through each list of its action plan. */
export interface PlanProgress {
  readonly byTime: number;
  readonly byStep: number;
  /**
   * For each event-triggered action, the number of matching events so far. `taken` says whether it has been triggered.
   */
  readonly matches: readonly number[];
  readonly taken: readonly boolean[];
  /** The indexes of the actions whose event has happened. They run next. */
  readonly ready: readonly number[];
}

/** The progress at the start of a run, and when a run continues with a new list of actions. */
export const INITIAL_PLAN_PROGRESS: PlanProgress = { byTime: 0, byStep: 0, matches: [], taken: [], ready: [] };

/** Returns the in-flight messages, sorted by sender, receiver, ordinal and copy. */
export function messagesInFlight<State, Disk, Message>(world: SimWorld<State, Disk, Message>): Envelope<Message>[] {
  const envelopes: Envelope<Message>[] = [...world.held];
  for (const item of world.queue) if (item.kind === 'envelope') envelopes.push(item);
  for (const host of world.hosts) for (const item of host.inbox) if (item.kind === 'envelope') envelopes.push(item);
  return envelopes.sort((a, b) => a.from - b.from || a.to - b.to || a.ordinal - b.ordinal || a.copy - b.copy);
}

/** Extracts the fields that identify a message. */
export function toMessageRef({ from, to, ordinal, copy }: MessageRef): MessageRef {
  return { from, to, ordinal, copy };
}

/** Returns a message's name: `S1>S2#5`, or `S1>S2#5.1` for a duplicate. */
export function formatMessageName(ref: MessageRef, name: (address: Address) => string): string {
  return `${name(ref.from)}>${name(ref.to)}#${ref.ordinal}${ref.copy === 0 ? '' : `.${ref.copy}`}`;
}

/** Returns how far a message has travelled, from 0 (just sent) to 1 (arriving). A held message does not move. */
export function messageProgressAt(envelope: Envelope<unknown>, atUs: number): number {
  if (envelope.roadUs === 0) return 1;
  const remainingUs = envelope.held ? envelope.arriveAtUs : envelope.arriveAtUs - atUs;
  return clamp(1 - remainingUs / envelope.roadUs, 0, 1);
}
