import type { Address, SimEffect, SimInput, SimOutcome, SimProtocol } from '../simulation/types.ts';
import type { ProcessEventKind } from './process-events.ts';

/** Plain data, used for the state and the messages of small protocol processes. */
type ProcessValue = string | number | boolean | null | readonly ProcessValue[];
export type ProcessValues = { readonly [name: string]: ProcessValue };

/** A host that runs a small protocol. Only the values that its protocol stores on disk survive a crash. */
export interface ProcessMember<Values extends ProcessValues = ProcessValues> {
  readonly kind: 'process';
  readonly address: Address;
  /** Whether the process considers itself the coordinator. */
  readonly leads: boolean;
  readonly values: Values;
}

/** A message of a small protocol. `isQuiet` marks a bare acknowledgement, which is drawn faintly. */
export interface ProcessMessage {
  readonly type: 'Telling';
  readonly name: string;
  readonly isQuiet: boolean;
  readonly values: ProcessValues;
}

export interface ProcessNote {
  readonly type: 'Did';
  readonly deed: ProcessEventKind;
  /** The event's name in its small protocol, or an empty string if it has none. */
  readonly event: string;
  readonly values: ProcessValues;
}

/** A user's instruction to a process. `what` is an action name that its protocol understands. */
export interface ProcessOrder {
  readonly type: 'Act';
  readonly what: string;
  readonly to: Address | null;
}

/** An action that the user can choose for a process. `to` is the target process, if there is one. */
export interface ProcessActionOffer {
  readonly what: string;
  readonly to?: Address;
}

export interface SmallProtocol extends SimProtocol<ProcessMember, null, ProcessMessage, ProcessNote, ProcessOrder> {
  readonly offers?: ListOffers;
  /** Set if the processes form a ring. */
  readonly ring?: RingTopology;
}

interface RingTopology<Values extends ProcessValues = ProcessValues> {
  /** Whether a process stands for a position that no node occupies. */
  isVacant?(values: Values): boolean;
  /** Lists the processes that one knows beyond its successor. */
  listShortcuts?(values: Values): readonly Address[];
}

/** Lists the actions available for a process. `running` holds all processes that have not crashed. */
type ListOffers<Values extends ProcessValues = ProcessValues> = (
  self: ProcessMember<Values>,
  running: readonly ProcessMember<Values>[],
) => readonly ProcessActionOffer[];

type ProcessInput = SimInput<null, ProcessMessage, ProcessOrder>;
type ProcessEffect = SimEffect<ProcessMessage, ProcessNote>;
export type ProcessOutcome<Values extends ProcessValues = ProcessValues> = SimOutcome<
  ProcessMember<Values>,
  ProcessMessage,
  ProcessNote
>;

/** A scenario's settings for its small protocol. */
export interface ProtocolSetting {
  readonly processes: number;
  /** Numeric parameters by name. The protocol supplies defaults for missing ones. */
  readonly numbers: { readonly [name: string]: number };
  /** Returns the initial value of a process. */
  readonly start: (address: Address) => number;
  readonly events: readonly NamedEvent[];
  /** Returns the nth random number of a process, from 1 to 99. */
  readonly draw: (address: Address, nth: number) => number;
}

/** A named event in a small protocol: either local or, with `to`, the sending of a message whose arrival also has a name. */
interface NamedEvent {
  readonly name: string;
  readonly to: Address | null;
  readonly message: string;
  readonly arrival: string;
}

export function allProcesses({ processes }: ProtocolSetting): Address[] {
  return Array.from({ length: processes }, (_, index) => index + 1);
}

export function otherProcesses(self: Address, setting: ProtocolSetting): Address[] {
  return allProcesses(setting).filter((other) => other !== self);
}

/** The two timers that every host has. Each protocol decides what to use them for. */
export const FIRST_TIMER = 0;
export const SECOND_TIMER = 1;

/** The working state of one step of a process: its updated values and the effects produced so far. */
export class ProcessTurn<Values extends ProcessValues> {
  readonly me: Address;
  /** The current time on the process's own clock. */
  readonly nowUs: number;
  values: Values;
  leads: boolean;
  private readonly self: ProcessMember<Values>;
  private readonly effects: ProcessEffect[] = [];

  constructor(self: ProcessMember<Values>, nowUs: number) {
    this.self = self;
    this.me = self.address;
    this.values = self.values;
    this.leads = self.leads;
    this.nowUs = nowUs;
  }

  outcome(): ProcessOutcome<Values> {
    const { self, values, leads, effects } = this;
    const isSame = values === self.values && leads === self.leads;
    return { state: isSame ? self : { ...self, leads, values }, effects };
  }

  update(values: Partial<Values>): void {
    this.values = { ...this.values, ...values };
  }

  note(kind: ProcessEventKind, values: ProcessValues = {}, event = ''): void {
    this.effects.push({ type: 'Note', note: { type: 'Did', deed: kind, event, values }, causes: [] });
  }

