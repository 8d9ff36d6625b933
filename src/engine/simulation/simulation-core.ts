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

/** The parts of a simulation that actions change. */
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
  /** Begins a step. */
  beginStep(kind: StepKind, atUs: number, step: number): void;
  /** Lets an item happen as a step. It must not be in the queue any more. */
  takeItem(item: QueueItem<Disk, Message>, atUs: number): void;
  deliver(envelope: Envelope<Message>, byHand: boolean, answer?: boolean): void;
  lose(envelope: Envelope<Message>, reason: LossReason): void;
  /** Begins a step of its own, unless an action has begun one. */
  fireTimer(index: number, atUs: number, byHand: boolean): void;
}

export const StepKind = { start: 0, delivery: 1, loss: 2, timer: 3, write: 4, action: 5 } as const;
export type StepKind = (typeof StepKind)[keyof typeof StepKind];

/**
 * What the last step did. A simulation has one such object, and the next step writes over it, so do not keep it. A step
 * changes at most one host.
 */
export interface StepRecord<State, Disk, Message, Order> {
  step: number;
  atUs: number;
  kind: StepKind;
  /** The host of the step. Null if it was about the whole network. */
  address: Address | null;
  before: Host<State, Disk, Message> | null;
  after: Host<State, Disk, Message> | null;
  /** The message delivered or lost in this step. */
  envelope: Envelope<Message> | null;
  /** The messages that left in this step. */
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
    envelope: null,
    sent: [],
    action: null,
  };
}
