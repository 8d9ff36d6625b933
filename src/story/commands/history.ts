import type { EntryId } from '#analysis/logs/entry-copies.ts';
import { groupBy } from '#base/arrays.ts';
import type { Job } from '#base/job.ts';
import { type Fact, isClientOrder } from '#engine/cluster/types.ts';
import { findCreationStep } from '#timeline/history/value-history.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findErasedEntries } from '../erasures.ts';
import { isTurningFact } from '../facts/importance.ts';
import { getContentKey, mergeFacts } from '../facts/merge.ts';
import { listUnmergedRowFacts } from '../facts/row-facts.ts';
import type { StoryFact } from '../facts/types.ts';
import { BLOCK_STEPS, findStoryStep, listStoryRows, type StoryRow } from '../rows.ts';
import { type EntrySpan, getCarriedEntries, getReceived, type StoryStep } from '../story-step.ts';
import { findWriteDecision, type WriteDecision } from './decision.ts';
import {
  areCommitsFinal,
  type CommandFate,
  findCurrentObstacle,
  judgeCommand,
  listHolders,
  mayBeAppended,
} from './fate.ts';
import type { CommandObstacle } from './obstacles.ts';
import { findRequestOutcome, type RequestOutcome } from './outcome.ts';
import { type CommandEntry, CommandTracker, holdsEntry, type SentCommand } from './tracker.ts';

/*
 * A command's history is the story of a run, reduced to the facts that concern one command. It is built in three passes:
 *
 * 1. `followCommand` replays the run from the command's sending. A `CommandTracker` sees each step and records the
 *    command's entries, their commits and what holds them up. The story's facts are then filtered by that record.
 * 2. `listContextFacts` adds the causes that the replay did not cover, such as a partition from before the sending.
 * 3. `groupIntoLines` sorts all facts by their step and makes a line of each event.
 *
 * A fact is kept if it is the command's own (`isOwn`: about its requests, entries or reply), or if it is context
 * (`isContext`: a fault or a change of leader that the tracker found to bear on the command).
 *
 * The story merges the facts of an exchange into a row, and rows overlap in time. A history therefore takes the facts
 * unmerged, each with its own step, and uses rows only to learn which facts are worth telling.
 */

/** Names a command by the step in which its client was told to send it, or by one of its entries. */
export type CommandSubject = { readonly sentStep: number } | EntryId;

/** One line of a history. All of its facts happen at the same instant. */
export interface CommandRow {
  /** The event whose time the line shows, and that it leads to. It is the last step of the facts. */
  readonly step: number;
  /** Empty only if the line has a decision. */
  readonly facts: readonly StoryFact[];
  /** Set on the line of the event that decided a write. */
  readonly decision?: WriteDecision;
}

/** All that has happened to a command up to a step. It depends on no later step. */
export interface CommandHistory {
  /** Its `sentStep` is at most the history's last step. Rows before it are context. */
  readonly command: SentCommand;
  /** In strictly ascending order of their steps. */
  readonly rows: readonly CommandRow[];
  /** What its client was told by the last step, and what has happened in fact. */
  readonly outcome: RequestOutcome;
  /** What has become of the command by the last step. It is judged from the tracker's record, not from the rows. */
  readonly fate: CommandFate;
  /**
   * Either the one obstacle that holds the command up now (`isCurrent`), or else those that did. After a success the
   * past ones explain nothing, except for a lost reply, which is why the client may not know of that success.
   */
  readonly obstacles: readonly (CommandObstacle & { readonly isCurrent: boolean })[];
}

/** The replay yields after this many steps, which take a few milliseconds. It divides `BLOCK_STEPS`. */
const SLICE_STEPS = BLOCK_STEPS / 10;

