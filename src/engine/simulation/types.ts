import type { TaggedUnion } from '../../base/variants.ts';
import type { HostClock } from './clock.ts';

/** The address of a host. Servers are 1, 2, 3. Clients come after `CLIENT_BASE`. */
export type Address = number;
export const CLIENT_ADDRESS_BASE = 100;
/** In an action: whichever server leads when the action is taken. */
export const LEADER_PLACEHOLDER = 0;

export function isClient(address: Address): boolean {
  return address > CLIENT_ADDRESS_BASE;
}

/** What the simulator tells a protocol. `localUs` is what the host's own clock says. */
export type SimInput<Disk, Message, Order> = TaggedUnion<'type', SimInputs<Disk, Message, Order>> & {
  readonly localUs: number;
  readonly step: number;
};

interface SimInputs<Disk, Message, Order> {
  /** `answer`: the user decides in place of the host whether it says yes or no to this message. */
  Received: { from: Address; message: Message; answer?: boolean };
  TimerFired: { timer: number };
  Written: { disk: Disk };
  /** The host starts or restarts. */
  Started: object;
  /** The user tells the host to do something. */
  Told: { order: Order };
}

/** What a protocol orders. A message waits for the writes of its host, unless `leaves` says otherwise. */
export type SimEffect<Message, Note> =
  | {
      readonly type: 'Send';
      readonly to: Address;
      readonly message: Message;
      /** Whether it waits for no write at all, or for all but the write of this step. */
      readonly leaves?: 'atOnce' | 'afterEarlierWrites';
    }
  /** `joins`: if an earlier write still waits for the disk, that one writes the new state, too. */
  | { readonly type: 'Persist'; readonly joins?: true }
  | { readonly type: 'SetTimer'; readonly timer: number; readonly lowUs: number; readonly highUs: number }
  | { readonly type: 'StopTimer'; readonly timer: number }
  /** An event for the trace. `causes` are earlier steps that led to it. */
  | { readonly type: 'Note'; readonly note: Note; readonly causes: readonly number[] };

export interface SimOutcome<State, Message, Note> {
  readonly state: State;
  readonly effects: readonly SimEffect<Message, Note>[];
}

/**
 * A protocol that can run on the simulator. `S` is the state of a host, `D` its disk, `M` a message, `N` an event for the trace
 * and `O` an order of the user. All functions are pure.
 */
export interface SimProtocol<State, Disk, Message, Note, Order> {
  /** The names of the timers that every host has. */
  readonly timers: readonly string[];
  step(
    state: State,
    input: SimInput<Disk, Message, Order>,
    explain: boolean,
    switches: HostSwitches | null,
  ): SimOutcome<State, Message, Note>;
  /** The part of a state that is written to disk. */
  getDurableState(state: State): Disk;
  /** The state of a host that has just started from its disk. `last`: what it was when it crashed. Absent: nothing is left. */
  restart(address: Address, disk: Disk, last?: State): State;
  /** The disk of a new host. */
  blankDisk(address: Address): Disk;
  /** How long a host works before it sends this. It does one thing after the other. Absent: it needs no time. */
  workUs?(message: Message): number;
  /** An action with the server that leads at this moment in place of `LEADER`. Null if no server leads. */
  resolveLeader?(action: SimAction<Order>, hosts: readonly Host<State, Disk, Message>[]): SimAction<Order> | null;
}

/** One direction of a connection. Loss and duplication are in parts per million. */
export interface NetworkLink {
  readonly lowUs: number;
  readonly highUs: number;
  readonly lossPpm: number;
  readonly duplicatePpm: number;
  readonly cut: boolean;
  /** The latencies of the first messages. The range counts after them. */
  readonly scriptedUs: readonly number[];
}

/** A message on its way. It is identified by sender, receiver, number and copy. */
export interface Envelope<Message> {
  readonly kind: 'envelope';
  readonly from: Address;
  readonly to: Address;
  /** The first message from this sender to this receiver is 1. */
  readonly ordinal: number;
  /** 0 for the message itself, 1 and more for duplicates. */
  readonly copy: number;
  readonly message: Message;
  /** When it leaves its sender. That is later than the step that sent it if the sender has to work first. */
  readonly sentAtUs: number;
  /** When it arrives or, if `doomed`, when it is lost. While `held`: how much later than its release. */
  readonly dueAtUs: number;
  /** When it would arrive if it were not lost. While `held`: how much later than its release. */
  readonly arriveAtUs: number;
  /** How long the whole way takes. From this the page knows where the message is. */
  readonly roadUs: number;
  readonly doomed: boolean;
  readonly held: boolean;
  /** The event that sent it. `sentI` is -1 if the step was not explained. */
  readonly sentStep: number;
  readonly sentI: number;
}

/** A disk write that is not finished. `sends` leave when it is. */
export interface PendingWrite<Disk, Message> {
  readonly kind: 'write';
  readonly owner: Address;
  /** The first write of a host is 1. */
  readonly ordinal: number;
  readonly disk: Disk;
  readonly startedAtUs: number;
  readonly dueAtUs: number;
  readonly startedStep: number;
  readonly startedI: number;
  readonly sends: readonly { readonly to: Address; readonly message: Message }[];
}

