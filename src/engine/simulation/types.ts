import type { TaggedUnion } from '#base/variants.ts';
import type { HostClock } from './clock.ts';
import type { IgnoredReason } from './ignored-reasons.ts';

/** The address of a host. Servers are 1, 2, 3 and so on; clients start at `CLIENT_ADDRESS_BASE + 1`. */
export type Address = number;
export const CLIENT_ADDRESS_BASE = 100;
/** An address that stands for whichever server is the leader when an action is taken. */
export const LEADER_PLACEHOLDER = 0;

export function isClient(address: Address): boolean {
  return address > CLIENT_ADDRESS_BASE;
}

/** An input from the simulator to a protocol. `localUs` is the host's own clock reading. */
export type SimInput<Disk, Message, Order> = TaggedUnion<'type', SimInputs<Disk, Message, Order>> & {
  readonly localUs: number;
  readonly step: number;
};

interface SimInputs<Disk, Message, Order> {
  /** `answer` is set if the user forces the host to accept or reject this message. */
  Received: { from: Address; message: Message; answer?: boolean };
  TimerFired: { timer: number };
  Written: { disk: Disk };
  /** The host starts or restarts. */
  Started: object;
  /** The user gives the host an order. */
  OrderReceived: { order: Order };
}

/**
 * An effect that a protocol requests from the simulator. A message waits for its host's pending writes, unless `leaves`
 * is set.
 */
export type SimEffect<Message, Note, Disk = never> =
  | {
      readonly type: 'Send';
      readonly to: Address;
      readonly message: Message;
      /** Lets the message wait for no write at all, only for writes from earlier steps, or for all but the latest. */
      readonly leaves?: 'atOnce' | 'afterEarlierWrites' | { readonly ignoredWrites: number };
    }
  /**
   * With `joins` (group commit), a write that is still queued for the disk stores the new state instead of a new write.
   * With `disk`, that is written instead of the durable part of the state.
   */
  | { readonly type: 'Persist'; readonly joins?: true; readonly disk?: Disk }
  | { readonly type: 'SetTimer'; readonly timer: number; readonly lowUs: number; readonly highUs: number }
  /** Sets a timer to a delay that the host has chosen itself. */
  | { readonly type: 'StartTimer'; readonly timer: number; readonly delayUs: number }
  /** The host has read the timer's next `count` delays with `delayAt`. */
  | { readonly type: 'ConsumeDelays'; readonly timer: number; readonly count: number }
  | { readonly type: 'Crash' }
  | { readonly type: 'StopTimer'; readonly timer: number }
  /** An event for the trace. `causes` are earlier steps that led to it. */
  | { readonly type: 'Note'; readonly note: Note; readonly causes: readonly number[] };

export interface SimOutcome<State, Message, Note, Disk = never> {
  readonly state: State;
  readonly effects: readonly SimEffect<Message, Note, Disk>[];
}

/** What a step may read of the simulation. Only edited code does, since it sees its disk and its random timeouts. */
export interface SimReader<State, Disk, Message> {
  host(address: Address): Host<State, Disk, Message>;
  timerIndex(address: Address, timer: number): number;
  readonly timers: {
    countDelays(index: number): number;
    delayAt(address: Address, timer: number, nth: number, lowUs: number, highUs: number): number;
  };
}

/**
 * A protocol that can run on the simulator. `State` is the state of a host, `Disk` its persistent part, `Note` a trace
 * event and `Order` a user's instruction. All functions are pure.
 */
export interface SimProtocol<State, Disk, Message, Note, Order> {
  /** The names of the timers that every host has. */
  readonly timers: readonly string[];
  step(
    state: State,
    input: SimInput<Disk, Message, Order>,
    explain: boolean,
    switches: HostSwitches | null,
    sim: SimReader<State, Disk, Message>,
  ): SimOutcome<State, Message, Note, Disk>;
  /** Returns the part of a state that is written to disk. */
  getDurableState(state: State): Disk;
  /**
   * Returns the state of a host that starts from this disk. `last` is its state when it crashed, absent for a new or
   * wiped host.
   */
  restart(address: Address, disk: Disk, last?: State): State;
  /** Returns the disk of a new host. */
  blankDisk(address: Address): Disk;
  /** Returns the disk of a host that has lost its data, if that differs from a new host's. */
  wipedDisk?(address: Address, switches: HostSwitches | null): Disk;
  /** Returns a host's state after an action has changed its clock or its switches, if that state depends on them. */
  adaptState?(before: Host<State, Disk, Message>, after: Host<State, Disk, Message>, nowUs: number): State;
  /**
   * Returns the processing time before a host sends this message. A host processes one message at a time. If absent,
   * sending is instantaneous.
   */
  workUs?(message: Message): number;
  /**
   * Replaces `LEADER_PLACEHOLDER` in an action with the current leader. Returns null if one is needed and there is
   * none.
   */
  resolveLeader?(action: SimAction<Order>, hosts: readonly Host<State, Disk, Message>[]): SimAction<Order> | null;
  /** Returns why an order can have no effect, or null if the host should get it. */
  refuseOrder?(order: Order, state: State): IgnoredReason | null;
  /** Returns a message with only the first `keep` items of its payload, or null if it has no more than that. */
  shorten?(message: Message, keep: number): Message | null;
}

