import { lowerBound } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { TaggedUnion } from '#base/variants.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { CommandResult } from '#engine/cluster/sessions.ts';
import type { FinishedOperation, World } from '#engine/cluster/types.ts';
import type { AppliedEntry, RequestFacts } from '#engine/safety/facts/facts.ts';
import type { KeyVersion } from '#engine/safety/facts/replay.ts';
import type { AppendedRequest } from '#engine/safety/facts/settings.ts';
import { listClients } from '#engine/safety/history.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Command, Operation } from '#raft/command.ts';
import { votersOf } from '#raft/configuration.ts';
import type { Timeline } from '#timeline/timeline.ts';
import {
  type ClientCall,
  compareBySending,
  findApplication,
  listAppendedEntries,
  listEndedCalls,
  listWaitingCalls,
} from './calls.ts';
import { isRequestInFlight, judgeCommand, listHolders } from './fate.ts';
import { isFalseFailure } from './harms.ts';
import { type CommandEntry, holdsEntry, isMessageOf } from './tracker.ts';

/**
 * The outcome of a request at a moment: what its client was told, and what has happened in fact. It depends on no later
 * step. It is read from the monitor's facts, so its cost does not grow with the time since the sending.
 */
export interface RequestOutcome extends ClientCall {
  readonly told: RequestAnswer;
  readonly fact: RequestFact;
  /** Set if the cluster has broken a guarantee to this client, whether or not the settings allow that. */
  readonly harm: RequestHarm | null;
  /** The entry that `fact` is about, or null if no leader has appended one. */
  readonly entry: CommandEntry | null;
  /** For each run of the command, the step in which the first server ran it. A read runs where it is answered. */
  readonly runSteps: readonly number[];
}

export type RequestAnswer = TaggedUnion<'kind', Answers>;

interface Answers {
  waiting: object;
  result: { result: CommandResult };
  /** A server has said that it cannot tell whether the command will take effect. */
  unknown: object;
  /** The client has given up waiting. */
  noReply: object;
  failed: object;
}

export type RequestFact = TaggedUnion<'kind', Facts>;

interface Facts {
  /** The client has no session, and so has not sent it. Without `isWaiting`, it has given up. */
  unsent: { isWaiting: boolean };
  /** No log has had it. `isInFlight` if the request is on its way to a server. */
  unappended: { isInFlight: boolean };
  /** The counts are of voters. `isDoomed` if a committed entry rules it out, and no attempt remains. */
  stored: { holders: number; servers: number; isDoomed: boolean };
  /** Without `isKnown`, a majority has it and no commitIndex says so yet. With `failure`, it ran and changed nothing. */
  committed: { isKnown: boolean; failure: CommandFailure | null };
  /** It is committed, but the state machine has refused to run it, because its session had expired. */
  skipped: object;
  /** `step` has removed its last copy. `rival` is the command that took its index there, if one did. */
  overwritten: { step: number; rival: Command | null };
  /** The same by a crash, a lost disk or an edit. */
  erased: { step: number };
  /** A read has its answer. Without `isChecked`, the check of linearizability gave up on it. */
  read: { isChecked: boolean };
  /** A read that bypasses the log waits at `server`, or has left it as a reply. */
  readHeld: { server: Address };
  readAnswered: { server: Address };
  /** Such a read that no server is working on. With `isWaiting`, its client may still get an answer. */
  unread: { isWaiting: boolean };
}

type CommandFailure = 'compareFailed' | 'notANumber';

type RequestHarm = TaggedUnion<'kind', Harms>;

interface Harms {
  /** `missed` had ended before the read was sent, and showed a newer value: that of `write`, if it is known. */
  stale: { missed: ClientCall | null; write: Operation | null };
  ranTwice: object;
  /** The client has a result for a write that no log has any more. */
  lost: object;
  falseFailure: object;
  /** No order of the operations explains the answer. */
  wrong: object;
}

/** Returns the outcomes of all requests that were sent up to a step, in the order of sending. */
export function listRequestOutcomes(timeline: Timeline, step: number): RequestOutcome[] {
  return listCalls(timeline.worldAt(step)).map((call) => judgeRequest(timeline, call, step));
}

/** Returns the outcomes at `step` of the requests that were sent in these steps, as far as they have been by then. */
export function findRequestOutcomes(timeline: Timeline, sentSteps: readonly number[], step: number): RequestOutcome[] {
  const world = timeline.worldAt(step);
  const wanted = new Set(sentSteps);
  const ended = listEndedCalls(world, ({ startedStep }) => wanted.has(startedStep));
  const waiting = listWaitingCalls(world).filter(({ sentStep }) => wanted.has(sentStep));
  return [...ended, ...waiting].map((call) => judgeRequest(timeline, call, step));
}

export function findRequestOutcome(timeline: Timeline, sentStep: number, step: number): RequestOutcome | null {
  return findRequestOutcomes(timeline, [sentStep], step)[0] ?? null;
}

/** Lists all requests of a world in the order of sending. Judge only those that are needed. */
export const listCalls = weakMemoize((world: World): readonly ClientCall[] =>
  [...listEndedCalls(world, () => true), ...listWaitingCalls(world)].sort(compareBySending),
);