  send(to: Address, name: string, values: ProcessValues = {}, isQuiet = false): void {
    this.effects.push({ type: 'Send', to, message: { type: 'Telling', name, isQuiet, values } });
  }

  sendToAll(all: readonly Address[], name: string, values?: ProcessValues): void {
    for (const to of all) this.send(to, name, values);
  }

  /** Sends a bare acknowledgement, which is drawn faintly. */
  acknowledge(to: Address, name: string, values: ProcessValues = {}): void {
    this.send(to, name, values, true);
  }

  setTimer(timer: number, us: number): void {
    this.effects.push({ type: 'SetTimer', timer, lowUs: us, highUs: us });
  }

  stopTimer(timer: number): void {
    this.effects.push({ type: 'StopTimer', timer });
  }
}

/** The definition of a small protocol: one handler per input type. Inputs without a handler are ignored. */
type ProcessRules<Values extends ProcessValues, TurnType extends ProcessTurn<Values>> = {
  readonly [I in ProcessInput['type']]?: (turn: TurnType, input: Extract<ProcessInput, { readonly type: I }>) => void;
} & {
  /** Creates the turn object, for protocols that use a subclass of `ProcessTurn`. */
  readonly turn?: (self: ProcessMember<Values>, nowUs: number) => TurnType;
  readonly fresh: (address: Address) => Values;
  /** Selects the values that survive a crash; they are persisted instantly. Absent if the process has no disk. */
  readonly onDisk?: (values: Values, address: Address) => Partial<Values>;
  readonly leads?: (values: Values, address: Address) => boolean;
  readonly offers?: ListOffers<Values>;
  readonly ring?: RingTopology<Values>;
};

/** Builds a simulator protocol from the handlers. A process keeps its object identity until its state changes. */
export function defineSmallProtocol<
  Values extends ProcessValues,
  TurnType extends ProcessTurn<Values> = ProcessTurn<Values>,
>(rules: ProcessRules<Values, TurnType>): SmallProtocol {
  return {
    timers: ['first', 'second'],
    step: (state, input) => {
      const rule = rules[input.type] as ((turn: ProcessTurn<Values>, input: ProcessInput) => void) | undefined;
      const self = state as ProcessMember<Values>;
      const turn = rules.turn?.(self, input.localUs) ?? new ProcessTurn(self, input.localUs);
      rule?.(turn, input);
      return turn.outcome();
    },
    getDurableState: () => null,
    restart: (address, _, last) => {
      const persisted = last === undefined ? {} : rules.onDisk?.(last.values as Values, address);
      const values = { ...rules.fresh(address), ...persisted };
      return { kind: 'process', address, leads: rules.leads?.(values, address) ?? false, values };
    },
    blankDisk: () => null,
    ...(rules.ring && { ring: rules.ring }),
    ...(rules.offers && { offers: rules.offers as unknown as ListOffers }),
  };
}

/** A message awaiting a reply: its name, its subject, its recipient, and its send time on the sender's clock. */
export type PendingMessage = readonly [message: string, about: ProcessValues[string], to: Address, sinceUs: number];
type ValuesWithPending = ProcessValues & { readonly pending: readonly PendingMessage[] };

/** One step of a process that tracks requests awaiting a reply, and times them out with the second timer. */
export class RequestReplyTurn<Values extends ValuesWithPending> extends ProcessTurn<Values> {
  private readonly before: readonly PendingMessage[];
  private readonly patienceUs: number;

  constructor(self: ProcessMember<Values>, nowUs: number, patienceUs: number) {
    super(self, nowUs);
    this.before = self.values.pending;
    this.patienceUs = patienceUs;
  }

  override outcome(): ProcessOutcome<Values> {
    const { pending } = this.values;
    const [earliest] = pending;
    if (pending !== this.before) {
      if (earliest === undefined) this.stopTimer(SECOND_TIMER);
      else this.setTimer(SECOND_TIMER, earliest[3] + this.patienceUs - this.nowUs);
    }
    return super.outcome();
  }

  private setPending(pending: readonly PendingMessage[]): void {
    this.values = { ...this.values, pending };
  }

  /** Sends a message that requires a reply. A recipient that does not reply in time is presumed to have crashed. */
  sendRequest(to: Address, message: string, about: ProcessValues[string] = null, values: ProcessValues = {}): void {
    this.send(to, message, values);
    this.setPending([...this.values.pending, [message, about, to, this.nowUs]]);
  }

  resolvePending(from: Address, message: string): PendingMessage | undefined {
    const { pending } = this.values;
    const found = pending.find((request) => request[2] === from && request[0] === message);
    if (found !== undefined) this.setPending(pending.filter((request) => request !== found));
    return found;
  }

  /** Removes and returns the requests that have timed out. */
  takeTimedOut(): readonly PendingMessage[] {
    const { pending } = this.values;
    const isLate = ([, , , sinceUs]: PendingMessage): boolean => this.nowUs - sinceUs >= this.patienceUs;
    this.setPending(pending.filter((request) => !isLate(request)));
    return pending.filter(isLate);
  }
}
