import type { EntryReference, PlannedInstruction } from '#analysis/questions/instructions.ts';
import type { MessageFate } from '#analysis/questions/message-fates.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import type { Operation } from '#raft/command.ts';
import { type Configuration, differingVoters, type ServerId } from '#raft/configuration.ts';
import type { Log } from '#raft/log.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { type EntrySpan, getReceived, getServerStates, type StoryStep } from '#story/story-step.ts';
import type { EntryNamer } from './entry-namer.ts';
import { createLocalMove, Detail, type Move } from './moves.ts';
import type { ReplyFates } from './reply-fates.ts';

/** Within a step, a leader first appends, then commits, and then sends. */
const APPEND_OFFSET = 0.2;
const COMMIT_OFFSET = 0.3;
export const SEND_OFFSET = 0.4;

interface Context {
  readonly entries: EntryNamer;
  readonly detail: Detail;
  /** Every step of the part of the run that is written. */
  readonly steps: readonly StoryStep[];
  /** The steps whose delivery is written elsewhere. */
  readonly skipped: ReadonlySet<number>;
  /** Null if every reply is to arrive. */
  readonly replies: ReplyFates | null;
}

/** Reads who appends, copies, commits and compacts what, and the reads that take no entry. */
export function listLogMoves(facts: readonly StoryFact[], context: Context): Move[] {
  const moves = facts.flatMap((fact) => readFact(fact, context));

  const copies = new Set(facts.filter(({ kind }) => COPIES.includes(kind)).map(({ steps }) => steps[0]));
  const counted = findCountedReplies(context.steps);
  for (const step of context.steps) {
    const reply = context.replies?.findArrival(step);
    const isCounted = reply !== undefined && counted.has(reply);
    const isWritten = copies.has(step) || isCounted || (context.detail >= Detail.replies && spreadsCommit(step));
    const request = isWritten && !context.skipped.has(step.step) ? getReceived(step) : null;
    // Under a broken rule, other messages can change a log too.
    if (request !== null && isTransfer(request)) moves.push(...createTransfer(step, request, context));
  }
  return moves;
}

export function isTransfer({ message }: ClusterEnvelope): boolean {
  return message.type === 'AppendEntriesRequest' || message.type === 'InstallSnapshotRequest';
}

const COPIES: readonly StoryFact['kind'][] = ['stores', 'erases', 'installs'];

function readFact(fact: StoryFact, { entries }: Context): Move[] {
  const [step] = fact.steps;
  const server = step.host ?? 0;

  switch (fact.kind) {
    case 'appends':
      return listAppends(step, fact.entries, entries);
    case 'commits':
      return [createCommit(step, fact.entries, entries)];
    case 'takesSnapshot':
      return [createLocalMove(server, step.step + SEND_OFFSET, { kind: 'snapshot', server })];
    case 'servesRead':
      return listServedKeys(step)
        .flatMap((key) => entries.getReadKey(key) ?? [])
        .map((key) => createLocalMove(server, step.step, { kind: 'read', server, key }));
    default:
      return [];
  }
}

function listServedKeys({ sent, hosts }: StoryStep): string[] {
  return sent.flatMap(({ to, message }) => {
    const client = hosts.find(({ address }) => address === to)?.state;
    if (message.type !== 'ClientResponse' || client?.kind !== 'client') return [];
    const operation = client.pending.get(message.request)?.operation;
    return operation?.kind === 'get' ? operation.key : [];
  });
}

/** A winner's no-op, and the second entry of a joint change, come with the line before them. */
function listAppends(step: StoryStep, { log, first, last }: EntrySpan, entries: EntryNamer): Move[] {
  const server = step.host ?? 0;
  const moves: Move[] = [];

  for (let index = first; index <= last; index++) {
    const command = log.entryAt(index)?.command;
    const before = getRaftState(step.before)?.configuration;
    let line: PlannedInstruction | null = null;
    if (command?.kind === 'client') line = writeCommand(server, entries.getOperation(log, index));
    if (command?.kind === 'configuration' && before?.old === null)
      line = writeChange(server, before, command.configuration);
    if (line !== null) moves.push(createLocalMove(server, step.step + APPEND_OFFSET, line));
  }
  return moves;
}

function writeCommand(server: ServerId, operation: Operation): PlannedInstruction {
  if (operation.kind === 'get') return { kind: 'read', server, key: operation.key };
  return { kind: 'append', server, term: null, entries: [{ by: 'command', operation }] };
}