/**
 * Returns a request's outcome: what its client was told, and what has happened in fact. `call` must be from the world
 * at `step`.
 */
export function judgeRequest(timeline: Timeline, call: ClientCall, step: number): RequestOutcome {
  const effect = findEffect(timeline, call, step);
  const harm = findHarm(timeline, call, effect, step);

  const { finished, operation } = call;
  const hasRead = operation.kind === 'get' && finished?.outcome === 'ok';
  const fact: RequestFact = hasRead
    ? { kind: 'read', isChecked: !timeline.uncheckedAnswers.includes(finished.finishedStep) }
    : effect.fact;
  return { ...call, ...effect, told: getAnswer(finished), fact, harm };
}

function getAnswer(finished: FinishedOperation | null): RequestAnswer {
  if (finished === null) return { kind: 'waiting' };
  if (finished.result !== null) return { kind: 'result', result: finished.result };
  if (finished.outcome === 'failed') return { kind: 'failed' };
  return { kind: finished.reason === 'timeout' ? 'noReply' : 'unknown' };
}

type Effect = Pick<RequestOutcome, 'fact' | 'entry' | 'runSteps'>;

function findEffect(timeline: Timeline, call: ClientCall, step: number): Effect {
  const { requestFacts } = timeline;
  const world = timeline.worldAt(step);
  const entries = listAppendedEntries(requestFacts, call, step);
  if (entries.length === 0) return findEffectWithoutEntry(timeline, call, world);

  const applications = new Map<AppendedRequest, AppliedEntry>();
  for (const entry of entries) {
    const application = findApplication(requestFacts, entry, step);
    if (application !== undefined) applications.set(entry, application);
  }
  const commitSteps = new Map([...applications].map(([entry, application]) => [entry, application.step]));
  const fate = judgeCommand(timeline, { command: call, entries, commitSteps, finished: call.finished }, step);
  const runSteps = listRunSteps(timeline, call, applications);

  if (fate.kind === 'committed' && !fate.isErased) {
    const [entry = entries.findLast(({ index }) => index === fate.indexes[0]) ?? null] = applications.keys();
    if (fate.isKnown && runSteps.length === 0) return { entry, runSteps, fact: { kind: 'skipped' } };

    const failure = entry !== null && runSteps.length === 1 ? findFailure(requestFacts, entry) : null;
    return { entry, runSteps, fact: { kind: 'committed', isKnown: fate.isKnown, failure } };
  }

  const held = entries.filter((entry) => listHolders(world, entry).length > 0);
  const entry = held.findLast(({ index }) => fate.kind === 'stored' && index === fate.index) ?? held.at(-1);
  if (entry === undefined) return { ...findErasure(timeline, entries, step), runSteps };

  const isDoomed = fate.kind === 'replaced' && fate.isFinal;
  return { entry, runSteps, fact: { kind: 'stored', ...countCopies(world, entry), isDoomed } };
}

/** Counts an entry's copies as the table of logs does: among the voters of the newest leader that has it. */
function countCopies(world: World, entry: CommandEntry): { holders: number; servers: number } {
  const holders = listRaftStates(world).filter(({ log }) => holdsEntry(log, entry));
  const byTerm = holders.toSorted((a, b) => b.currentTerm - a.currentTerm);
  const voters = votersOf((byTerm.find(({ role }) => role === 'leader') ?? at(byTerm, 0)).configuration);
  return { holders: holders.filter(({ id }) => voters.includes(id)).length, servers: voters.length };
}

/** Returns why the state machine has left its value alone when it ran an entry, or null if it has not. */
function findFailure({ replay }: RequestFacts, entry: CommandEntry): CommandFailure | null {
  const result = replay.resultAt(entry.index);
  if (result.ok || replay.entryAt(entry.index)?.term !== entry.term) return null;
  return result.error === 'compareFailed' || result.error === 'notANumber' ? result.error : null;
}

function findEffectWithoutEntry({ index }: Timeline, call: ClientCall, world: World): Effect {
  const { finished, operation, client, request } = call;
  const toEffect = (fact: RequestFact, runSteps: number[] = []): Effect => ({ fact, entry: null, runSteps });
  if (operation.kind === 'get' && finished?.outcome === 'ok')
    return toEffect({ kind: 'unread', isWaiting: false }, [
      index.sendStep(finished.finishedStep) ?? finished.finishedStep,
    ]);

  const { queued = [] } = listClients(world.hosts).find(({ address }) => address === client) ?? {};
  const isQueued = queued.some((other) => other.request === request);
  if (isQueued || finished?.reason === 'noSession') return toEffect({ kind: 'unsent', isWaiting: isQueued });

  const isInFlight = isRequestInFlight(call, world);
  if (operation.kind !== 'get' || (isInFlight && finished === null))
    return toEffect({ kind: 'unappended', isInFlight });

  const reply = messagesInFlight(world).find(
    (envelope) => isMessageOf(call, envelope) && 'status' in envelope.message && envelope.message.status === 'ok',
  );
  if (reply !== undefined) return toEffect({ kind: 'readAnswered', server: reply.from }, [reply.sentStep]);

  const holder = listRaftStates(world).find(({ reads }) =>
    reads.toArray().some(({ tag }) => tag.client === client && tag.request === request),
  );
  if (holder !== undefined) return toEffect({ kind: 'readHeld', server: holder.id });
  return toEffect({ kind: 'unread', isWaiting: finished === null });
}

