import type { Job } from '#base/job.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { ClusterRun, TraceEvent } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import type { StepPrefilter } from '#scenario/conditions/narrow.ts';
import { getHostsBefore, type QueryScope } from '#scenario/conditions/scope.ts';
import type { QueryScalar } from '#scenario/conditions/values.ts';
import { type StepIndex, StepMark } from './step-index.ts';
import type { Timeline } from './timeline.ts';

/**
 * Evaluates conditions over the steps of a run, by replaying them. The functions take a range of steps. A scan remembers
 * how far it has got, so that it can follow a growing run in time slices: hits for a search, readings for a watch, and
 * the verdict on a claim.
 */

const NO_VIOLATIONS: readonly InvariantName[] = [];
const NO_EVENTS: readonly TraceEvent[] = [];

/** Returns false to end the replay. `events` is empty for a query about the state. */
type ScopeVisitor = (scope: QueryScope, events: readonly TraceEvent[]) => void;

type QueryNeeds = Pick<Query, 'usesEvents' | 'usesChanges' | 'usesEveryStep' | 'narrowed'>;

/**
 * Visits the steps from `from` to `to`. Skips a step if the query's value cannot have changed: no host changed, and the
 * query depends on nothing else.
 */
function visitScopes(timeline: Timeline, query: QueryNeeds, from: number, to: number, visitor: ScopeVisitor): void {
  const { usesEvents, usesChanges, usesEveryStep } = query;
  const mayMatch = (step: number): boolean => stepMayMatch(query.narrowed, timeline.index, step);

  // Step 0 is the initial state, which no replay passes through.
  if (from <= 0) {
    const startEvents = usesEvents ? timeline.eventsOf(0) : NO_EVENTS;
    visitor(getQueryScopeAt(timeline, 0), startEvents);
  }

  const visit = (run: ClusterRun): undefined => {
    const { record, step, nowUs, hosts, events } = run;
    const changesNothing = record.before === record.after && record.kind !== StepKind.action;
    if (changesNothing && !usesEvents && !usesEveryStep) return;
    if (usesEvents && !mayMatch(step)) return;

    const hostsBefore = usesChanges ? getHostsBefore(run) : undefined;
    visitor({ step, nowUs, hosts, hostsBefore, event: null, broken: violatedAt(timeline, step) }, events);
  };

  // Replaying a step with trace events is ten times slower than without.
  timeline.visitRuns(from, to, visit, (step) => usesEvents && mayMatch(step));
}

const ONLY_STATE: QueryNeeds = {
  usesEvents: false,
  usesChanges: false,
  usesEveryStep: false,
  narrowed: { server: null, kinds: null },
};

export interface ValueChange {
  readonly step: number;
  readonly before: QueryScalar;
  readonly after: QueryScalar;
}

/** Lists the steps from `from` (at least 1) to `to` that change a value of the hosts. */
export function listChangesBetween(timeline: Timeline, read: Query['read'], from: number, to: number): ValueChange[] {
  const changes: ValueChange[] = [];
  let before = read(getQueryScopeAt(timeline, from - 1));
  visitScopes(timeline, ONLY_STATE, from, to, (scope): undefined => {
    const after = read(scope);
    if (after !== before) changes.push({ step: scope.step, before, after });
    before = after;
  });
  return changes;
}

/** Returns the scope in which a query is evaluated once a step is over, so that nothing is changing. */
export function getQueryScopeAt(timeline: Timeline, step: number): QueryScope {
  const { nowUs, hosts } = timeline.worldAt(step);
  return { step, nowUs, hosts, event: null, broken: violatedAt(timeline, step) };
}

function violatedAt({ index, violations }: Timeline, step: number): readonly InvariantName[] {
  if (violations.length === 0 || (step > 0 && (index.marks(step) & StepMark.violation) === 0)) return NO_VIOLATIONS;
  return violations.filter((violation) => violation.step === step).map(({ invariant }) => invariant);
}

