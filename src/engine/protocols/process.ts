import type { Address, SimEffect, SimInput, SimOutcome, SimProtocol } from '../simulation/types.ts';
import type { ProcessEventKind } from './process-events.ts';

/** Plain data: what a process remembers, what a message of a small protocol says. */
type ProcessValue = string | number | boolean | null | readonly ProcessValue[];
export type ProcessValues = { readonly [name: string]: ProcessValue };

/** A host that runs a small protocol. Only what its protocol has on disk survives a crash. */
export interface ProcessMember<Values extends ProcessValues = ProcessValues> {
  readonly kind: 'process';
  readonly address: Address;
  /** It takes itself for the coordinator. */
  readonly leads: boolean;
  readonly values: Values;
}

/** A message of a small protocol; `isQuiet`: an acknowledgement that says nothing else, drawn lightly. */
export interface ProcessMessage {
  readonly type: 'Telling';
  readonly name: string;
  readonly isQuiet: boolean;
  readonly values: ProcessValues;
}

export interface ProcessNote {
  readonly type: 'Did';
  readonly deed: ProcessEventKind;
  /** What the event is called in its lesson; empty for one without a name. */
  readonly event: string;
  readonly values: ProcessValues;
}

/** A process is told to do something, by a name that its protocol knows. */
export interface ProcessOrder {
  readonly type: 'Act';
  readonly what: string;
  readonly to: Address | null;
}

/** What a person can tell a process to do, with another one where `to` names it. */
export interface ProcessActionOffer {
  readonly what: string;
  readonly to?: Address;
}

export interface LessonProtocol extends SimProtocol<ProcessMember, null, ProcessMessage, ProcessNote, ProcessOrder> {
  readonly offers?: ListOffers;
}
/** `running`: all processes that are not crashed. */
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

/** What a scenario says about its small protocol. */
export interface LessonSetting {
  readonly processes: number;
  /** Numbers by name; what is absent is as the protocol says. */
  readonly numbers: { readonly [name: string]: number };
  /** What a process starts with. */
  readonly start: (address: Address) => number;
  readonly events: readonly NamedEvent[];
  /** The nth draw of a process, 1 to 99. */
  readonly draw: (address: Address, nth: number) => number;
}

/** An event of a process in its lesson: one of its own or, with `to`, one that sends a message, whose arrival has a name too. */
interface NamedEvent {
  readonly name: string;
  readonly to: Address | null;
  readonly message: string;
  readonly arrival: string;
}

export function allProcesses({ processes }: LessonSetting): Address[] {
  return Array.from({ length: processes }, (_, index) => index + 1);
}

export function otherProcesses(self: Address, setting: LessonSetting): Address[] {
  return allProcesses(setting).filter((other) => other !== self);
}

/** Waiting for an answer, and for what follows from it. The cluster has two timers per host. */
export const FIRST_TIMER = 0;
export const SECOND_TIMER = 1;

/** One step of a process: what it remembers by now, and what it orders. */
export class ProcessTurn<Values extends ProcessValues> {
  readonly me: Address;
  /** By its own clock. */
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

  note(deed: ProcessEventKind, values: ProcessValues = {}, event = ''): void {
    this.effects.push({ type: 'Note', note: { type: 'Did', deed, event, values }, causes: [] });
  }

  send(to: Address, name: string, values: ProcessValues = {}, isQuiet = false): void {
    this.effects.push({ type: 'Send', to, message: { type: 'Telling', name, isQuiet, values } });
  }

  sendToAll(all: readonly Address[], name: string, values?: ProcessValues): void {
    for (const to of all) this.send(to, name, values);
  }

  /** An answer that says nothing else. */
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

/** What a small protocol is made of. A process ignores an input for which there is no rule. */
type ProcessRules<Values extends ProcessValues, TurnType extends ProcessTurn<Values>> = {
  readonly [I in ProcessInput['type']]?: (turn: TurnType, input: Extract<ProcessInput, { readonly type: I }>) => void;
} & {
  /** How a step begins, if it takes more than a plain turn. */
  readonly turn?: (self: ProcessMember<Values>, nowUs: number) => TurnType;
  readonly fresh: (address: Address) => Values;
  /** What of its values a process has on disk, where they are written at once. Absent: it has no disk. */
  readonly onDisk?: (values: Values, address: Address) => Partial<Values>;
  readonly leads?: (values: Values, address: Address) => boolean;
  readonly offers?: ListOffers<Values>;
};

/** A process is the same object until something changes. */
export function defineLessonProtocol<
  Values extends ProcessValues,
  TurnType extends ProcessTurn<Values> = ProcessTurn<Values>,
>(rules: ProcessRules<Values, TurnType>): LessonProtocol {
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
    ...(rules.offers && { offers: rules.offers as unknown as ListOffers }),
  };
}

/** A message that has to be answered: what it is about, whom it went to, and when by the own clock. */
export type PendingMessage = readonly [message: string, about: ProcessValues[string], to: Address, sinceUs: number];
type ValuesWithPending = ProcessValues & { readonly pending: readonly PendingMessage[] };

/** One step of a process that waits for answers. */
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

  /** Sends what the other has to answer. Whoever does not in time has crashed, as far as this process can know. */
  sendRequest(to: Address, message: string, about: ProcessValues[string] = null, values: ProcessValues = {}): void {
    this.send(to, message, values);
    this.setPending([...this.values.pending, [message, about, to, this.nowUs]]);
  }

  resolvePending(from: Address, message: string): PendingMessage | undefined {
    const { pending } = this.values;
    const found = pending.find((one) => one[2] === from && one[0] === message);
    if (found !== undefined) this.setPending(pending.filter((one) => one !== found));
    return found;
  }

  /** What was not answered in time, taken out of the list. */
  takeTimedOut(): readonly PendingMessage[] {
    const { pending } = this.values;
    const isLate = ([, , , sinceUs]: PendingMessage): boolean => this.nowUs - sinceUs >= this.patienceUs;
    this.setPending(pending.filter((one) => !isLate(one)));
    return pending.filter(isLate);
  }
}
