import type { ClusterRun, TraceEvent } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import { StepKind } from '../../engine/simulation/simulation-core.ts';
import { StepMark } from '../timeline/step-index.ts';
import type { Timeline } from '../timeline/timeline.ts';
import type { Query } from './compile.ts';
import { stepMayMatch } from './narrow.ts';
import type { QueryScope } from './scope.ts';
import type { QueryScalar } from './values.ts';

const NONE: readonly InvariantName[] = [];
const NO_EVENTS: readonly TraceEvent[] = [];

/** Called with every step that could have changed an answer; of a question about the state `events` is empty. */
type ScopeVisitor = (scope: QueryScope, events: readonly TraceEvent[]) => boolean | undefined;

/**
 * Shows the steps `from` .. `to` to whoever answers a question, until `see` says false. A step is left out if the answer
 * must be the same as after the step before: no host has changed, and nothing else is asked about.
 */
function visitScopes(timeline: Timeline, query: Query, from: number, to: number, visitor: ScopeVisitor): void {
  const { usesEvents, usesEveryStep } = query;
  const isWanted = (step: number): boolean => stepMayMatch(query.narrowed, timeline.index, step);
  if (from <= 0 && visitor(getQueryScopeAt(timeline, 0), usesEvents ? timeline.eventsOf(0) : NO_EVENTS) === false)
    return;
  const visit = (run: ClusterRun): boolean | undefined => {
    const { record, step, nowUs, hosts, events } = run;
    const isSame = record.before === record.after && record.kind !== StepKind.action;
    if (isSame && !usesEvents && !usesEveryStep) return undefined;
    if (usesEvents && !isWanted(step)) return undefined;
    return visitor({ step, nowUs, hosts, event: null, broken: violatedAt(timeline, step) }, events);
  };
  // Explaining a step takes ten times as long as taking it.
  timeline.visitRuns(from, to, visit, (step) => usesEvents && isWanted(step));
}

/** What a question is asked of after a step. */
export function getQueryScopeAt(timeline: Timeline, step: number): QueryScope {
  const { nowUs, hosts } = timeline.worldAt(step);
  return { step, nowUs, hosts, event: null, broken: violatedAt(timeline, step) };
}

function violatedAt({ index, violations }: Timeline, step: number): readonly InvariantName[] {
  if (violations.length === 0 || (step > 0 && (index.marks(step) & StepMark.violation) === 0)) return NONE;
  return violations.filter((violation) => violation.step === step).map(({ invariant }) => invariant);
}

/** Looks through a run that grows, each step once, as far as anybody has asked. */
export abstract class IncrementalScan {
  readonly query: Query;
  protected readonly timeline: Timeline;
  /** Steps below this one have been looked at. */
  private seen = 0;

  constructor(timeline: Timeline, query: Query) {
    this.timeline = timeline;
    this.query = query;
  }

  protected abstract visit(scope: QueryScope, events: readonly TraceEvent[]): undefined;

  /** How far it has come: the last step that has been looked at; -1 before the first. */
  get step(): number {
    return this.seen - 1;
  }

  /** Goes on to a step that has been played, by `most` steps at the most; whether it got there. */
  scanTo(step: number, limit = Infinity): boolean {
    const to = Math.min(step, this.seen + limit - 1);
    if (to >= this.seen) {
      visitScopes(this.timeline, this.query, this.seen, to, (scope, events) => this.visit(scope, events));
      this.seen = to + 1;
    }
    return this.seen > step;
  }
}

/** Finds the scan of a question in a run: the same one whenever it is asked for. */
function memoizeScans<S extends IncrementalScan>(create: (timeline: Timeline, query: Query) => S) {
  const scans = new WeakMap<Timeline, Map<string, S>>();
  return (timeline: Timeline, query: Query): S => {
    const known = scans.get(timeline) ?? new Map<string, S>();
    scans.set(timeline, known);
    const scan = known.get(query.source) ?? create(timeline, query);
    known.set(query.source, scan);
    return scan;
  };
}

/** A step at which a question's answer is yes: of a state, from the first such step on; of an event, each. */
export interface QueryHit {
  readonly step: number;
  /** Which event; 0 where the question is about the state. */
  readonly i: number;
}

/** Tells the hits from one step to the next. */
class HitCollector {
  readonly found: QueryHit[] = [];
  private readonly query: Query;
  private held: boolean;

  constructor(query: Query, held: boolean) {
    this.query = query;
    this.held = held;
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
    if (holds && !this.held) this.found.push({ step, i: 0 });
    this.held = holds;
  }
}

/**
 * The steps `from` .. `to` at which a condition becomes true (it was not at the step before), or, where it is about
 * events, at which one of them meets it. Stops after `most`.
 */
export function findHitsBetween(
  timeline: Timeline,
  query: Query,
  from: number,
  to: number,
  limit = Infinity,
): QueryHit[] {
  const held = from > 0 && !query.usesEvents && query.read(getQueryScopeAt(timeline, from - 1)) === true;
  const hits = new HitCollector(query, held);
  visitScopes(timeline, query, from, to, (scope, events) => {
    hits.visit(scope, events);
    return hits.found.length < limit;
  });
  return hits.found.slice(0, limit);
}

/** All hits of a condition in a run, in order, as far as it has been looked through. */
class HitScan extends IncrementalScan {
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

/** From a step on, the answer to a question. */
export interface WatchReading {
  readonly step: number;
  readonly atUs: number;
  readonly value: QueryScalar;
}

/**
 * How the answer to a question about the state went in a run: a reading for every step at which it became another.
 * Grows with the run: each step is looked at once.
 */
class WatchScan extends IncrementalScan {
  private readonly found: WatchReading[] = [];

  /** All that have been found so far; the first is the one at the start. */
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

/** The watch of a question in a run; the same one whenever it is asked for. */
export const getWatchScan = memoizeScans((timeline, query: Query) => new WatchScan(timeline, query));

/** From a step on, whether the condition of a claim holds. */
interface ClaimTruth {
  readonly step: number;
  readonly holds: boolean;
}

/** What can be said of a claim after the steps that have been looked at. */
export type ClaimVerdict =
  /** `always`: no step so far breaks it. */
  | { readonly type: 'holds' }
  | { readonly type: 'broken'; readonly step: number }
  | { readonly type: 'seen'; readonly step: number }
  /** `sometimes`: no step so far shows it. */
  | { readonly type: 'notSeen' }
  /** `eventually`: every step so far was followed by one at which it holds; the last of them. */
  | { readonly type: 'reached'; readonly step: number }
  /** `eventually`: from this step on it has not held. */
  | { readonly type: 'awaited'; readonly step: number };

/**
 * A claim about a whole run, so far. Of a condition about events, `always` asks every event of a step, the others any.
 * A step without events breaks nothing and shows nothing.
 */
export class ClaimScan extends IncrementalScan {
  private readonly changes: ClaimTruth[] = [];
  private last = -1;

  /** How the truth of its condition changes, by step, the first at step 0. */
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
    if (this.last === Number(holds)) return;
    this.last = Number(holds);
    this.changes.push({ step: scope.step, holds });
  }

  private holdsAt(scope: QueryScope, events: readonly TraceEvent[]): boolean {
    const { query } = this;
    if (!query.usesEvents) return query.read(scope) === true;
    const meets = (event: TraceEvent): boolean => query.read({ ...scope, event }) === true;
    return query.claim === 'always' ? events.every(meets) : events.some(meets);
  }
}

/** The scan of a claim in a run: the same one whenever it is asked for. */
export const getClaimScan = memoizeScans((timeline, query) => new ClaimScan(timeline, query));
