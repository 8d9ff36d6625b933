import type { EntryId } from '#analysis/logs/entry-copies.ts';
import type { Work } from '#base/work.ts';
import { type Fact, isClientOrder } from '#engine/cluster/types.ts';
import { findCreationStep } from '#timeline/history/value-history.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { isTurningFact } from '../facts/importance.ts';
import { getMainStep, listRowFacts } from '../facts/row-facts.ts';
import type { StoryFact } from '../facts/types.ts';
import { BLOCK_STEPS, findStoryStep, listStoryRows, type StoryRow } from '../rows.ts';
import { type EntrySpan, getCarriedEntries, getReceived, type StoryStep } from '../story-step.ts';
import {
  areCommitsFinal,
  type CommandFate,
  findCurrentObstacle,
  judgeCommand,
  listHolders,
  mayBeAppended,
} from './fate.ts';
import type { CommandObstacle } from './obstacles.ts';
import { type CommandEntry, CommandTracker, holdsEntry, type SentCommand } from './tracker.ts';

/** Names a command by the step in which its client was told to send it, or by one of its entries. */
export type CommandSubject = { readonly sentStep: number } | EntryId;

/** The facts of one story row that concern a command, and the moment that they lead to. */
export interface CommandRow {
  readonly step: number;
  readonly facts: readonly StoryFact[];
}

/** All that has happened to a command up to a step. It depends on no later step. */
export interface CommandHistory {
  readonly command: SentCommand;
  readonly rows: readonly CommandRow[];
  readonly fate: CommandFate;
  /** What holds it up, or else what did. Once it has succeeded, only a lost reply still counts. */
  readonly obstacles: readonly (CommandObstacle & { readonly isCurrent: boolean })[];
}

/** Explaining this many steps takes a few milliseconds. A block is a multiple of it. */
const SLICE_STEPS = BLOCK_STEPS / 10;

/** Returns null if no client had sent such a command by `lastStep`, as with an entry that the run began with. */
export function* traceCommand(
  timeline: Timeline,
  subject: CommandSubject,
  lastStep: number,
): Work<CommandHistory | null> {
  const sentStep = 'sentStep' in subject ? subject.sentStep : yield* findSentStep(timeline, subject, lastStep);
  const command = sentStep === null || sentStep > lastStep ? null : readSentCommand(timeline, sentStep);
  if (command === null) return null;

  const tracker = new CommandTracker(timeline, command);
  const rows = yield* followCommand(timeline, tracker, lastStep);
  const fate = judgeCommand(timeline, tracker, lastStep);
  const hasSucceeded = fate.kind === 'committed' || (fate.kind === 'read' && fate.isAnswered);
  const current = hasSucceeded ? null : findCurrentObstacle(timeline, tracker, lastStep);

  // The faults that were in force when it was sent, and its rival's commit, can lie outside the rows so far.
  const rivalStep = findRivalCommitStep(timeline, fate, lastStep);
  if (rivalStep !== null) tracker.contextSteps.add(rivalStep);
  if (current !== null) tracker.addFaultSteps(current, lastStep);
  const toldSteps = new Set(rows.flatMap(({ facts }) => facts.flatMap(({ steps }) => steps.map(({ step }) => step))));
  for (const step of tracker.contextSteps) {
    const row = toldSteps.has(step) ? undefined : findRowOf(timeline, step, lastStep);
    for (const other of row?.steps ?? []) toldSteps.add(other.step);
    if (row !== undefined) rows.push(...selectFacts(row, timeline, (fact) => isContext(fact, tracker, row)));
    yield;
  }

  const isAnswered = tracker.finished?.outcome === 'ok';
  const past = tracker.pastObstacles.filter(({ kind }) => !hasSucceeded || (kind === 'replyLost' && !isAnswered));
  const obstacles = (current === null ? past : [current]).map((each) => ({ ...each, isCurrent: each === current }));
  return { command, rows: rows.sort((a, b) => a.step - b.step), fate, obstacles };
}