/** Returns null if no client had sent such a command by `lastStep`, as with an entry that the run began with. */
export function* traceCommand(
  timeline: Timeline,
  subject: CommandSubject,
  lastStep: number,
): Job<CommandHistory | null> {
  const sentStep = 'sentStep' in subject ? subject.sentStep : yield* findSentStep(timeline, subject, lastStep);
  const command = sentStep === null || sentStep > lastStep ? null : readSentCommand(timeline, sentStep);
  const outcome = command && findRequestOutcome(timeline, command.sentStep, lastStep);
  if (command === null || outcome === null) return null;

  const tracker = new CommandTracker(timeline, command);
  const followed = yield* followCommand(timeline, tracker, lastStep);
  const fate = judgeCommand(timeline, tracker, lastStep);
  const hasSucceeded = fate.kind === 'committed' || (fate.kind === 'read' && fate.isAnswered);
  const current = hasSucceeded ? null : findCurrentObstacle(timeline, tracker, lastStep);

  // The outcome names the rival and the current obstacle, so the lines must show where those came from.
  const rivalStep = findRivalCommitStep(timeline, fate, lastStep);
  if (rivalStep !== null) tracker.contextSteps.add(rivalStep);
  const decision = findWriteDecision(timeline, outcome, lastStep);
  if (decision?.kind === 'ruledOut') tracker.contextSteps.add(decision.step);
  if (current !== null) tracker.addFaultSteps(current, lastStep);
  const context = yield* listContextFacts(timeline, tracker, followed, lastStep);

  const isAnswered = tracker.finished?.outcome === 'ok';
  const past = tracker.pastObstacles.filter(({ kind }) => !hasSucceeded || (kind === 'replyLost' && !isAnswered));
  const obstacles = (current === null ? past : [current]).map((each) => ({ ...each, isCurrent: each === current }));
  return { command, rows: groupIntoLines([...followed, ...context], decision), outcome, fate, obstacles };
}

/** Goes from an entry to the request that a leader appended it for, and from that to the client's order. */
function* findSentStep(timeline: Timeline, entry: EntryId, lastStep: number): Job<number | null> {
  const createdStep = yield* findCreationStep(timeline, entry, lastStep);
  const creation = findStoryStep(timeline, createdStep ?? 0);
  const envelope = creation && getReceived(creation);
  if (creation === undefined || envelope?.message.type !== 'ClientRequest') return null;

  const { request } = envelope.message;
  const client = creation.hosts.find(({ address }) => address === envelope.from)?.state;
  if (client?.kind !== 'client') return null;
  const call = client.pending.get(request) ?? client.finished.toArray().findLast((other) => other.request === request);
  return call?.startedStep ?? null;
}

function readSentCommand(timeline: Timeline, sentStep: number): SentCommand | null {
  const { action, before, after } = findStoryStep(timeline, sentStep) ?? {};
  if (action?.do !== 'tell' || !isClientOrder(action.order)) return null;
  // The engine ignores a command for the leader while there is none.
  if (before?.state.kind !== 'client' || after?.state.kind !== 'client') return null;
  if (after.state.requestCount === before.state.requestCount) return null;

  return { client: after.address, request: after.state.requestCount, sentStep, operation: action.order.operation };
}

/**
 * Returns the command's own facts and their context, from its sending until it is settled. The story groups its rows
 * block by block, and the tracker must have seen a whole block before that block's facts can be filtered.
 */
function* followCommand(timeline: Timeline, tracker: CommandTracker, lastStep: number): Job<StoryFact[]> {
  const facts: StoryFact[] = [];

  for (let first = tracker.command.sentStep; first <= lastStep;) {
    const last = Math.min(lastStep, Math.ceil(first / BLOCK_STEPS) * BLOCK_STEPS);
    yield* observeSteps(timeline, tracker, first, last);

    for (const row of listStoryRows(timeline, first, last)) {
      const isWanted = (fact: StoryFact): boolean => isContext(fact, tracker, row) || isOwn(fact, tracker, timeline);
      facts.push(...listUnmergedRowFacts(row, timeline).filter(isWanted));
      yield;
    }

    if (isSettled(timeline, tracker, last, lastStep)) break;
    first = last + 1;
  }
  return facts;
}

