import {
  addressField,
  booleanField,
  dataField,
  type FactsFromSchema,
  type FieldValue,
  numberField,
  textField,
  timerField,
} from '#base/variants.ts';
import type { Address, DiskSpeed, Envelope, EventRef, HostSwitches, NetworkLink, SimTraceEvent } from './types.ts';

const envelope = dataField<Envelope<unknown>>();

/** The schema of the simulator's trace events. Times are virtual microseconds. */
export const SIM_FACTS = {
  // The simulation
  Started: {},
  /** A new server starts with an empty state. */
  Joined: {},
  MessageSent: { envelope },
  /** `byHand` is true if an action delivered the message early. */
  MessageReceived: { envelope, byHand: booleanField },
  /**
   * The `reason` is `loss` (random loss), `cut` (a cut connection), `down` (the receiver crashed), `unsent` (the sender
   * crashed first) or `dropped` (an action).
   */
  MessageLost: { envelope, reason: textField('loss', 'cut', 'down', 'unsent', 'dropped') },
  /** A message has reached a frozen server, and waits for it to resume. */
  MessageWaits: { envelope },
  MessageHeld: { envelope },
  MessageReleased: { envelope },
  MessageDelayed: { envelope, byUs: numberField },
  MessageDuplicated: { envelope },
  /** The request carries only its first `keep` entries. */
  MessageShortened: { envelope, keep: numberField },
  /** `delayUs` is measured by the server's own clock. */
  TimerSet: { timer: timerField, dueAtUs: numberField, delayUs: numberField },
  /** `byHand` is true if an action fired the timer early. */
  TimerFired: { timer: timerField, byHand: booleanField },
  TimerFrozen: { timer: timerField },
  TimerUnfrozen: { timer: timerField },
  /** How fast the clock runs, in parts per million. */
  ClockSet: { ratePpm: numberField },
  /** The clock's reading jumps forward or back by `byUs`. Its timers are not affected. */
  ClockJumped: { byUs: numberField },
  /** `speed` is the new write time, `hangs` for a hung disk, or null if the disk is back to normal. */
  DiskChanged: { speed: dataField<DiskSpeed | null>() },
  /** `switches` holds the server's new settings. */
  SwitchesSet: { switches: dataField<HostSwitches>() },
  /** `ordinal` is the write's sequence number on this server. */
  WriteStarted: { ordinal: numberField, dueAtUs: numberField },
  /** The new state is merged into write number `ordinal`, which is still waiting for the disk. */
  WriteJoined: { ordinal: numberField },
  WriteCompleted: { ordinal: numberField },
  /** A write has finished on a frozen server, which will handle it after resuming. */
  WriteWaits: { ordinal: numberField },
  /** These messages will be sent once write number `ordinal` is durable. */
  MessagesHeldBack: { ordinal: numberField, count: numberField },
  /** `lostWrites` is the number of unfinished disk writes that were lost. */
  Crashed: { lostWrites: numberField },
  Restarted: {},
  /** The server is frozen. */
  Paused: {},
  /** The frozen server resumes. */
  Resumed: {},
  DiskWiped: {},
  LinkCut: { from: addressField, to: addressField },
  LinkHealed: { from: addressField, to: addressField },
  /** `groups` lists the servers that can still reach each other. */
  Partitioned: { groups: dataField<readonly (readonly Address[])[]>() },
  /** Every connection is restored. */
  NetworkHealed: {},
  /** `link` holds the connection's latency, loss rate and duplication rate. */
  LinkChanged: { from: addressField, to: addressField, link: dataField<NetworkLink>() },
  /** An action gave a client or server the instruction in `order`. */
  OrderGiven: { order: dataField<unknown>() },
  /** An action was impossible at this moment. */
  ActionIgnored: { action: textField<string>(), reason: textField<string>() },
};

export type LossReason = FieldValue<(typeof SIM_FACTS)['MessageLost']['reason']>;

type WithMessage<Fact, Message> = Fact extends { readonly envelope: unknown }
  ? Omit<Fact, 'envelope'> & { readonly envelope: Envelope<Message> }
  : Fact;

/** A trace event of the simulator, generic in the message type. */
export type SimFact<Message> = WithMessage<FactsFromSchema<typeof SIM_FACTS>, Message>;

/** The event types that are caused by a decision in the same step, if there was one. */
const DECISION_EFFECT_TYPES: readonly string[] = [
  'MessageSent',
  'MessagesHeldBack',
  'TimerSet',
  'WriteStarted',
  'WriteJoined',
];

/**
 * Returns the causes of the next event of a step. Every event after the first has a cause in the same step: the last
 * decision for a message, timer or write, and the first event for anything else.
 */
export function computeEventCauses<Fact>(
  events: readonly SimTraceEvent<Fact>[],
  step: number,
  fact: Fact,
  causes: readonly EventRef[],
): readonly EventRef[] {
  if (events.length === 0 || typeOf(fact) === 'Started') return causes;
  const i = findCauseInStep(events, fact);
  const reason: EventRef = { step, i };
  if (causes.length === 0) return [reason];
  return [reason, ...causes.filter((cause) => cause.step !== step || cause.i !== i)];
}

/**
 * Returns the index of the event in this step that causes `fact`: the last decision for a message, timer or write, and
 * otherwise the first event. The backward scan ends at the previous event of the same category and reuses its cause,
 * because a server that catches up applies thousands of entries in one step. It also ends at a Started event, because
 * step 0 starts several hosts and each one's events begin there.
 */
function findCauseInStep<Fact>(events: readonly SimTraceEvent<Fact>[], fact: Fact): number {
  const followsDecision = DECISION_EFFECT_TYPES.includes(typeOf(fact));
  for (let i = events.length - 1; i > 0; i--) {
    const { fact: earlier, causes } = events[i] as SimTraceEvent<Fact>;
    const type = typeOf(earlier);
    if (type === 'Started' || (followsDecision && (earlier as { readonly decision?: unknown }).decision !== undefined))
      return i;
    if (DECISION_EFFECT_TYPES.includes(type) === followsDecision) return causes[0]?.i ?? 0;
  }
  return 0;
}

function typeOf(fact: unknown): string {
  return (fact as { readonly type?: string } | undefined)?.type ?? '';
}

/** Returns a reference to the event that sent a message: by position if that is known, otherwise by name. */
export function refToSendEvent(envelope: Envelope<unknown>): EventRef {
  const { from, to, ordinal, copy } = envelope;
  return { step: envelope.sentStep, i: envelope.sentI, find: `sent:${from}>${to}#${ordinal}.${copy}` };
}

/** Returns a reference to the first event of each of these steps. */
export function refsToFirstEvents(steps: readonly number[]): EventRef[] {
  return steps.map((step) => ({ step, i: 0 }));
}