/** A host while it is written to. One constructor makes all of them, which keeps reading them fast (docs/decisions.md). */
export class MutableHost<State, Disk, Message> {
  readonly address: Address;
  state: State;
  disk: Disk;
  /** In the order in which they began and will finish. */
  writes: readonly PendingWrite<Disk, Message>[];
  up: boolean;
  paused: boolean;
  /** What arrived while the host was frozen, and the messages that it was working for. */
  inbox: readonly (Envelope<Message> | PendingWrite<Disk, Message>)[];
  /** By timer: whether it stands still. */
  frozen: readonly boolean[];
  /** How often the host was started. */
  life: number;
  /** The clock runs on while the host is frozen or has crashed. */
  clock: HostClock;
  /** How its disk works since an action changed that. Null: as the settings say. */
  diskSpeed: DiskSpeed | null;
  /** What an action has set for this host. The protocol knows the names. Null: nothing. */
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

/** A disk that hangs finishes no write until it works again. */
export type DiskSpeed = WriteLatency | 'hangs';
export type HostSwitches = { readonly [name: string]: boolean };

/** Names a message in actions. */
export interface MessageRef {
  readonly from: Address;
  readonly to: Address;
  readonly ordinal: number;
  readonly copy: number;
}

/** A step that can be chosen: a message arrives or is lost, a timer runs out, a write is finished. */
export type StepChoice =
  | { readonly do: 'takeMessage'; readonly message: MessageRef }
  /** Also a timer of a client. */
  | { readonly do: 'takeTimer'; readonly server: Address; readonly timer: number }
  | { readonly do: 'takeWrite'; readonly server: Address; readonly write: number };

export type SimAction<Order> =
  | StepChoice
  | { readonly do: 'crash' | 'restart' | 'pause' | 'resume' | 'wipe'; readonly server: Address }
  /** A new server joins. There are no gaps between the numbers. */
  | { readonly do: 'join'; readonly server: Address }
  | { readonly do: 'cut' | 'heal'; readonly from: Address; readonly to: Address }
  /** Cuts all connections between the groups and restores all inside a group. */
  | { readonly do: 'partition'; readonly groups: readonly (readonly Address[])[] }
  | { readonly do: 'healAll' }
  | {
      readonly do: 'setLink';
      readonly from: Address;
      readonly to: Address;
      readonly change: Partial<Omit<NetworkLink, 'cut'>>;
    }
  | { readonly do: 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate'; readonly message: MessageRef }
  /** The message arrives now, and its receiver says yes or no to it, whatever its rules say. */
  | { readonly do: 'decide'; readonly message: MessageRef; readonly answer: boolean }
  | { readonly do: 'delay'; readonly message: MessageRef; readonly byUs: number }
  | { readonly do: 'fireTimer' | 'freezeTimer' | 'unfreezeTimer'; readonly server: Address; readonly timer: number }
  /** The clock runs at another rate, is set forward or back by `jumpUs`, or both. */
  | { readonly do: 'setClock'; readonly server: Address; readonly ratePpm?: number; readonly jumpUs?: number }
  /** Null: the disk works again as the settings say. */
  | { readonly do: 'setDisk'; readonly server: Address; readonly speed: DiskSpeed | null }
  | { readonly do: 'setSwitches'; readonly server: Address; readonly switches: HostSwitches }
  | { readonly do: 'tell'; readonly address: Address; readonly order: Order };

/** When an action comes: at a time, right after a step, or right after an event that matches. */
export type ActionTrigger = ActionTime | { readonly afterStep: number } | { readonly when: EventPredicate };

/** With `repeat`, the action comes again and again until that time. */
export interface ActionTime {
  readonly atUs: number;
  readonly repeat?: { readonly everyUs: number; readonly untilUs: number };
}

/** Matches events by type, server and fields. `nth` picks one of them, and the first is 1. */
export interface EventPredicate {
  readonly type: string;
  readonly server: Address | null;
  readonly fields: { readonly [name: string]: string | number | boolean | null };
  readonly nth: number;
}

export interface ScheduledAction<Order> {
  readonly place: ActionTrigger;
  readonly action: SimAction<Order>;
  /** The action is switched off. */
  readonly off?: true;
}

/** How long a write takes. Some writes can take much longer than most. */
export interface WriteLatency {
  readonly lowUs: number;
  readonly highUs: number;
  /** How many of a million writes are slow, and how long they take. */
  readonly slow?: { readonly ppm: number; readonly lowUs: number; readonly highUs: number };
}

/** Everything that a run needs besides its protocol and its first world. */
export interface SimSettings {
  readonly seed: number;
  /** The connections and the disk of a server that joins later. */
  readonly newcomer: { readonly link: NetworkLink; readonly writeLatency: WriteLatency };
  /** How long a write takes, per server. */
  readonly writeLatency: readonly WriteLatency[];
  /** Per server and timer: its first delays. The later ones are random. */
  readonly scriptedTimers: readonly (readonly (readonly number[])[])[];
  /** Every message is held when it is sent. */
  readonly holdMessages: boolean;
  /** Whether messages wait until the writes before them are finished. */
  readonly sendsWaitForDisk: boolean;
  /** Whether a timer always takes as long as the first time. */
  readonly drawsOnce: boolean;
  /** A random delay of a timer is longer than the shortest one by a multiple of this. 0: by any time. */
  readonly timerStepUs: number;
}

/** Names an event. If only its step is known, `i` is -1, and the timeline looks for it with `find`. */
export interface EventRef {
  readonly step: number;
  readonly i: number;
  /** The event that is meant, if `i` is -1: `sent:1>2#5`, `timer:3.0`, `write:2.7`. */
  readonly find?: string;
}

export interface SimTraceEvent<Fact> {
  readonly step: number;
  readonly i: number;
  readonly atUs: number;
  /** The host of the event. Null if it is about the whole network. */
  readonly server: Address | null;
  readonly causes: readonly EventRef[];
  readonly fact: Fact;
}
