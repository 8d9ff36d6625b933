import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { type MessageFate, toFate } from '#analysis/questions/message-fates.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isClient, type MessageRef } from '#engine/simulation/types.ts';
import { findFact, getLeaderCommit, getReceived, type StoryStep, startsElection } from '#story/story-step.ts';
import { toVoteInstruction } from '../writing/message-fate.ts';
import type { EntryNamer } from './entry-namer.ts';
import { isTransfer, SEND_OFFSET, writeTransfer } from './log-moves.ts';
import { createLocalMove, type Interventions, type Move } from './moves.ts';
import type { RunExcerpt } from './transcribe.ts';

/** Turns a user's interventions in a run, such as delayed messages and forced decisions, into script moves. */

/** A message that the author has held up or duplicated, and that has come late or is still held. */
interface LateMessage {
  readonly envelope: ClusterEnvelope;
  readonly fault: 'delayed' | 'duplicated';
  readonly arrival: StoryStep | undefined;
}

/** A forced step comes just before the ordinary move that it makes possible. */
const FORCED_OFFSET = -0.05;

export function listInterventions(excerpt: RunExcerpt, entries: EntryNamer): Interventions {
  const required: Move[] = [];
  const steps = new Set<number>();

  for (const late of listLateMessages(excerpt)) {
    const exchange = findExchangeStep(excerpt, late);
    required.push(createSending(late, exchange, entries));
    if (exchange !== undefined) steps.add(exchange.step);
    if (late.arrival === undefined) continue;

    required.push(createArrival(late.envelope, late.arrival));
    steps.add(late.arrival.step);
  }

  const moves = [...required];
  for (const step of excerpt.steps) {
    const alternatives = isForced(step) && !steps.has(step.step) ? writeForcedStep(step, entries) : [];
    if (alternatives.length === 0) continue;

    const turns = new Map([[step.host ?? 0, step.step + FORCED_OFFSET]]);
    moves.push({ position: step.step + FORCED_OFFSET, turns, alternatives });
    steps.add(step.step);
  }
  return { moves, required, steps };
}

function listLateMessages({ steps, end }: RunExcerpt): LateMessage[] {
  const { held } = end;
  const found: LateMessage[] = [];

  for (const { action } of steps) {
    if (action?.do !== 'hold' && action?.do !== 'delay' && action?.do !== 'duplicate') continue;
    const isAffected = (other: MessageRef): boolean =>
      isSameMessage({ ...other, copy: 0 }, { ...action.message, copy: 0 });
    if (found.some(({ envelope }) => isAffected(envelope))) continue;

    const arrivals = steps.filter(({ transit }) => transit?.fate === 'received' && isAffected(transit.envelope));
    const arrival = arrivals.findLast(({ transit }) => transit?.isLate === true || transit?.isRepeat === true);
    const envelope = arrival?.transit?.envelope ?? held.find(isAffected);
    if (envelope === undefined) continue;

    const hasOtherCopy = arrivals.some((step) => step !== arrival);
    found.push({ envelope, fault: hasOtherCopy ? 'duplicated' : 'delayed', arrival });
  }
  return found;
}

function isReply({ message }: ClusterEnvelope): boolean {
  return message.type.endsWith('Response');
}

/** Returns the step at which the request that a reply answers has arrived, or the first copy of a request. */
function findExchangeStep({ steps, firstStep }: RunExcerpt, { envelope, fault }: LateMessage): StoryStep | undefined {
  if (isReply(envelope)) {
    // A reply that waits for the disk is sent by a later step of the same server.
    const sending = steps[envelope.sentStep - firstStep];
    if (sending === undefined || getReceived(sending) !== null) return sending;
    return steps[(sending.before?.writes[0]?.startedStep ?? 0) - firstStep];
  }

  const isCopy = (other: ClusterEnvelope | null): boolean =>
    other !== null && isSameMessage({ ...other, copy: envelope.copy }, envelope);
  return fault === 'duplicated' ? steps.find((step) => isCopy(getReceived(step))) : undefined;
}