/** One direction of a network link. Loss and duplication rates are in parts per million. */
export interface NetworkLink {
  readonly lowUs: number;
  readonly highUs: number;
  readonly lossPpm: number;
  readonly duplicatePpm: number;
  readonly cut: boolean;
  /** Fixed latencies for the first messages. Later ones are sampled from the range. */
  readonly scriptedUs: readonly number[];
}

/** A message in flight, identified by sender, receiver, ordinal and copy. */
export interface Envelope<Message> {
  readonly kind: 'envelope';
  readonly from: Address;
  readonly to: Address;
  /** The sequence number among the messages from this sender to this receiver, starting at 1. */
  readonly ordinal: number;
  /** 0 for the message itself, 1 and more for duplicates. */
  readonly copy: number;
  readonly message: Message;
  /** When it leaves its sender. This is later than the sending step if the sender needs processing time. */
  readonly sentAtUs: number;
  /** When it arrives or, if `doomed`, when it is lost. While `held`, this is relative to its release. */
  readonly dueAtUs: number;
  /** When it would arrive if it were not lost. While `held`, this is relative to its release. */
  readonly arriveAtUs: number;
  /** The total transit time, from which the page computes the message's position. */
  readonly roadUs: number;
  readonly doomed: boolean;
  readonly held: boolean;
  /** The event that sent it. `sentI` is -1 if the step was not explained. */
  readonly sentStep: number;
  readonly sentI: number;
}

/** A disk write that has not completed. The messages in `sends` leave when it does. */
export interface PendingWrite<Disk, Message> {
  readonly kind: 'write';
  readonly owner: Address;
  /** The sequence number among the host's writes, starting at 1. */
  readonly ordinal: number;
  readonly disk: Disk;
  readonly startedAtUs: number;
  readonly dueAtUs: number;
  readonly startedStep: number;
  readonly startedI: number;
  readonly sends: readonly { readonly to: Address; readonly message: Message }[];
}

/**
 * A host in mutable form. All hosts come from one constructor, so they share an object shape and stay fast to read
 * (docs/contributing/decisions.md).
 */
export class MutableHost<State, Disk, Message> {
  readonly address: Address;
  state: State;
  disk: Disk;
  /** The pending writes, in the order in which they started and will complete. */
  writes: readonly PendingWrite<Disk, Message>[];
  up: boolean;
  paused: boolean;
  /** What arrived while the host was paused, and the outgoing messages that it had not finished processing. */
  inbox: readonly (Envelope<Message> | PendingWrite<Disk, Message>)[];
  /** For each timer, whether it is frozen. */
  frozen: readonly boolean[];
  /** The number of times that the host has been started. */
  life: number;
  /** The clock keeps running while the host is paused or down. */
  clock: HostClock;
  /** The disk speed set by an action, or null to use the settings. */
  diskSpeed: DiskSpeed | null;
  /** The protocol switches that actions have set for this host, or null if there are none. */
  switches: HostSwitches | null;

  constructor(from: Host<State, Disk, Message>) {
    this.address = from.address;
    this.state = from.state;
    this.disk = from.disk;
    this.writes = from.writes;
    this.up = from.up;
    this.paused = from.paused;
    this.inbox = from.inbox;
    this.frozen = from.frozen;
    this.life = from.life;
    this.clock = from.clock;
    this.diskSpeed = from.diskSpeed;
    this.switches = from.switches;
  }
}

export type Host<State, Disk, Message> = Readonly<MutableHost<State, Disk, Message>>;

/** A disk's write latency. A disk that hangs completes no write until its speed is changed again. */
export type DiskSpeed = WriteLatency | 'hangs';
export type HostSwitches = { readonly [name: string]: boolean };

/** Identifies a message in actions. */
export interface MessageRef {
  readonly from: Address;
  readonly to: Address;
  readonly ordinal: number;
  readonly copy: number;
}

/** A possible next step that the user can choose: a message arrives or is lost, a timer fires, or a write completes. */
export type StepChoice =
  | { readonly do: 'takeMessage'; readonly message: MessageRef }
  /** `server` can also be the address of a client. */
  | { readonly do: 'takeTimer'; readonly server: Address; readonly timer: number }
  | { readonly do: 'takeWrite'; readonly server: Address; readonly write: number };

