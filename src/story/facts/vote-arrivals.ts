import { isDeepEqual } from '#base/deep-equal.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findStoryStep, getFirstStep, type StoryRow } from '../rows.ts';
import { findFact, getReceived, type StoryStep, startsElection, startsPreVote } from '../story-step.ts';
import { getVoteRequest } from './elections.ts';
import { toFact } from './merge.ts';
import { getDeliveryKind } from './messages.ts';
import type { StoryFact } from './types.ts';

/** Puts the arrival of a vote request before an answer that would surprise: after a loss, another answer or the win. */
export function withVoteArrival(fact: StoryFact, row: StoryRow, timeline: Timeline): StoryFact[] {
  const [step] = fact.steps;
  const envelope = getReceived(step);
  const isAnswer = fact.kind === 'votes' || fact.kind === 'refuses';
  if (!isAnswer || envelope === null || getDeliveryKind(step) !== 'punctual') return [fact];

  const { from, message, sentStep } = envelope;
  const sending = findStoryStep(timeline, sentStep);
  if (sending === undefined || step.scriptLine !== null) return [fact];
  if (replacesLostRequest(envelope, timeline) || wasAskedBefore(envelope, row))
    return [toFact({ kind: 'receives', from, message, manner: 'resent' }, step), fact];

  const term = getVoteRequest(step)?.term;
  const isAfterWin = fact.kind === 'refuses' && hasLeader(getFirstStep(row), term) && !hasLeader(sending, term);
  return isAfterWin ? [toFact({ kind: 'receives', from, message, manner: 'afterWin' }, step), fact] : [fact];
}

function wasAskedBefore({ to, message, sentStep }: ClusterEnvelope, { steps }: StoryRow): boolean {
  const received = steps.flatMap((step) => getReceived(step) ?? []);
  return received.some((other) => other.to === to && other.sentStep < sentStep && isDeepEqual(other.message, message));
}

function hasLeader({ hosts }: StoryStep, term: number | undefined): boolean {
  const servers = hosts.flatMap((host) => getRaftState(host) ?? []);
  return servers.some(({ role, currentTerm }) => role === 'leader' && currentTerm === term);
}

/** Returns whether the network has lost an earlier request of this election by chance, and delivered none since. */
function replacesLostRequest({ from, to, message, sentStep }: ClusterEnvelope, timeline: Timeline): boolean {
  for (
    let step = findStoryStep(timeline, sentStep);
    step !== undefined;
    step = findStoryStep(timeline, step.step - 1)
  ) {
    if (step.host === from && (startsElection(step) || startsPreVote(step))) return false;

    const earlier = step.transit?.envelope;
    if (earlier?.from !== from || earlier.to !== to || earlier.message.type !== message.type) continue;
    if (getReceived(step) !== null) return false;
    if (findFact(step, 'MessageLost')?.reason === 'loss') return true;
  }
  return false;
}
