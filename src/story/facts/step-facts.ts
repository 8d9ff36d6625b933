import { createWeakCache } from '#base/memoize.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { Fact } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { isLogMismatch } from '../reasons.ts';
import { isUserAction } from '../significance.ts';
import { getReceived, type StoryStep } from '../story-step.ts';
import { readAnswers, readRequests, readUnsentCommand } from './clients.ts';
import { readElection, readNewFollower } from './elections.ts';
import { readReplication, readSnapshots } from './logs.ts';
import { toFact } from './merge.ts';
import { getDeliveryKind, readMishap, readQuietOutcome } from './messages.ts';
import { readLostPayment } from './process-losses.ts';
import type { Statement, StoryFact } from './types.ts';

/** Caches a step's facts, since the headline asks for the same steps again after every event. */
const cacheFacts = createWeakCache<StoryStep, readonly StoryFact[]>();

/** Returns all that can be said about a step other than a fault, in the order in which its handler does it. */
export function listStepFacts(step: StoryStep, timeline: Timeline): readonly StoryFact[] {
  return cacheFacts(step, [], () => readStep(step, timeline).map((statement) => toFact(statement, step)));
}

function readStep(step: StoryStep, timeline: Timeline): Statement[] {
  const effects = isSmallProtocol(timeline.spec) ? readEvents(step, isProtocolEvent) : readRaftEffects(step, timeline);
  const envelope = getReceived(step);
  if (envelope === null) return [...readMishap(step), ...readLostPayment(step), ...effects];

  const { from, message } = envelope;
  const manner = getDeliveryKind(step);
  const arrival: Statement = { kind: 'receives', from, message, manner };
  if (manner === 'punctual') return message.type === 'Telling' && !message.isQuiet ? [arrival, ...effects] : effects;
  if (effects.length === 0) return [arrival, ...readQuietOutcome(step)];

  const isImplied = effects.some((effect) => effect.kind === 'stores' && effect.senderChange === manner);
  // A rejection already says that the sender's term is out of date. A script's line tells the arrival that it asks for.
  const isTurnedDown =
    manner === 'deposed' &&
    step.scriptLine === null &&
    effects.some((effect) => effect.kind === 'rejects') &&
    !isLogMismatch(step);
  return isImplied || isTurnedDown ? effects : [arrival, ...effects];
}

function readRaftEffects(step: StoryStep, timeline: Timeline): Statement[] {
  const unsent = readUnsentCommand(step);
  if (unsent !== null) return [unsent];

  // A newer term is the first thing that a handler sees, but a removed leader steps down after its commit.
  const roleChange = readNewFollower(step);
  const isLast = (statement: Statement): boolean => statement.kind === 'stepsDown' && statement.cause === 'removed';
  return [
    ...readEvents(step, isOrder),
    ...roleChange.filter((statement) => !isLast(statement)),
    ...readRequests(step),
    ...readElection(step, timeline),
    ...readReplication(step, timeline),
    ...readSnapshots(step, timeline),
    ...readEvents(step, isResult),
    ...roleChange.filter(isLast),
    ...readAnswers(step),
  ];
}

function readEvents(step: StoryStep, isTold: (event: Fact, step: StoryStep) => boolean): Statement[] {
  return step.facts.filter((event) => isTold(event, step)).map((event) => ({ kind: 'event', event }));
}

function isProtocolEvent({ type }: Fact, step: StoryStep): boolean {
  return type === 'Did' || (type === 'ActionIgnored' && isUserAction(step));
}

function isOrder({ type }: Fact, step: StoryStep): boolean {
  if (type === 'OrderGiven') return step.host !== null && !isClient(step.host);
  return type === 'EditRefused' || (type === 'ActionIgnored' && isUserAction(step));
}

const RESULT_EVENTS: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  ...(['OrderRefused', 'TransferAborted', 'TimeoutNowIgnored', 'CatchUpStarted', 'ChangeAnswered'] as const),
  ...(['SnapshotIgnored', 'FollowerLostLog', 'LogRegained', 'CopyFound'] as const),
  ...(['SessionGranted', 'SessionLost', 'SessionMissed'] as const),
]);
/** The events that every state machine has at the same index, so that the leader's stands for all. */
const STATE_MACHINE_EVENTS: ReadonlySet<Fact['type']> = new Set(['CopyFiltered', 'CommandExpired', 'SessionExpired']);

function isResult(event: Fact, { before, after }: StoryStep): boolean {
  const { type } = event;
  // These answers only repeat that the leader commits or steps down.
  if (type === 'ChangeAnswered' && (event.status === 'OK' || event.status === 'UNKNOWN')) return false;
  const isLeader = [before, after].some((host) => getRaftState(host)?.role === 'leader');
  return RESULT_EVENTS.has(type) || (STATE_MACHINE_EVENTS.has(type) && isLeader);
}

/** Says the least about a step whose only point is its note, or about an action without effect. */
export function listPlainFacts(step: StoryStep): StoryFact[] {
  const client = step.sent.find(({ to }) => isClient(to))?.to;
  if (client !== undefined) return [toFact({ kind: 'answers', client }, step)];

  const envelope = getReceived(step);
  if (envelope === null) return step.facts.slice(0, 1).map((event) => toFact({ kind: 'event', event }, step));
  return [toFact({ kind: 'receives', from: envelope.from, message: envelope.message, manner: 'punctual' }, step)];
}

/** Returns the arrival of a late, stale or duplicated message with its outcome. Empty for any other step. */
export function listUnusualArrivalFacts(step: StoryStep, timeline: Timeline): readonly StoryFact[] {
  const isUnusual = getReceived(step) !== null && getDeliveryKind(step) !== 'punctual';
  return isUnusual ? listStepFacts(step, timeline) : [];
}
