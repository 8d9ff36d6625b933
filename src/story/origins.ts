import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findStoryStep } from './rows.ts';
import { getReceived, getServerStates, type StoryStep } from './story-step.ts';

/** Finds the earlier steps behind a reply, a commit or a read. */

/** Bounds the cost of a row under load, where a commit can wait for thousands of steps. */
const MAX_LOOKBACK_STEPS = 300;

/** Returns a host's latest recent step that matches, up to and including `lastStep`. */
export function findRecentStep(
  timeline: Timeline,
  host: Address,
  lastStep: number,
  matches: (step: StoryStep) => boolean,
): StoryStep | undefined {
  for (let number = lastStep; number > Math.max(0, lastStep - MAX_LOOKBACK_STEPS); number--) {
    const step = timeline.index.server(number) === host ? findStoryStep(timeline, number) : undefined;
    if (step !== undefined && matches(step)) return step;
  }
  return undefined;
}

/** Returns the step whose handler produced a message. That precedes its `sentStep` if it waited for a disk write. */
export function findProducingStep(timeline: Timeline, envelope: ClusterEnvelope): StoryStep | undefined {
  const { from, to, ordinal, sentStep } = envelope;
  const sending = findStoryStep(timeline, sentStep);
  const write = sending?.before?.writes[0];
  if (sending === undefined || write === undefined || sending.after?.writes[0]?.ordinal === write.ordinal)
    return sending;

  // A completed write first sends the messages that it has held back, in their order.
  const position = sending.sent.findIndex((send) => send.to === to && 'ordinal' in send && send.ordinal === ordinal);
  if (position >= write.sends.length) return sending;

  const holdsMessage = (host: StoryStep['before']): boolean =>
    host?.writes.some((other) => other.ordinal === write.ordinal && other.sends.length > position) === true;
  return findRecentStep(timeline, from, sentStep, ({ before }) => !holdsMessage(before));
}

/** Returns whether a leader counts a reply towards the round of heartbeats that a read is waiting for. */
export function countsTowardsRead(step: StoryStep): boolean {
  const { was, is } = getServerStates(step) ?? {};
  const follower = getReceived(step)?.from;
  if (was?.role !== 'leader' || is?.role !== 'leader' || follower === undefined) return false;
  return was.reads.length > 0 && is.rounds.answered[follower] !== was.rounds.answered[follower];
}
