import type { TraceEvent } from '#engine/cluster/types.ts';
import { voteValues } from '#raft/basic/request-vote.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { RequestVoteRequest } from '#raft/messages.ts';
import type { VoteValues } from '#raft/rules/basic.ts';
import type { Timeline } from '../timeline.ts';

/** A RequestVote that a server handled in a run, and its decision. */
export interface VoteDecisionStep {
  readonly step: number;
  readonly voter: ServerId;
  /** The request and the voter's state when it arrived, before adopting any newer term. */
  readonly asked: VoteValues;
  /** Whether the vote was actually granted. */
  readonly granted: boolean;
}

/** How far back to search. Going further would cause a noticeable delay. */
const MAX_LOOKBACK_STEPS = 400;

/** Returns the last RequestVote decision at or before a step, or null if there was none recently. */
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
