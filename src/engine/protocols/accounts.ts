import type { Address } from '../simulation/types.ts';
import {
  defineSmallProtocol,
  otherProcesses,
  type ProcessTurn,
  type ProtocolSetting,
  type SmallProtocol,
} from './process.ts';

type Account = {
  readonly balance: number;
  /** The balance recorded for the snapshot, or null if it has not been recorded yet. */
  readonly recorded: number | null;
  /** Money that was in flight: received on links whose marker had not yet arrived. */
  readonly onTheWay: number;
  /** The processes whose marker has not yet arrived. */
  readonly awaits: readonly Address[];
};
type AccountTurn = ProcessTurn<Account>;

const AMOUNT = 30;

/**
 * Accounts that pay each other, with two ways to total them: each process records only its own balance, or a snapshot
 * with markers (Chandy and Lamport 1985) also records in-flight messages. That algorithm assumes FIFO links, which
 * the simulated network provides only at a fixed latency.
 */
export function accountsProtocol(setting: ProtocolSetting): SmallProtocol {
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

  return defineSmallProtocol<Account>({
    fresh: (address) => ({ balance: setting.start(address), recorded: null, onTheWay: 0, awaits: [] }),
    OrderReceived: (turn, { order }) => act(turn, order.what, order.to),
    Received: (turn, { from, message: { name, values } }) => {
      receive(turn, from, name, (values['amount'] as number | undefined) ?? 0);
    },
  });
}