/** Finds the step that removed the last copy of any of a request's entries. */
function findErasure(
  { requestFacts }: Timeline,
  entries: readonly AppendedRequest[],
  step: number,
): Omit<Effect, 'runSteps'> {
  const removals = requestFacts.removals.all;
  const pastCount = lowerBound(0, removals.length, (position) => at(removals, position).step <= step);

  for (let position = pastCount - 1; position >= 0; position--) {
    const removal = at(removals, position);
    const entry = entries.findLast((each) => holdsEntry(removal.before, each) && !holdsEntry(removal.after, each));
    if (entry === undefined) continue;

    const rival = removal.after.entryAt(entry.index)?.command ?? null;
    if (removal.isOverwrite) return { entry, fact: { kind: 'overwritten', step: removal.step, rival } };
    return { entry, fact: { kind: 'erased', step: removal.step } };
  }

  // Only a broken rule lets a server drop an entry by a snapshot of its own.
  const entry = at(entries, entries.length - 1);
  return { entry, fact: { kind: 'erased', step: entry.step } };
}

/** Where state machines have diverged, the run of an entry that came second at its index does not add to the others. */
function listRunSteps(
  timeline: Timeline,
  { finished }: ClientCall,
  applications: ReadonlyMap<AppendedRequest, AppliedEntry>,
): number[] {
  const { spec, requestFacts } = timeline;
  const maySkip = spec.raft.sessions === 'sessions' && (applications.size > 1 || finished?.outcome !== 'ok');
  const runs = [...applications].filter(([{ index }, applied]) => !maySkip || !isSkipped(timeline, index, applied));

  const firstRuns = runs.filter(([{ index }, applied]) => requestFacts.applied.at(index - 1) === applied);
  const counted = firstRuns.length > 0 ? firstRuns : runs.slice(0, 1);
  return counted.map(([, { step }]) => step).sort((a, b) => a - b);
}

const skipCache = new WeakMap<AppliedEntry, boolean>();

/** Whether the state machine filtered an entry as a duplicate, or refused it. Only the trace of that step says so. */
function isSkipped(timeline: Timeline, index: number, applied: AppliedEntry): boolean {
  if (!skipCache.has(applied))
    timeline.visitEvents(applied.step, applied.step, (_, events) => {
      const skips = events.some(
        ({ fact }) => (fact.type === 'CopyFiltered' || fact.type === 'CommandExpired') && fact.index === index,
      );
      skipCache.set(applied, skips);
    });
  return skipCache.get(applied) === true;
}

function findHarm(timeline: Timeline, call: ClientCall, { fact, runSteps }: Effect, step: number): RequestHarm | null {
  const { finished, operation } = call;
  if (isFalseFailure(timeline, call, step)) return { kind: 'falseFailure' };

  if (operation.kind !== 'get') {
    if (runSteps.length > 1) return { kind: 'ranTwice' };
    if (finished?.outcome === 'ok' && (fact.kind === 'overwritten' || fact.kind === 'erased')) return { kind: 'lost' };
  }

  const anomaly = finished?.outcome === 'ok' ? findAnomaly(timeline, finished.finishedStep) : undefined;
  if (anomaly === undefined) return null;

  const { otherStep = Infinity, allowedBy } = anomaly;
  const hasMissed = finished?.read !== undefined && otherStep < call.sentStep;
  if (!hasMissed) return allowedBy === undefined ? { kind: 'wrong' } : { kind: 'stale', missed: null, write: null };

  const [missed = null] = listEndedCalls(timeline.worldAt(step), ({ finishedStep }) => finishedStep === otherStep);
  return { kind: 'stale', missed, write: missed && findShownWrite(timeline.requestFacts, missed) };
}

/** Returns the write that an answer has shown: its own command or, for a read, the one whose value it returned. */
function findShownWrite({ replay }: RequestFacts, { operation, finished }: ClientCall): Operation | null {
  if (operation.kind !== 'get') return operation;
  if (finished?.result?.ok !== true) return null;

  let version: KeyVersion | null = replay.lastVersion(operation.key);
  while (version !== null && version.index > finished.index) version = version.before;
  const command = version?.value === finished.result.value ? replay.entryAt(version.index)?.command : undefined;
  return command?.kind === 'client' ? command.operation : null;
}

/** Returns what the check of linearizability has found against the answer that arrived in a step. */
function findAnomaly({ violations, staleReads }: Timeline, answerStep: number): Violation | undefined {
  const isAgainstAnswer = ({ step, invariant }: Violation): boolean =>
    step === answerStep && invariant === 'linearizability';
  return staleReads.find(isAgainstAnswer) ?? violations.find(isAgainstAnswer);
}
