import type { LossReason, SimFact } from './events.ts';
import type { EventQueue, QueueItem } from './queue.ts';
import type { HostTimers } from './timers.ts';
import type {
  Address,
  Envelope,
  EventRef,
  Host,
  NetworkLink,
  SimAction,
  SimInput,
  SimProtocol,
  SimSettings,
} from './types.ts';

/** The internals of a simulation that actions read and modify. */
export interface SimulationCore<State, Disk, Message, Note, Order> {
  readonly protocol: SimProtocol<State, Disk, Message, Note, Order>;
  readonly record: StepRecord<State, Disk, Message, Order>;
  readonly nowUs: number;
  readonly step: number;
  readonly settings: SimSettings;
  readonly hosts: Host<State, Disk, Message>[];
  serverCount: number;
  sentCounts: number[];
  readonly writeCounts: number[];
  links: readonly NetworkLink[];
  held: Envelope<Message>[];
  readonly queue: EventQueue<Disk, Message>;
  readonly timers: HostTimers;
  host(address: Address): Host<State, Disk, Message>;
  linkIndex(from: Address, to: Address): number;
  timerIndex(address: Address, timer: number): number;
  emit(server: Address | null, fact: SimFact<Message> | Note, causes: readonly EventRef[]): void;
  stepHost(address: Address, input: SimInput<Disk, Message, Order>): void;
  replace(host: Host<State, Disk, Message>): void;
  beginStep(kind: StepKind, atUs: number, step: number): void;
  /** Processes a message or write as a step. The item must already have been removed from the queue. */
  takeItem(item: QueueItem<Disk, Message>, atUs: number): void;
  deliver(envelope: Envelope<Message>, byHand: boolean, answer?: boolean): void;
  lose(envelope: Envelope<Message>, reason: LossReason): void;
  /** Fires a timer in a step of its own, unless an action has already begun the step (`byHand`). */
  fireTimer(index: number, atUs: number, byHand: boolean): void;
}

export const StepKind = { start: 0, delivery: 1, loss: 2, timer: 3, write: 4, action: 5 } as const;
export type StepKind = (typeof StepKind)[keyof typeof StepKind];

/**
 * Describes the last step. A simulation reuses one such object for every step, so do not keep a reference. A step
 * changes at most one host.
 */
export interface StepRecord<State, Disk, Message, Order> {
  step: number;
  atUs: number;
  kind: StepKind;
  /** The host that took the step, or null if the step concerned the whole network. */
  address: Address | null;
  before: Host<State, Disk, Message> | null;
  after: Host<State, Disk, Message> | null;
  /** With an instant disk, writes complete within the step. These are the host's states before each of them. */
  readonly midway: Host<State, Disk, Message>[];
  /** The message delivered or lost in this step. */
  envelope: Envelope<Message> | null;
  /** The messages sent in this step. */
  readonly sent: Envelope<Message>[];
  action: SimAction<Order> | null;
}

export function createStepRecord<State, Disk, Message, Order>(): StepRecord<State, Disk, Message, Order> {
  return {
    step: 0,
    atUs: 0,
    kind: StepKind.start,
    address: null,
    before: null,
    after: null,
    midway: [],
    envelope: null,
    sent: [],
    action: null,
  };
}
