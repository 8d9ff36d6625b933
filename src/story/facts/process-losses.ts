import { findFact, type StoryStep } from '../story-step.ts';
import type { StatementOf } from './types.ts';

/** The small protocols keep nothing on disk, and send nothing twice. These statements say what that costs. */

type Loss = StatementOf<'losesData'>;

/** Reads the data that a process has held until it crashed. */
export function readCrashLosses({ before }: StoryStep): Loss[] {
  if (before?.state.kind !== 'process') return [];
  const { keys, balance, queue, x, commands } = before.state.values;

  const losses: Loss[] = [];
  const add = (what: Loss['what'], value: string): void => void losses.push({ kind: 'losesData', what, value });
  if (Array.isArray(keys) && keys.length > 0) add('keys', keys.map((pair: unknown[]) => pair.join(' = ')).join(', '));
  if (typeof balance === 'number') add('balance', String(balance));
  if (Array.isArray(queue) && queue.length > 0) add('queue', String(queue.length));
  if (typeof x === 'number' && commands !== undefined) add('x', String(x));
  return losses;
}

/** Reads that money is lost with a message. Its payer has deducted it already. */
export function readLostPayment(step: StoryStep): Loss[] {
  const message = findFact(step, 'MessageLost')?.envelope.message;
  const amount = message?.type === 'Telling' && message.name === 'PAY' ? message.values['amount'] : undefined;
  return typeof amount === 'number' ? [{ kind: 'losesData', what: 'payment', value: String(amount) }] : [];
}