function* observeSteps(timeline: Timeline, tracker: CommandTracker, first: number, last: number): Job {
  for (let number = first; number <= last; number++) {
    if (number === first || number % SLICE_STEPS === 1) {
      yield;
      // Asking for the slice's last step replays the whole slice at once, which is cheaper than step by step.
      findStoryStep(timeline, Math.min(last, Math.ceil(number / SLICE_STEPS) * SLICE_STEPS));
    }

    const step = isQuietStep(timeline, number) ? undefined : findStoryStep(timeline, number);
    if (step !== undefined) tracker.observe(step);
  }
}

/**
 * Whether no later step can change the command's fate: commits are final, no further entry can be appended for it, and
 * each of its entries is either committed, or ruled out by a commit and gone from every log.
 */
function isSettled(timeline: Timeline, tracker: CommandTracker, step: number, lastStep: number): boolean {
  const world = timeline.worldAt(step);
  if (!areCommitsFinal(timeline, lastStep) || mayBeAppended(timeline, tracker, world)) return false;

  const committedIndex = timeline.commitments.at(step)?.index ?? 0;
  return tracker.entries.every(
    (entry) =>
      tracker.commitSteps.has(entry) || (entry.index <= committedIndex && listHolders(world, entry).length === 0),
  );
}

/** Returns the step that committed the entry which rules the command out, or null if there is no such entry. */
function findRivalCommitStep({ commitments }: Timeline, fate: CommandFate, lastStep: number): number | null {
  if (fate.kind !== 'replaced') return null;
  return commitments.findFirst(lastStep, ({ index }) => index >= fate.rival.index)?.step ?? null;
}

/** Returns the facts of the tracker's context steps that are not among the `told` ones. */
function* listContextFacts(
  timeline: Timeline,
  tracker: CommandTracker,
  told: readonly StoryFact[],
  lastStep: number,
): Job<StoryFact[]> {
  const facts: StoryFact[] = [];
  const toldSteps = new Set(told.map(getStep));

  for (const step of tracker.contextSteps) {
    const row = toldSteps.has(step) ? undefined : findRowOf(timeline, step, lastStep);
    if (row === undefined) continue;

    const found = listUnmergedRowFacts(row, timeline).filter(
      (fact) => isContext(fact, tracker, row) && !toldSteps.has(getStep(fact)),
    );
    facts.push(...found);
    for (const fact of found) toldSteps.add(getStep(fact));
    yield;
  }
  return facts;
}

function findRowOf(timeline: Timeline, step: number, lastStep: number): StoryRow | undefined {
  // A fault's row has all steps of its instant, such as both directions of a cut, so the window ends with that instant.
  const end = Math.min(lastStep, timeline.index.stepAt(timeline.index.atUs(step)));
  return listStoryRows(timeline, step, end).find(({ steps }) => steps.some((other) => other.step === step));
}

function getStep({ steps }: StoryFact): number {
  return steps[0].step;
}

/**
 * Makes a line of each event. Consecutive events share one only if they read alike and happen at the same instant, as
 * when several followers store an entry at once. The event that decided a write always has a line of its own.
 */
function groupIntoLines(facts: readonly StoryFact[], decision: WriteDecision | null): CommandRow[] {
  // The sort is stable, so the facts of one step stay in the order of its handler.
  const isDeciding = (fact: StoryFact): boolean => getStep(fact) === decision?.step;
  const sorted = facts.filter((fact) => !isDeciding(fact)).sort((a, b) => getStep(a) - getStep(b));
  const lines: CommandRow[] = [];

  for (const group of groupBy(sorted, getStep)) {
    // Two rows can tell the same earlier request as their cause.
    const event = groupBy(group, getContentKey).map(([fact]) => fact);
    const { step, atUs } = group[0].steps[0];

    const previous = lines.at(-1)?.facts ?? [];
    const merged = mergeFacts([...previous, ...event]);
    const spansDecision = decision !== null && (lines.at(-1)?.step ?? step) < decision.step && decision.step < step;
    const continuesLine = previous[0]?.steps[0].atUs === atUs && merged.length === previous.length && !spansDecision;
    if (continuesLine) lines.pop();
    lines.push({ step, facts: continuesLine ? merged : event });
  }
  if (decision === null) return lines;

  const deciding = groupBy(facts.filter(isDeciding), getContentKey).map(([fact]) => fact);
  return [...lines, { step: decision.step, facts: deciding, decision }].sort((a, b) => a.step - b.step);
}