function* findSentStep(timeline: Timeline, entry: EntryId, lastStep: number): Work<number | null> {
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

/** Goes through the run block by block, until nothing more can happen to the command. */
function* followCommand(timeline: Timeline, tracker: CommandTracker, lastStep: number): Work<CommandRow[]> {
  const rows: CommandRow[] = [];
  for (let first = tracker.command.sentStep; first <= lastStep; ) {
    const last = Math.min(lastStep, Math.ceil(first / BLOCK_STEPS) * BLOCK_STEPS);
    for (let number = first; number <= last; number++) {
      if (number === first || number % SLICE_STEPS === 1) {
        yield;
        findStoryStep(timeline, Math.min(last, Math.ceil(number / SLICE_STEPS) * SLICE_STEPS));
      }
      const step = isQuietStep(timeline, number) ? undefined : findStoryStep(timeline, number);
      if (step !== undefined) tracker.observe(step);
    }

    for (const row of listStoryRows(timeline, first, last)) {
      rows.push(
        ...selectFacts(row, timeline, (fact) => isContext(fact, tracker, row) || isOwn(fact, tracker), tracker),
      );
      yield;
    }
    if (isSettled(timeline, tracker, last, lastStep)) break;
    first = last + 1;
  }
  return rows;
}

function isSettled(timeline: Timeline, tracker: CommandTracker, step: number, lastStep: number): boolean {
  const world = timeline.worldAt(step);
  if (!areCommitsFinal(timeline, lastStep) || mayBeAppended(tracker, world)) return false;

  const committedIndex = timeline.commitments.at(step)?.index ?? 0;
  return tracker.entries.every(
    (entry) =>
      tracker.commitSteps.has(entry) || (entry.index <= committedIndex && listHolders(world, entry).length === 0),
  );
}

function findRivalCommitStep({ commitments }: Timeline, fate: CommandFate, lastStep: number): number | null {
  if (fate.kind !== 'replaced') return null;
  return commitments.findFirst(lastStep, ({ index }) => index >= fate.rival.index)?.step ?? null;
}

function findRowOf(timeline: Timeline, step: number, lastStep: number): StoryRow | undefined {
  // A fault's row has all steps of its instant.
  const end = Math.min(lastStep, timeline.index.stepAt(timeline.index.atUs(step)));
  return listStoryRows(timeline, step, end).find(({ steps }) => steps.some((other) => other.step === step));
}

/** Keeps some facts of a row. With a `tracker`, the command's sending gets a row of its own, which leads to that moment. */
function selectFacts(
  row: StoryRow,
  timeline: Timeline,
  isWanted: (fact: StoryFact) => boolean,
  tracker?: CommandTracker,
): CommandRow[] {
  const wanted = listRowFacts(row, timeline).filter(isWanted);
  // The count of copies reads "That is 2 of 5", so it needs the copies before it.
  const hasCopies = wanted.some(({ kind }) => kind === 'stores');
  const facts = wanted
    .filter(({ kind }) => kind !== 'tooFewCopies' || hasCopies)
    .map((fact) => (tracker === undefined ? fact : withoutOtherCommands(fact, tracker)));

  const sentStep = tracker?.command.sentStep ?? 0;
  const sending = facts.filter(({ steps }) => steps.some(({ step }) => step === sentStep));
  const others = facts.filter((fact) => !sending.includes(fact));

  const mainStep = getMainStep(row, timeline);
  const shownStep = others.some(({ steps }) => steps.includes(mainStep)) ? mainStep : others.at(-1)?.steps.at(-1);
  return [
    ...(sending.length === 0 ? [] : [{ step: sentStep, facts: sending }]),
    ...(shownStep === undefined ? [] : [{ step: shownStep.step, facts: others }]),
  ];
}

/** A row says once what a client does with several commands. */
function withoutOtherCommands(fact: StoryFact, tracker: CommandTracker): StoryFact {
  if (!('operations' in fact) || fact.operations.length === 1) return fact;
  const [first = fact.steps[0], ...rest] = fact.steps.filter((step) => isOwn({ ...fact, steps: [step] }, tracker));
  return { ...fact, operations: [tracker.command.operation], steps: [first, ...rest] };
}

function isContext(fact: StoryFact, { contextSteps }: CommandTracker, row: StoryRow): boolean {
  const steps = row.kind === 'fault' ? row.steps : isTurningFact(fact) && fact.kind !== 'erases' ? fact.steps : [];
  return steps.some(({ step }) => contextSteps.has(step));
}

/** Whether a fact is about the command's requests, its entries or its answer. */
function isOwn(fact: StoryFact, tracker: CommandTracker): boolean {
  const { client, request, sentStep, operation } = tracker.command;
  const someStep = (test: (step: StoryStep) => boolean): boolean => fact.steps.some(test);
  const hasOwnMessage = ({ transit }: StoryStep): boolean => transit !== null && tracker.isOwnMessage(transit.envelope);
  // Once an entry is committed, its further copies are routine.
  const open = tracker.entries.filter((entry) => fact.steps[0].step <= (tracker.commitSteps.get(entry) ?? Infinity));
  const contains = (span: EntrySpan | null, entries: readonly CommandEntry[]): boolean =>
    span !== null &&
    entries.some((entry) => span.first <= entry.index && entry.index <= span.last && holdsEntry(span.log, entry));

  switch (fact.kind) {
    case 'sends':
      return someStep(({ host, sent }) => sent.some((send) => tracker.isOwnMessage({ ...send, from: host ?? 0 })));
    case 'cannotSend':
      return someStep(({ step }) => step === sentStep);
    case 'finishes':
      return fact.operations.includes(operation) && someStep(({ step }) => step === tracker.finished?.finishedStep);
    case 'leavesClientWaiting':
      return fact.client === client && fact.operations.includes(operation) && someStep(isPending(client, request));
    case 'appends':
    case 'receives':
    case 'receivesCommand':
    case 'turnsAway':
    case 'replyLost':
      return someStep(hasOwnMessage);
    case 'lost':
    case 'delayed':
    case 'duplicated':
      return someStep(hasOwnMessage) || contains(getCarriedEntries(fact.message), open);
    case 'servesRead':
    case 'roundConfirmed':
      return someStep(({ facts }) => facts.some((event) => event.type === 'ReadServed' && tracker.isOwnTag(event.tag)));
    case 'event':
      return isOwnEvent(fact.event, tracker);
    case 'commits':
      return someStep(({ step }) => [...tracker.commitSteps.values()].includes(step));
    case 'erases':
      return contains(fact.entries, tracker.entries) || contains(fact.replacement?.entries ?? null, open);
    case 'unwritten':
    case 'losesInCrash':
      return contains(fact.entries, tracker.entries);
    case 'tooFewCopies':
      return contains({ ...fact.entries, first: 1 }, open);
    default:
      return 'entries' in fact && contains(fact.entries, open);
  }
}

function isPending(client: number, request: number): (step: StoryStep) => boolean {
  return ({ hosts }) =>
    hosts.some(
      ({ address, state }) => address === client && state.kind === 'client' && state.pending.get(request) !== undefined,
    );
}

/** These say why a command that is in the log twice runs only once, or not at all. */
function isOwnEvent(event: Fact, tracker: CommandTracker): boolean {
  if (event.type === 'CopyFound') return tracker.isOwnTag(event.tag);
  if (event.type !== 'CopyFiltered' && event.type !== 'CommandExpired') return false;
  return [...tracker.commitSteps.keys()].some(({ index }) => index === event.index);
}