function writeChange(server: ServerId, before: Configuration, after: Configuration): PlannedInstruction | null {
  const findNew = (now: readonly ServerId[], earlier: readonly ServerId[]): ServerId | undefined =>
    now.find((id) => !earlier.includes(id));

  if (differingVoters(before, after) > 1) return { kind: 'setMembers', server, others: after.voters };

  const voter = findNew(after.voters, before.voters);
  if (voter !== undefined) {
    const change = before.learners.includes(voter) ? 'promote' : 'addServer';
    return { kind: 'changeMembers', server, other: voter, change };
  }

  const learner = findNew(after.learners, before.learners);
  if (learner !== undefined) return { kind: 'changeMembers', server, other: learner, change: 'addLearner' };

  const removed = findNew([...before.voters, ...before.learners], [...after.voters, ...after.learners]);
  return removed === undefined ? null : { kind: 'changeMembers', server, other: removed, change: 'removeServer' };
}

/** A leader may commit without a new copy, when it learns that followers have the entry already. */
function createCommit(step: StoryStep, { log, last }: EntrySpan, entries: EntryNamer): Move {
  const server = step.host ?? 0;
  const leader = getRaftState(step.after);
  const matches = leader?.role === 'leader' ? Object.entries(leader.matchIndex) : [];
  const holders = matches.filter(([, index]) => index >= last).map(([id]) => Number(id));
  // `commits` would also send the leader's later entries, if this one is from an older term.
  const commit = (others: readonly ServerId[]): PlannedInstruction[] => [
    { kind: 'replicate', server, others, entries: [entries.refer(log, last)], fate: null },
  ];

  const position = step.step + COMMIT_OFFSET;
  const lastToReply = getReceived(step)?.from ?? server;
  return {
    position,
    turns: new Map([[server, position]]),
    alternatives: [commit(holders.filter((id) => id !== server)), commit([lastToReply])],
    isDone: (driver) => driver.state(server).commitIndex >= last || !holds(driver, server, log, last),
  };
}

function holds(driver: ScriptDriver, server: ServerId, log: Log, index: number): boolean {
  const own = driver.state(server).log;
  return index < own.baseIndex || own.termAt(index) === log.termAt(index);
}

function spreadsCommit(step: StoryStep): boolean {
  const states = getServerStates(step);
  const isRequest = getReceived(step)?.message.type === 'AppendEntriesRequest';
  return isRequest && states !== null && states.is.commitIndex > states.was.commitIndex;
}

/**
 * Returns the steps at which leaders get the acknowledgements that their commits rest on. Such a reply may answer a
 * request that has copied nothing, and its sender may be out of reach by the time of the commit.
 */
function findCountedReplies(steps: readonly StoryStep[]): ReadonlySet<StoryStep> {
  const counted = new Set<StoryStep>();
  const laterCommits = new Map<string, number[]>();

  for (const step of steps.toReversed()) {
    const { was, is } = getServerStates(step) ?? {};
    if (was?.role !== 'leader' || is?.role !== 'leader') continue;

    const leadership = `${is.id} ${is.currentTerm}`;
    const indexes = laterCommits.get(leadership) ?? [];
    laterCommits.set(leadership, indexes);
    if (is.commitIndex > was.commitIndex) indexes.push(is.commitIndex);

    const follower = getReceived(step)?.from ?? 0;
    const before = was.matchIndex[follower] ?? 0;
    const after = is.matchIndex[follower] ?? 0;
    if (after > before && indexes.some((index) => before < index && index <= after)) counted.add(step);
  }
  return counted;
}

/** A copy is written where its message was sent, because the leader may not be able to send it later. */
function createTransfer(step: StoryStep, request: ClusterEnvelope, context: Context): Move[] {
  const { from, to, sentStep } = request;
  const sentAt = sentStep + SEND_OFFSET;
  const transfer = (fate: MessageFate | null): PlannedInstruction[] => [writeTransfer(request, fate, context.entries)];
  const arrival: PlannedInstruction = { kind: 'arrive', from, to, direction: 'request', isPlural: false };

  // The script that is being continued has delayed this message.
  if (sentStep > 0 && sentStep < (context.steps[0]?.step ?? 0)) return [createLocalMove(to, step.step, arrival)];

  if (context.detail >= Detail.delays && (step.transit?.isLate === true || step.transit?.isRepeat === true)) {
    const sending = { position: sentAt, turns: new Map([[from, sentAt]]), alternatives: [transfer('delayed')] };
    return [sending, createLocalMove(to, step.step, arrival)];
  }

  const turns = new Map([
    [from, sentAt],
    [to, step.step],
  ]);
  return [{ position: sentAt, turns, alternatives: [transfer(context.replies?.getFate(step) ?? null)] }];
}

export function writeTransfer(
  { from, to, message }: ClusterEnvelope,
  fate: MessageFate | null,
  namer: EntryNamer,
): PlannedInstruction {
  const route = { server: from, others: [to], fate };
  if (message.type !== 'AppendEntriesRequest') return { kind: 'sendSnapshot', ...route };

  const { log, count } = message.entries;
  if (count === 0) return { kind: 'heartbeat', ...route };
  const entries: EntryReference[] = [namer.refer(log, message.prevLogIndex + count)];
  return { kind: 'replicate', ...route, entries };
}
