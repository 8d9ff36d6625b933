import { isDeepEqual } from '#base/deep-equal.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Address } from '#engine/simulation/types.ts';
import { votersOf } from '#raft/configuration.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findProducingStep, findRecentStep } from '../origins.ts';
import type { StoryRow } from '../rows.ts';
import { type EntrySpan, findFact, getReceived, getServerStates, type StoryStep } from '../story-step.ts';
import { toFact } from './merge.ts';
import { getDeliveryKind } from './messages.ts';
import { listStepFacts } from './step-facts.ts';
import type { StoryFact } from './types.ts';

/**
 * Adds a request to a row that tells of a reply, a commit or a read that it has led to. A request that changes nothing
 * is no news when it arrives.
 */
export function withCauses(facts: readonly StoryFact[], row: StoryRow, timeline: Timeline): StoryFact[] {
  const told: StoryFact[] = [];
  for (const fact of facts) {
    if (fact.kind === 'servesRead') told.push(...readConfirmedRound(fact.steps[0], told, timeline));
    told.push(fact);
  }

  // A commit says more about a request than its reply does, so it has precedence.
  const requests = [
    ...facts.flatMap((fact) =>
      fact.kind === 'commits' ? readAcknowledgedCopies(fact.steps[0], fact.entries, row, timeline) : [],
    ),
    ...facts.flatMap((fact) => (TRANSIT_KINDS.has(fact.kind) ? readAnsweredRequest(fact.steps[0], row, timeline) : [])),
  ];
  for (const request of requests)
    if (!told.some(({ steps }) => steps[0].step === request.steps[0].step)) told.push(request);
  return told.sort((a, b) => a.steps[0].step - b.steps[0].step);
}

const TRANSIT_KINDS: ReadonlySet<StoryFact['kind']> = new Set(['receives', 'replyLost', 'delayed', 'duplicated']);
/** The kinds of fact that describe the result of a request in its own row. */
const RESULT_KINDS: ReadonlySet<StoryFact['kind']> = new Set(['stores', 'erases', 'rejects', 'follows', 'stepsDown']);

/** Returns the step in which the request behind an AppendEntries reply arrived, unless it is told anyway. */
function findUntoldRequest({ transit, scriptLine }: StoryStep, timeline: Timeline): StoryStep | undefined {
  if (transit?.envelope.message.type !== 'AppendEntriesResponse') return undefined;
  const request = findProducingStep(timeline, transit.envelope);
  if (request === undefined) return undefined;

  const wasToldWithDelay = request.scriptLine !== null && request.scriptLine !== scriptLine && transit.isLate;
  const hasResult = listStepFacts(request, timeline).some(({ kind }) => RESULT_KINDS.has(kind));
  return wasToldWithDelay || hasResult ? undefined : request;
}

function isInRow({ step }: StoryStep, row: StoryRow): boolean {
  return row.steps.some((other) => other.step === step);
}

function readAnsweredRequest(reply: StoryStep, row: StoryRow, timeline: Timeline): StoryFact[] {
  const request = findUntoldRequest(reply, timeline);
  const envelope = request === undefined ? null : getReceived(request);
  if (request === undefined || envelope === null) return [];

  const manner = isInRow(request, row) ? getDeliveryKind(request) : 'earlier';
  return [toFact({ kind: 'receives', from: envelope.from, message: envelope.message, manner }, request)];
}

/** Reads the copies behind a commit that the leader has learnt of by another request than the one that made them. */
function readAcknowledgedCopies(commit: StoryStep, entries: EntrySpan, row: StoryRow, timeline: Timeline): StoryFact[] {
  const leader = getRaftState(commit.before);
  if (leader?.role !== 'leader') return [];

  const wasCounted = (follower: Address, { before }: StoryStep): boolean => {
    const earlier = getRaftState(before);
    return earlier?.role === 'leader' && (earlier.matchIndex[follower] ?? 0) >= entries.last;
  };
  const followers = votersOf(leader.configuration).filter(
    (voter) => voter !== leader.id && (voter === getReceived(commit)?.from || wasCounted(voter, commit)),
  );
  const term = entries.log.termAt(entries.last);

  return followers.flatMap((follower) => {
    const reply = findRecentStep(timeline, leader.id, commit.step, (step) => !wasCounted(follower, step));
    const request = reply && findUntoldRequest(reply, timeline);
    if (reply === undefined || request === undefined) return [];

    // Under a broken rule, a leader can count a copy that does not exist.
    const hasCopy = getRaftState(request.before)?.log.termAt(entries.last) === term;
    if (!hasCopy) return readAnsweredRequest(reply, row, timeline);

    const isRetry = isInRow(request, row) && getDeliveryKind(request) === 'punctual' && term === leader.currentTerm;
    return toFact({ kind: 'acknowledgesCopy', leader: leader.id, entries, isRetry }, request);
  });
}

/** Returns the step in which a leader answered a read, or gave the readIndex for a follower's answer. */
function findLeaderAnswer(served: StoryStep, timeline: Timeline): StoryStep | undefined {
  const server = getRaftState(served.before);
  const read = findFact(served, 'ReadServed');
  if (server === null || read === undefined || read.mode === 'local') return undefined;
  if (server.role === 'leader') return served;

  const arrival = findRecentStep(timeline, server.id, served.step, (step) => {
    const message = getReceived(step)?.message;
    return message?.type === 'ReadIndexResponse' && isDeepEqual(message.read, read.tag);
  });
  return arrival?.transit ? findProducingStep(timeline, arrival.transit.envelope) : undefined;
}

/** Reads the round of heartbeats that allows a read, unless the facts before it already tell that round. */
function readConfirmedRound(served: StoryStep, told: readonly StoryFact[], timeline: Timeline): StoryFact[] {
  const answer = findLeaderAnswer(served, timeline);
  const { was, is: leader } = (answer && getServerStates(answer)) ?? {};
  if (was?.role !== 'leader' || leader?.role !== 'leader') return [];
  const { confirmed: round, answered } = leader.rounds;
  // With a lease or a broken rule, a leader answers without completing a round.
  if (round === was.rounds.confirmed) return [];
  // A broken rule may also take the replies to an earlier round for this one's.
  const reply = answer && getReceived(answer)?.message;
  if (reply?.type === 'AppendEntriesResponse' && (reply.round ?? round) < round) return [];

  const tellsConfirmation = (fact: StoryFact, follower: Address): boolean => {
    if (fact.kind === 'roundConfirmed') return fact.leader === leader.id && fact.round === round;
    const request = getReceived(fact.steps[0])?.message;
    const isOfRound = request?.type === 'AppendEntriesRequest' && request.round === round;
    return fact.kind === 'confirmsLeader' && fact.hosts[0] === follower && isOfRound;
  };
  const followers = votersOf(leader.configuration).filter((id) => id !== leader.id && (answered[id] ?? 0) >= round);
  const isTold = followers.every((follower) => told.some((fact) => tellsConfirmation(fact, follower)));
  return isTold ? [] : [toFact({ kind: 'roundConfirmed', leader: leader.id, round, followers }, served)];
}
