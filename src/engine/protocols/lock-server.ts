import type { Address } from '../simulation/types.ts';
import { defineSmallProtocol, type ProcessTurn, type SmallProtocol } from './process.ts';

type LockState = {
  /** The process's position relative to the critical section. Null on the coordinator. */
  readonly standing: 'outside' | 'waiting' | 'inside' | null;
  /** On the coordinator: the current lock holder. `queue` lists the waiting processes. */
  readonly holder: Address | null;
  readonly queue: readonly Address[];
};
type LockTurn = ProcessTurn<LockState>;

const COORDINATOR: Address = 1;

/**
 * Mutual exclusion with a central coordinator, which grants the lock to one process at a time and queues the others in
 * memory. Only the holder can release the lock. Requests are not numbered, so each message must arrive exactly once.
 */
export function lockServerProtocol(): SmallProtocol {
  return defineSmallProtocol<LockState>({
    fresh: (address) => ({ standing: address === COORDINATOR ? null : 'outside', holder: null, queue: [] }),
    leads: (_, address) => address === COORDINATOR,
    Received: (turn, { from, message }) => receive(turn, from, message.name),
    OrderReceived: (turn, { order }) => (order.what === 'leave' ? releaseLock(turn) : requestLock(turn)),
  });
}

function requestLock(turn: LockTurn): void {
  if (turn.values.standing !== 'outside') return;
  turn.update({ standing: 'waiting' });
  turn.note('asks');
  turn.send(COORDINATOR, 'REQUEST');
}

function releaseLock(turn: LockTurn): void {
  if (turn.values.standing !== 'inside') return;
  turn.update({ standing: 'outside' });
  turn.note('leaves');
  turn.send(COORDINATOR, 'RELEASE');
}

function receive(turn: LockTurn, from: Address, name: string): void {
  const { holder, queue } = turn.values;
  if (name === 'GRANT') {
    turn.update({ standing: 'inside' });
    turn.note('enters');
  } else if (name === 'REQUEST' && holder === null) grant(turn, from, queue);
  else if (name === 'REQUEST') {
    turn.update({ queue: [...queue, from] });
    turn.note('queues', { who: from });
  } else if (name === 'RELEASE' && from === holder) {
    const [next, ...rest] = queue;
    if (next === undefined) turn.update({ holder: null });
    else grant(turn, next, rest);
  }
}

function grant(turn: LockTurn, to: Address, queue: readonly Address[]): void {
  turn.update({ holder: to, queue });
  turn.note('grants', { who: to });
  turn.send(to, 'GRANT');
}
