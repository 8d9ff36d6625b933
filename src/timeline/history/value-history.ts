import { assert } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClusterHost } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { parseQuery } from '#scenario/conditions/compile.ts';
import type { QueryScope } from '#scenario/conditions/scope.ts';
import { findHostOrNull, type QueryScalar } from '#scenario/conditions/values.ts';
import { isCoveredByCommitPoint } from '../commitments.ts';
import { getQueryScopeAt, listChangesBetween, type ValueChange } from '../query-scan.ts';
import { StepMark } from '../step-index.ts';
import { CHECKPOINT_INTERVAL_STEPS, type Timeline } from '../timeline.ts';

/** Finds when a server's value or an entry became what it is. The search goes backwards, so the newest comes first. */

export type HistoryField =
  'role' | 'currentTerm' | 'votedFor' | 'commitIndex' | 'lastApplied' | 'nextIndex' | 'matchIndex';

export interface ServerField {
  readonly server: Address;
  readonly field: HistoryField;
  /** The follower, for nextIndex and matchIndex. */
  readonly peer?: Address | undefined;
}

/** A search that finishes one batch of steps at a time, and yields what it has found in it. */
export type HistorySearch<Found> = Job<void, Found | null>;

/**
 * The number of steps in a batch. It is a multiple of the distance between checkpoints, so that no step is replayed
 * twice.
 */
const BATCH_STEPS = 2 * CHECKPOINT_INTERVAL_STEPS;

/** The marks in the step index that tell where each field can have changed, which saves replaying the rest. */
const MARKS_OF_FIELD: Partial<Record<HistoryField, number>> = {
  role: StepMark.roleChanged,
  currentTerm: StepMark.termChanged,
};

type StateReader = (scope: QueryScope) => QueryScalar;

function hasMarkedStep({ index }: Timeline, from: number, to: number, marks: number): boolean {
  for (let step = from; step <= to; step++) if ((index.marks(step) & marks) !== 0) return true;
  return false;
}

function* searchChanges(
  timeline: Timeline,
  read: StateReader,
  lastStep: number,
  marks?: number,
): HistorySearch<ValueChange> {
  for (let to = lastStep; to > 0;) {
    const from = to - ((to - 1) % BATCH_STEPS);
    if (marks === undefined || hasMarkedStep(timeline, from, to, marks | StepMark.action))
      yield* listChangesBetween(timeline, read, from, to).reverse();

    yield null;
    to = from - 1;
  }
}

function* findLastChange(search: HistorySearch<ValueChange>): Job<ValueChange | null, null> {
  for (const change of search) {
    if (change !== null) return change;
    yield null;
  }
  return null;
}

/** Returns the field as an expression of the condition language, such as `S1.matchIndex[S2]`. */
export function formatServerField({ server, field, peer }: ServerField, name: (address: Address) => string): string {
  const expression = `${name(server)}.${field}`;
  return peer === undefined ? expression : `${expression}[${name(peer)}]`;
}

export function searchValueHistory(timeline: Timeline, value: ServerField, step: number): HistorySearch<ValueChange> {
  const parsed = parseQuery(formatServerField(value, formatAddress));
  assert('query' in parsed, 'every field with a history is in the condition language');
  return searchChanges(timeline, parsed.query.read, step, MARKS_OF_FIELD[value.field]);
}

/**
 * `created` is the first copy, and step 0 if the run began with it. `locked` is when the entry became committed, and
 * `known` when the first server found out. The others are about one server's copy.
 */
export interface EntryMilestone {
  readonly kind: 'created' | 'stored' | 'removed' | 'locked' | 'known' | 'learnt' | 'forgotten';
  readonly step: number;
}

/** An entry, and the server whose copy is meant, if any. */
export interface EntryCopy {
  readonly index: number;
  readonly term: number;
  readonly server?: Address | undefined;
}

function holdsEntry(host: ClusterHost | null, { index, term }: EntryCopy): boolean {
  return getRaftState(host)?.log.entryAt(index)?.term === term;
}

/** Returns the step that gave the cluster its first copy of an entry, or null if it has had none by `lastStep`. */
export function* findCreationStep(timeline: Timeline, entry: EntryCopy, lastStep: number): Job<number | null, null> {
  const exists: StateReader = ({ hosts }) => hosts.some((host) => holdsEntry(host, entry));
  const isAuthor = (host: ClusterHost): boolean => {
    const state = getRaftState(host);
    return state?.role === 'leader' && state.currentTerm === entry.term && holdsEntry(host, entry);
  };

  // A message in flight can bring back an entry that every log has lost, so only its leader's append ends the search.
  let earliestStep: number | null = null;
  for (const change of searchChanges(timeline, exists, lastStep, StepMark.logChanged)) {
    if (change?.after === true) {
      if (timeline.worldAt(change.step).hosts.some(isAuthor)) return change.step;
      earliestStep = change.step;
    }
    yield null;
  }
  return exists(getQueryScopeAt(timeline, 0)) ? 0 : earliestStep;
}

function* findLockStep(timeline: Timeline, { index, term }: EntryCopy, lastStep: number): Job<number | null, null> {
  const { commitments, spec } = timeline;
  const isLocked: StateReader = (scope) =>
    isCoveredByCommitPoint(commitments.getActualCommitPoint(spec, scope), index, term);
  if (!isLocked(getQueryScopeAt(timeline, lastStep))) return null;

  const lock = yield* findLastChange(searchChanges(timeline, isLocked, lastStep));
  return lock?.step ?? null;
}

/** Yields at most one milestone of each kind, in no particular order. */
export function* searchEntryHistory(timeline: Timeline, entry: EntryCopy, step: number): HistorySearch<EntryMilestone> {
  const { index, term, server } = entry;

  const point = timeline.commitments.findFirst(step, (each) => each.index >= index);
  const knownStep = point !== null && isCoveredByCommitPoint(point, index, term) ? point.step : null;
  if (knownStep !== null && knownStep > 0) yield { kind: 'known', step: knownStep };

  const lockStep = yield* findLockStep(timeline, entry, knownStep ?? step);
  if (lockStep !== null && lockStep !== knownStep) yield { kind: 'locked', step: lockStep };

  const createdStep = yield* findCreationStep(timeline, entry, knownStep ?? step);
  if (createdStep !== null) yield { kind: 'created', step: createdStep };
  if (server === undefined) return;

  // What happens at this server is left out if a milestone above is the same event.
  const has: StateReader = ({ hosts }) => holdsEntry(findHostOrNull(hosts, server), entry);
  const copy = yield* findLastChange(searchChanges(timeline, has, step, StepMark.logChanged));
  if (copy !== null && copy.step !== createdStep && copy.step !== lockStep)
    yield { kind: copy.after === true ? 'stored' : 'removed', step: copy.step };
  if (copy?.after === false || point === null) return;

  const knows: StateReader = (scope) =>
    has(scope) && (getRaftState(findHostOrNull(scope.hosts, server))?.commitIndex ?? 0) >= index;
  const news = yield* findLastChange(searchChanges(timeline, knows, step));
  if (news !== null && news.step !== knownStep)
    yield { kind: news.after === true ? 'learnt' : 'forgotten', step: news.step };
}