/**
 * Whether a fact tells one of the tracker's context steps. A fault is told with its whole row, which is one action of the
 * user. Of any other step only the turning point is told, unless that is an erasure, which is about other entries.
 */
function isContext(fact: StoryFact, { contextSteps }: CommandTracker, row: StoryRow): boolean {
  if (row.kind === 'fault') return row.steps.some(({ step }) => contextSteps.has(step));
  return isTurningFact(fact) && fact.kind !== 'erases' && contextSteps.has(getStep(fact));
}

/**
 * Whether a fact is about the command's requests, its entries or its reply. Messages are recognized by the request's
 * tag and entries by their index and term, never by the command's text, which other commands may share.
 */
function isOwn(fact: StoryFact, tracker: CommandTracker, timeline: Timeline): boolean {
  const { client, request, sentStep, operation } = tracker.command;
  const [step] = fact.steps;
  const hasOwnMessage = step.transit !== null && tracker.isOwnMessage(step.transit.envelope);
  // Copies of an entry are told only until it is committed. Its removal is told at any time.
  const open = tracker.entries.filter((entry) => step.step <= (tracker.commitSteps.get(entry) ?? Infinity));

  switch (fact.kind) {
    case 'sends':
      return step.sent.some(
        (send) => tracker.isOwnMessage({ ...send, from: step.host ?? 0 }) && fact.operations.includes(operation),
      );
    case 'cannotSend':
      return step.step === sentStep;
    case 'finishes':
      return fact.operations.includes(operation) && step.step === tracker.finished?.finishedStep;
    case 'leavesClientWaiting':
      return fact.client === client && fact.operations.includes(operation) && isPending(step, client, request);
    case 'appends':
    case 'receives':
    case 'receivesCommand':
    case 'turnsAway':
    case 'replyLost':
      return hasOwnMessage;
    case 'lost':
    case 'delayed':
    case 'duplicated':
      return hasOwnMessage || containsAny(getCarriedEntries(fact.message), open);
    case 'servesRead':
    case 'roundConfirmed':
      return step.facts.some((event) => event.type === 'ReadServed' && tracker.isOwnTag(event.tag));
    case 'event':
      return isOwnEvent(fact.event, tracker);
    case 'commits':
      return [...tracker.commitSteps.values()].includes(step.step);
    case 'erases':
      return containsAny(fact.entries, tracker.entries) || containsAny(fact.replacement?.entries ?? null, open);
    case 'hostFault':
    case 'codeFails':
    case 'edited':
    case 'unwritten':
    case 'losesInCrash':
      return containsAny(findErasedEntries(step, timeline), tracker.entries);
    case 'tooFewCopies':
      // The fact names only the last acknowledged entry, and the entries before it wait with it.
      return containsAny({ ...fact.entries, first: 1 }, open);
    default:
      return 'entries' in fact && containsAny(fact.entries, open);
  }
}

function containsAny(span: EntrySpan | null, entries: readonly CommandEntry[]): boolean {
  if (span === null) return false;
  return entries.some((entry) => span.first <= entry.index && entry.index <= span.last && holdsEntry(span.log, entry));
}

function isPending({ hosts }: StoryStep, client: number, request: number): boolean {
  const state = hosts.find(({ address }) => address === client)?.state;
  return state?.kind === 'client' && state.pending.get(request) !== undefined;
}

/** Whether a trace event says why a retried command is not appended again, runs only once, or does not run at all. */
function isOwnEvent(event: Fact, tracker: CommandTracker): boolean {
  if (event.type === 'CopyFound') return tracker.isOwnTag(event.tag);
  if (event.type !== 'CopyFiltered' && event.type !== 'CommandExpired') return false;
  return [...tracker.commitSteps.keys()].some(({ index }) => index === event.index);
}