export type SimAction<Order> =
  | StepChoice
  | { readonly do: 'crash' | 'restart' | 'pause' | 'resume' | 'wipe'; readonly server: Address }
  /** Adds a new server, which must have the next free id. */
  | { readonly do: 'join'; readonly server: Address }
  | { readonly do: 'cut' | 'heal'; readonly from: Address; readonly to: Address }
  /** Cuts all links between the groups and restores all links within each group. */
  | { readonly do: 'partition'; readonly groups: readonly (readonly Address[])[] }
  | { readonly do: 'healAll' }
  | {
      readonly do: 'setLink';
      readonly from: Address;
      readonly to: Address;
      readonly change: Partial<Omit<NetworkLink, 'cut'>>;
    }
  | { readonly do: 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate'; readonly message: MessageRef }
  /** Delivers the message now and forces its receiver to accept or reject it, regardless of its rules. */
  | { readonly do: 'decide'; readonly message: MessageRef; readonly answer: boolean }
  | { readonly do: 'delay'; readonly message: MessageRef; readonly byUs: number }
  /** Leaves only the first `keep` entries in a request, as if its sender had chosen a smaller batch. */
  | { readonly do: 'shorten'; readonly message: MessageRef; readonly keep: number }
  | { readonly do: 'fireTimer' | 'freezeTimer' | 'unfreezeTimer'; readonly server: Address; readonly timer: number }
  /** Changes the clock's rate, sets it forward or back by `jumpUs`, or both. */
  | { readonly do: 'setClock'; readonly server: Address; readonly ratePpm?: number; readonly jumpUs?: number }
  /** Changes the disk's speed. Null restores the speed from the settings. */
  | { readonly do: 'setDisk'; readonly server: Address; readonly speed: DiskSpeed | null }
  | { readonly do: 'setSwitches'; readonly server: Address; readonly switches: HostSwitches }
  | { readonly do: 'tell'; readonly address: Address; readonly order: Order };

/** When an action is taken: at a time, right after a step, or right after a matching event. */
export type ActionTrigger = ActionTime | { readonly afterStep: number } | { readonly when: EventPredicate };

/** The time of an action. With `repeat`, it recurs every `everyUs` until `untilUs`. */
export interface ActionTime {
  readonly atUs: number;
  readonly repeat?: { readonly everyUs: number; readonly untilUs: number };
}

/** Matches events by type, server and fields. `nth` selects one of the matches, counting from 1. */
export interface EventPredicate {
  readonly type: string;
  readonly server: Address | null;
  readonly fields: { readonly [name: string]: string | number | boolean | null };
  readonly nth: number;
}

export interface ScheduledAction<Order> {
  readonly place: ActionTrigger;
  readonly action: SimAction<Order>;
  /** Set if the action is disabled. */
  readonly off?: true;
  /** Names the steering command that the action is part of. It does not affect the run. */
  readonly partOf?: string;
}

/** How long a write takes. Some writes can take much longer than most. */
export interface WriteLatency {
  readonly lowUs: number;
  readonly highUs: number;
  /** The share of slow writes in parts per million, and their latency range. */
  readonly slow?: { readonly ppm: number; readonly lowUs: number; readonly highUs: number };
}

/** Everything that a run needs besides its protocol and its initial world. */
export interface SimSettings {
  readonly seed: number;
  /** The link and disk settings for servers that join later. */
  readonly newcomer: { readonly link: NetworkLink; readonly writeLatency: WriteLatency };
  /** How long a write takes, per server. */
  readonly writeLatency: readonly WriteLatency[];
  /** For each server and timer, fixed values for its first delays. Later ones are random. */
  readonly scriptedTimers: readonly (readonly (readonly number[])[])[];
  /** Every message is held when it is sent. */
  readonly holdMessages: boolean;
  /** Whether a server that joins starts with frozen timers. */
  readonly freezeTimers: boolean;
  /** Whether outgoing messages wait for the host's pending writes. */
  readonly sendsWaitForDisk: boolean;
  /** Whether each timer reuses its first delay instead of sampling a new one. */
  readonly drawsOnce: boolean;
  /** The granularity of random timer delays: they exceed the minimum by a multiple of this. 0 means no rounding. */
  readonly timerStepUs: number;
}

/** Identifies an event. If only its step is known, `i` is -1 and the timeline looks it up by `find`. */
export interface EventRef {
  readonly step: number;
  readonly i: number;
  /** The lookup key for when `i` is -1, such as `sent:1>2#5`, `timer:3.0` or `write:2.7`. */
  readonly find?: string;
}

export interface SimTraceEvent<Fact> {
  readonly step: number;
  readonly i: number;
  readonly atUs: number;
  /** The host at which the event happened, or null if it concerns the whole network. */
  readonly server: Address | null;
  readonly causes: readonly EventRef[];
  readonly fact: Fact;
}
