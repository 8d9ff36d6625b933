import type { Address } from '../simulation/types.ts';
import {
  defineLessonProtocol,
  type LessonProtocol,
  type LessonSetting,
  otherProcesses,
  type ProcessTurn,
} from './process.ts';

type Account = {
  readonly balance: number;
  /** What it wrote down of itself; null while it has not. */
  readonly recorded: number | null;
  /** What came in on links whose marker was still awaited: money that was on its way. */
  readonly onTheWay: number;
  /** From whom a marker is still awaited. */
  readonly awaits: readonly Address[];
};
type AccountTurn = ProcessTurn<Account>;

const AMOUNT = 30;

/**
 * Accounts that pay each other, and two ways to add them up: everybody writes down its own balance, or a snapshot with
 * markers (Chandy and Lamport 1985), which writes down the messages as well. Links keep the order of messages.
 */
export function accountsProtocol(setting: LessonSetting): LessonProtocol {
  const amount = setting.numbers['amount'] ?? AMOUNT;
  const record = (turn: AccountTurn, awaits: readonly Address[]): void => {
    const { balance } = turn.values;
    turn.update({ recorded: balance, onTheWay: 0, awaits });
    turn.note('records', { balance });
  };
  const joinSnapshot = (turn: AccountTurn, awaits: readonly Address[]): void => {
    record(turn, awaits);
    turn.sendToAll(otherProcesses(turn.me, setting), 'MARKER');
  };
  const act = (turn: AccountTurn, what: string, to: Address | null): void => {
    const others = otherProcesses(turn.me, setting);
    if (what === 'snapshot') return joinSnapshot(turn, others);
    if (what === 'record') return record(turn, []);
    const payee = to ?? others[0];
    if (payee === undefined) return;
    turn.update({ balance: turn.values.balance - amount });
    turn.note('pays', { amount, to: payee });
    turn.send(payee, 'PAY', { amount });
  };
  const receive = (turn: AccountTurn, from: Address, name: string, paid: number): void => {
    const { balance, awaits, onTheWay, recorded } = turn.values;
    if (name === 'PAY') {
      turn.update({ balance: balance + paid, onTheWay: awaits.includes(from) ? onTheWay + paid : onTheWay });
      return turn.note('isPaid', { amount: paid, from });
    }
    const others = otherProcesses(turn.me, setting).filter((other) => other !== from);
    if (awaits.length === 0 && recorded === null) return joinSnapshot(turn, others);
    turn.update({ awaits: awaits.filter((other) => other !== from) });
    turn.note('hearsMarker', { from, onTheWay });
  };
  return defineLessonProtocol<Account>({
    fresh: (address) => ({ balance: setting.start(address), recorded: null, onTheWay: 0, awaits: [] }),
    Told: (turn, { order }) => act(turn, order.what, order.to),
    Received: (turn, { from, message: { name, values } }) => {
      receive(turn, from, name, (values['amount'] as number | undefined) ?? 0);
    },
  });
}
