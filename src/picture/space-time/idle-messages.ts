import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { MessageTransit } from '#timeline/history/message-transits.ts';
import { type StepIndex, StepMark } from '#timeline/step-index.ts';
import { getMessageAppearance } from '../messages/message-appearance.ts';

const NO_EFFECT = StepMark.delivered | StepMark.lost | StepMark.heartbeat;

/**
 * Removes the heartbeats that change nothing, and the repetitions of an AppendEntries or its reply that change nothing.
 * Held messages stay, and so do the one that ends in `keptStep` and the causes of all that stay.
 * `transits` must be ordered by send time.
 */
export function withoutIdleMessages(
  transits: readonly MessageTransit[],
  index: StepIndex,
  keptStep: number,
): MessageTransit[] {
  const seen = new Set<string>();
  const effective = transits.filter(({ envelope: { message, from, to }, endStep, fate }) => {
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
  return withCausingMessages(effective, transits, ({ sentStep }) => sentStep);
}

/** Returns those of `all` that are in `shown` or lead to one that is, so that no reply appears without its request. */
export function withCausingMessages(
  shown: readonly MessageTransit[],
  all: readonly MessageTransit[],
  getProducingStep: (envelope: ClusterEnvelope) => number,
): MessageTransit[] {
  const arrivals = new Map(all.filter(({ fate }) => fate === 'arrived').map((transit) => [transit.endStep, transit]));

  // The iterator of a set also visits what is added on the way.
  const kept = new Set(shown);
  for (const { envelope } of kept) {
    const cause = arrivals.get(getProducingStep(envelope));
    if (cause !== undefined) kept.add(cause);
  }
  return all.filter((transit) => kept.has(transit));
}
