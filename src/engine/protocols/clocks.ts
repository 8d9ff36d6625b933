import type { Address } from '../simulation/types.ts';
import {
  defineSmallProtocol,
  FIRST_TIMER,
  otherProcesses,
  type ProcessMessage,
  type ProcessTurn,
  type ProtocolSetting,
  type SmallProtocol,
} from './process.ts';

/** The offset that a process adds to its own clock to get its corrected time. */
type ClockOffset = { readonly offsetUs: number };

/** The address of the time server. */
const SERVER: Address = 1;
const DEFAULT_INTERVAL_MS = 2000;
const POLL_TIMEOUT_MS = 100;

/**
 * Drifting clocks: the first process periodically broadcasts its time, and the others adopt it. In between, their
 * clocks run at their own rates. Events are stamped with the corrected time of their process.
 */
export function driftingClocksProtocol(setting: ProtocolSetting): SmallProtocol {
  const everyUs = (setting.numbers['everyMs'] ?? DEFAULT_INTERVAL_MS) * 1000;
  return defineSmallProtocol<ClockOffset>({
    fresh: () => ({ offsetUs: 0 }),
    Started: (turn) => (turn.me === SERVER ? turn.setTimer(FIRST_TIMER, everyUs) : undefined),
    TimerFired: (turn) => {
      // A `fireTimer` action can fire a timer that was never set.
      if (turn.me !== SERVER) return;
      turn.sendToAll(otherProcesses(SERVER, setting), 'TIME', { us: turn.nowUs });
      turn.setTimer(FIRST_TIMER, everyUs);
    },
    OrderReceived: (turn, { order: { what, to } }) => {
      const event = setting.events.find(({ name }) => name === what);
      const receiver = event?.to ?? to;
      readClock(turn, what);
      if (receiver === null || receiver === turn.me) return;
      turn.send(receiver, event?.message ?? `from ${what}`, { arrival: event?.arrival ?? `${what}′` });
    },
    Received: (turn, { message: { values } }) => {
      // The name does not identify the server's broadcast, because a scenario can call its own message TIME.
      if ('us' in values) correct(turn, (values['us'] as number) - correctedTime(turn));
      else readClock(turn, String(values['arrival']));
    },
  });
}

function correctedTime({ nowUs, values }: ProcessTurn<ClockOffset>): number {
  return nowUs + values.offsetUs;
}

function readClock(turn: ProcessTurn<ClockOffset>, event: string): void {
  turn.note('readsClock', { us: correctedTime(turn) }, event);
}

function correct(turn: ProcessTurn<ClockOffset>, byUs: number): void {
  turn.update({ offsetUs: turn.values.offsetUs + byUs });
  turn.note('isCorrected', { byUs });
}

type PollingState = ClockOffset & {
  readonly askedUs: number;
  readonly asked: readonly Address[];
  /** How far each other process is ahead of the server, by address. */
  readonly ahead: readonly (readonly [Address, number])[];
};

/**
 * Clock averaging (Gusella and Zatti 1989, without their filter): a server polls all others for their time, estimates
 * each offset using half the round-trip time, and sends each the correction that brings it to the average.
 */
export function averagingClocksProtocol(setting: ProtocolSetting): SmallProtocol {
  const average = (turn: ProcessTurn<PollingState>): void => {
    const { ahead } = turn.values;
    if (ahead.length === 0) return;
    const sum = ahead.reduce((total, [, us]) => total + us, 0);
    const averageUs = Math.round(sum / ahead.length);
    turn.update({ asked: [], ahead: [] });
    correct(turn, averageUs);
    turn.stopTimer(FIRST_TIMER);
    for (const [address, us] of ahead) turn.send(address, 'CORRECT', { byUs: averageUs - us });
  };

  const receive = (turn: ProcessTurn<PollingState>, from: Address, { name, values }: ProcessMessage): void => {
    const nowUs = correctedTime(turn);
    if (name === 'WHAT TIME') return turn.send(from, 'TIME', { us: nowUs });
    if (name === 'CORRECT') return correct(turn, values['byUs'] as number);

    const { askedUs, asked, ahead } = turn.values;
    if (!asked.includes(from)) return;
    const theirsUs = (values['us'] as number) + Math.round((nowUs - askedUs) / 2);
    const waitsFor = asked.filter((other) => other !== from);
    turn.update({ asked: waitsFor, ahead: [...ahead, [from, theirsUs - nowUs]] });
    if (waitsFor.length === 0) average(turn);
  };

  return defineSmallProtocol<PollingState>({
    fresh: (address) => ({ offsetUs: setting.start(address) * 1000, askedUs: 0, asked: [], ahead: [] }),
    Received: (turn, { from, message }) => receive(turn, from, message),
    OrderReceived: (turn, { order }) => {
      if (order.what === 'lie') return correct(turn, (setting.numbers['lieMs'] ?? 60_000) * 1000);
      const asked = otherProcesses(turn.me, setting);
      turn.update({ askedUs: correctedTime(turn), asked, ahead: [] });
      turn.sendToAll(asked, 'WHAT TIME');
      turn.setTimer(FIRST_TIMER, POLL_TIMEOUT_MS * 1000);
    },
    TimerFired: average,
  });
}