/** Scans a growing run on demand, visiting each step once. */
export abstract class RunScan {
  /** The number of steps that take a few milliseconds to scan. */
  abstract readonly batchSize: number;
  protected readonly timeline: Timeline;
  private nextStep = 0;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  protected abstract scanSteps(from: number, to: number): void;

  /** The last step that has been scanned, or -1 before the first. */
  get step(): number {
    return this.nextStep - 1;
  }

  /** Scans up to an already simulated step, but at most `limit` steps. Returns whether it got there. */
  scanTo(step: number, limit = Infinity): boolean {
    const to = Math.min(step, this.nextStep + limit - 1);
    if (to >= this.nextStep) {
      this.scanSteps(this.nextStep, to);
      this.nextStep = to + 1;
    }
    return this.nextStep > step;
  }

  /** Scans up to an already simulated step, yielding between batches. */
  *scanIncrementally(step: number): Job {
    while (!this.scanTo(step, this.batchSize)) yield;
  }
}

/** A scan that evaluates a query. */
export abstract class QueryScan extends RunScan {
  readonly query: Query;
  readonly batchSize: number;

  constructor(timeline: Timeline, query: Query) {
    super(timeline);
    this.query = query;
    this.batchSize = query.usesEvents ? 64 : 512;
  }

  protected abstract visit(scope: QueryScope, events: readonly TraceEvent[]): undefined;

  protected scanSteps(from: number, to: number): void {
    visitScopes(this.timeline, this.query, from, to, (scope, events) => this.visit(scope, events));
  }
}

/** Wraps a scan factory so that it returns the same scan for the same timeline and query source. */
function memoizeScans<S extends QueryScan>(create: (timeline: Timeline, query: Query) => S) {
  const getScans = weakMemoize<Timeline, Map<string, S>>(() => new Map());
  return (timeline: Timeline, query: Query): S => {
    const known = getScans(timeline);
    const scan = known.get(query.source) ?? create(timeline, query);
    known.set(query.source, scan);
    return scan;
  };
}

/**
 * A match of a condition: a step at which a state condition becomes true, or an event that satisfies an event
 * condition.
 */
export interface QueryHit {
  readonly step: number;
  /** The index of the event within the step, or 0 for a state condition. */
  readonly i: number;
}

/** Collects the matches of a condition, step by step. */
class HitCollector {
  readonly found: QueryHit[] = [];
  private readonly query: Query;
  /** Whether a state condition held after the previous step, so that it is not a new match. */
  private wasTrue: boolean;

  constructor(query: Query, wasTrue: boolean) {
    this.query = query;
    this.wasTrue = wasTrue;
  }

  visit(scope: QueryScope, events: readonly TraceEvent[]): undefined {
    const { step } = scope;
    if (this.query.usesEvents) {
      for (const event of events) {
        if (this.query.read({ ...scope, event }) === true) this.found.push({ step, i: event.i });
      }
      return;
    }
    const holds = this.query.read(scope) === true;
    if (holds && !this.wasTrue) this.found.push({ step, i: 0 });

    // A condition on a change, such as `changed(S1.role)`, is false again once its step is over.
    this.wasTrue = this.query.usesChanges ? this.query.read({ ...scope, hostsBefore: undefined }) === true : holds;
  }
}

/**
 * Returns the steps from `from` to `to` at which a state condition becomes true, or the events that satisfy an event
 * condition.
 */
export function findHitsBetween(timeline: Timeline, query: Query, from: number, to: number): QueryHit[] {
  const wasTrue = from > 0 && !query.usesEvents && query.read(getQueryScopeAt(timeline, from - 1)) === true;
  const hits = new HitCollector(query, wasTrue);
  visitScopes(timeline, query, from, to, (scope, events) => hits.visit(scope, events));
  return hits.found;
}

/** Collects all matches of a condition in a run, in order, as far as it has been scanned. */
class HitScan extends QueryScan {
  private readonly collector: HitCollector;

  constructor(timeline: Timeline, query: Query) {
    super(timeline, query);
    this.collector = new HitCollector(query, false);
  }

  get hits(): readonly QueryHit[] {
    return this.collector.found;
  }

