import type { TraceEvent } from '../../engine/cluster/types.ts';
import { voteValues } from '../../raft/basic/request-vote.ts';
import type { ServerId } from '../../raft/configuration.ts';
import type { RequestVoteRequest } from '../../raft/messages.ts';
import type { VoteValues } from '../../raft/rules/basic.ts';
import type { Timeline } from './timeline.ts';

/** A request that a server decided about in a run, and what that server made of it. */
export interface VoteDecisionStep {
  readonly step: number;
  readonly voter: ServerId;
  /** What the server had when the request came, in its own term. */
  readonly asked: VoteValues;
  /** What the run did. */
  readonly granted: boolean;
}

/** So far back one is looked for; a longer way would be felt. */
const MAX_LOOKBACK_STEPS = 400;

/** The last RequestVote that a server decided about at or before a step; null when none came lately. */
export function findLastVoteDecision(timeline: Timeline, step: number): VoteDecisionStep | null {
  const found: (Decided & { readonly step: number })[] = [];
  timeline.visitEvents(Math.max(0, step - MAX_LOOKBACK_STEPS), step, (at, events) => {
    const decided = findVoteDecision(events);
    if (decided !== null) found.push({ ...decided, step: at });
  });
  const last = found.at(-1);
  return last === undefined ? null : toVoteDecisionStep(timeline, last);
}

interface Decided {
  readonly voter: ServerId;
  readonly request: RequestVoteRequest;
  readonly granted: boolean;
}

function findVoteDecision(events: readonly TraceEvent[]): Decided | null {
  for (const { server, fact } of events) {
    if (fact.type !== 'MessageReceived' || server === null) continue;
    const { message } = fact.envelope;
    if (message.type !== 'RequestVoteRequest') continue;
    const decided = events.find(
      ({ fact: other }) => other.type === 'VoteDecided' || other.type === 'StaleRequestRefused',
    );
    if (decided === undefined) return null;
    return { voter: server, request: message, granted: decided.fact.type === 'VoteDecided' && decided.fact.granted };
  }
  return null;
}

function toVoteDecisionStep(
  timeline: Timeline,
  { step, voter, request, granted }: Decided & { readonly step: number },
): VoteDecisionStep | null {
  const host = timeline.worldAt(step - 1).hosts.find(({ address }) => address === voter);
  if (host?.state.kind !== 'server') return null;
  return { step, voter, granted, asked: voteValues(host.state.raft, request) };
}
