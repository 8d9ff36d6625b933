import type { MessageTransit } from '../../run/timeline/message-transits.ts';
import { type StepIndex, StepMark } from '../../run/timeline/step-index.ts';
import { getMessageAppearance } from './message-appearance.ts';

const NO_EFFECT = StepMark.delivered | StepMark.lost | StepMark.heartbeat;

/**
 * Removes the heartbeats that change nothing, and the repetitions of an AppendEntries or its reply that change nothing.
 * Held messages stay, and so does the one that ends in `keptStep`. `transits` must be ordered by send time.
 */
export function withoutIdleMessages(
  transits: readonly MessageTransit[],
  index: StepIndex,
  keptStep: number,
): MessageTransit[] {
  const seen = new Set<string>();
  return transits.filter(({ envelope: { message, from, to }, endStep, fate }) => {
    if (message.type !== 'AppendEntriesRequest' && message.type !== 'AppendEntriesResponse') return true;
    const content = message.type === 'AppendEntriesRequest' ? message.entries.count : `=${message.matchIndex}`;
    const key = `${from} ${to} ${message.term} ${message.prevLogIndex} ${content}`;
    const isRepetition = seen.has(key);
    seen.add(key);
    if (endStep === keptStep || fate === 'held') return true;
    const marks = endStep !== null && fate === 'arrived' ? index.marks(endStep) : StepMark.heartbeat;
    if ((marks & ~NO_EFFECT) !== 0) return true;
    return getMessageAppearance(message).kind === 'heartbeat' ? (marks & StepMark.heartbeat) === 0 : !isRepetition;
  });
}