  protected visit(scope: QueryScope, events: readonly TraceEvent[]): undefined {
    this.collector.visit(scope, events);
  }
}

export const getHitScan = memoizeScans((timeline, query) => new HitScan(timeline, query));

/** The value that a watched query has from a given step on. */
export interface WatchReading {
  readonly step: number;
  readonly atUs: number;
  readonly value: QueryScalar;
}

/** Records how the value of a state query changes during a run: one reading per change. Each step is visited once. */
class WatchScan extends QueryScan {
  private readonly found: WatchReading[] = [];

  /** The readings so far, starting with the initial value. */
  get readings(): readonly WatchReading[] {
    return this.found;
  }

  protected visit(scope: QueryScope): undefined {
    const { step, nowUs: atUs } = scope;
    const value = this.query.read(scope);
    if (this.found.at(-1)?.value === value && this.found.length > 0) return;
    this.found.push({ step, atUs, value });
  }
}

/** Returns the cached scan that tracks a query's value over a run. */
export const getWatchScan = memoizeScans((timeline, query: Query) => new WatchScan(timeline, query));

/** Whether a claim's condition holds from a given step on. */
interface ClaimTruth {
  readonly step: number;
  readonly holds: boolean;
}

/** The verdict on a claim, given the steps scanned so far. */
export type ClaimVerdict =
  /** For `always`: no step so far violates it. */
  | { readonly type: 'holds' }
  | { readonly type: 'broken'; readonly step: number }
  | { readonly type: 'seen'; readonly step: number }
  /** For `sometimes`: no step so far satisfies it. */
  | { readonly type: 'notSeen' }
  /** For `eventually`: the condition holds at the last scanned step, which is `step`. */
  | { readonly type: 'reached'; readonly step: number }
  /** For `eventually`: the condition has not held since this step. */
  | { readonly type: 'awaited'; readonly step: number };

/**
 * Evaluates a claim about a whole run incrementally. With an event condition, `always` requires every event of a step
 * to match, and the other operators any event. A step without events neither violates nor satisfies it.
 */
export class ClaimScan extends QueryScan {
  private readonly changes: ClaimTruth[] = [];

  /** The steps at which the condition's truth value changes, starting with step 0. */
  get truths(): readonly ClaimTruth[] {
    return this.changes;
  }

  get verdict(): ClaimVerdict {
    const first = (wanted: boolean): number | undefined => this.changes.find(({ holds }) => holds === wanted)?.step;
    const now = this.changes.at(-1);
    switch (this.query.claim) {
      case 'sometimes': {
        const step = first(true);
        return step === undefined ? { type: 'notSeen' } : { type: 'seen', step };
      }
      case 'eventually':
        if (now?.holds === true) return { type: 'reached', step: this.step };
        return { type: 'awaited', step: now?.step ?? 0 };
      default: {
        const step = first(false);
        return step === undefined ? { type: 'holds' } : { type: 'broken', step };
      }
    }
  }

  protected visit(scope: QueryScope, events: readonly TraceEvent[]): undefined {
    const holds = this.holdsAt(scope, events);
    if (this.changes.at(-1)?.holds !== holds) this.changes.push({ step: scope.step, holds });
  }

  private holdsAt(scope: QueryScope, events: readonly TraceEvent[]): boolean {
    const { query } = this;
    if (!query.usesEvents) return query.read(scope) === true;
    const meets = (event: TraceEvent): boolean => query.read({ ...scope, event }) === true;
    return query.claim === 'always' ? events.every(meets) : events.some(meets);
  }
}

/** Returns the cached scan that evaluates a claim over a run. */
export const getClaimScan = memoizeScans((timeline, query) => new ClaimScan(timeline, query));

/** Returns whether a step can contain a matching event. A step without a server can contain events of any server. */
export function stepMayMatch({ server, kinds }: StepPrefilter, index: StepIndex, step: number): boolean {
  const stepServer = index.server(step);
  if (server !== null && stepServer !== null && stepServer !== server) return false;
  return kinds === null || kinds.includes(index.kind(step));
}
