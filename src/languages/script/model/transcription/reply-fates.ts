import type { MessageFate } from '#analysis/questions/message-fates.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope, ClusterHost, World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { getReceived, type StoryStep } from '#story/story-step.ts';

/** Knows what has become of the reply to each of a leader's requests. */
export class ReplyFates {
  private readonly steps: readonly StoryStep[];
  /** Both are keyed by the step at which the request arrived. */
  private readonly arrivals = new Map<number, StoryStep>();
  private readonly inFlight = new Set<number>();

  /** Without `end`, the replies that are still on their way count as lost. */
  constructor(steps: readonly StoryStep[], end: World | null) {
    this.steps = steps;
    for (const step of steps) {
      const reply = getReceived(step);
      if (reply === null || !isAwaited(reply, step.before)) continue;
      for (const request of this.listRequestSteps(reply)) this.arrivals.set(request, step);
    }

    if (end === null) return;
    for (const reply of messagesInFlight(end)) {
      if (reply.doomed || !isAwaited(reply, end.hosts[reply.to - 1])) continue;
      for (const request of this.listRequestSteps(reply)) this.inFlight.add(request);
    }
  }

  /** Returns null if the leader gets the reply to the request that arrives in this step. */
  getFate({ step }: StoryStep): MessageFate | null {
    if (this.arrivals.has(step)) return null;
    return this.inFlight.has(step) ? 'replyDelayed' : 'replyLost';
  }

  findArrival({ step }: StoryStep): StoryStep | undefined {
    return this.arrivals.get(step);
  }

  /** A reply that waits for the disk is sent by a later step of the same server. */
  private listRequestSteps({ sentStep }: ClusterEnvelope): number[] {
    const sending = this.steps[sentStep - (this.steps[0]?.step ?? 0)];
    return [sentStep, sending?.before?.writes[0]?.startedStep ?? sentStep];
  }
}

/** A reply to a leader that has been deposed or has restarted is as good as lost. */
function isAwaited({ message }: ClusterEnvelope, receiver: ClusterHost | null | undefined): boolean {
  if (message.type !== 'AppendEntriesResponse' && message.type !== 'InstallSnapshotResponse') return false;
  const state = getRaftState(receiver);
  return state?.role === 'leader' && state.currentTerm <= message.term;
}