/** The move has no alternatives if no line sends such a message. */
function createSending({ envelope, fault }: LateMessage, exchange: StoryStep | undefined, entries: EntryNamer): Move {
  const request = isReply(envelope) ? exchange && getReceived(exchange) : envelope;
  if (request === undefined || request === null)
    return { position: envelope.sentStep, turns: new Map(), alternatives: [] };

  const position = request.sentStep + SEND_OFFSET;
  const turns = new Map([[request.from, position]]);
  if (exchange !== undefined) turns.set(request.to, exchange.step);

  const fate = toFate(isReply(envelope) ? 'reply' : 'request', fault);
  return { position, turns, alternatives: writeSending(request, envelope, fate, entries) };
}

function writeSending(
  request: ClusterEnvelope,
  late: ClusterEnvelope,
  fate: MessageFate,
  entries: EntryNamer,
): Move['alternatives'] {
  const { from: server, to: other, message } = request;
  if (isTransfer(request)) return [[writeTransfer(request, fate, entries)]];
  if (message.type === 'TimeoutNowRequest') return [[{ kind: 'handOver', server, other, fate }]];
  if (message.type === 'PreVoteRequest') return [[toVoteInstruction(late, fate)]];
  return message.type === 'RequestVoteRequest'
    ? writeInElection(request, message.term, toVoteInstruction(late, fate))
    : [];
}

/** No earlier line may have started the election. */
function writeInElection(
  { from: server }: ClusterEnvelope,
  term: number,
  instruction: PlannedInstruction,
): Move['alternatives'] {
  return [[{ kind: 'campaign', server, stage: 'candidate', term }, instruction], [instruction]];
}

function createArrival(envelope: ClusterEnvelope, step: StoryStep): Move {
  const { from, to, message } = envelope;
  if (isForced(step) && message.type === 'InstallSnapshotRequest')
    return createLocalMove(to, step.step, { kind: 'installAnyway', server: to, others: [from] });

  const direction = isReply(envelope) ? 'reply' : 'request';
  return createLocalMove(to, step.step, {
    kind: 'arrive',
    from,
    to: isClient(to) ? null : to,
    direction,
    isPlural: false,
  });
}

function isForced({ action, before, differsFromEngine }: StoryStep): boolean {
  const hasOrders = before?.state.kind === 'server' && (before.state.forced?.length ?? 0) > 0;
  return differsFromEngine && (hasOrders || action?.do === 'decide');
}

/** Returns no alternatives if no line forces this kind of step. */
function writeForcedStep(step: StoryStep, entries: EntryNamer): Move['alternatives'] {
  const server = step.host ?? 0;
  const envelope = getReceived(step);
  if (envelope === null) return startsElection(step) ? [[{ kind: 'timeOutAnyway', server }]] : [];

  const { from, message } = envelope;
  const commit = getLeaderCommit(step);
  if (commit !== null)
    return [[{ kind: 'commitAnyway', server, others: [from], entries: [entries.refer(commit.log, commit.last)] }]];

  if (message.type === 'RequestVoteRequest') {
    const kind = findFact(step, 'VoteDecided')?.granted === true ? 'voteAnyway' : 'refuseAnyway';
    return writeInElection(envelope, message.term, { kind, server, other: from, startsElection: false });
  }
  if (findFact(step, 'SnapshotInstalled') !== undefined) return [[{ kind: 'installAnyway', server, others: [from] }]];

  const isStale =
    message.type === 'AppendEntriesRequest' && message.term < (getRaftState(step.before)?.currentTerm ?? 0);
  const transfer = isStale ? writeTransfer(envelope, null, entries) : null;
  return transfer?.kind === 'replicate' ? [[{ ...transfer, kind: 'replicateAnyway' }]] : [];
}
