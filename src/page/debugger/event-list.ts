import type { TraceEvent } from '../../engine/cluster/types.ts';
import { StepMark, type StepMarkName } from '../../run/timeline/step-index.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';

type StepFilter = 'all' | StepMarkName;

/** Combines step marks into one bitmask. */
export function toMarkBitmask(kinds: readonly StepMarkName[]): number {
  return kinds.reduce((marks, kind) => marks | StepMark[kind], 0);
}

/** Filters the event list by kind of step and by host. `folds` collapses consecutive heartbeats into one row. */
export interface EventListFilter {
  readonly kind: StepFilter;
  /** Null includes all hosts and the network. */
  readonly host: number | null;
  readonly folds: boolean;
}

/**
 * A row of the event list. `i` is the index of its event, or -1 for the step's principal event. A row that spans
 * several steps holds collapsed heartbeats.
 */
export interface EventListRow {
  readonly from: number;
  readonly to: number;
  readonly i: number;
  /** True for a child of an expanded row: one of its heartbeats, or one of its step's events. */
  readonly isInner: boolean;
}

/** A search result: the event with index `i` in a step. */
export interface EventSearchHit {
  readonly step: number;
  readonly i: number;
}

/**
 * The rows of the event list, stored in parallel arrays because there can be a million. Grows incrementally with the
 * run and visits each step once.
 */
export class EventList {
  private readonly timeline: Timeline;
  private readonly filter: EventListFilter;
  private readonly from: number[] = [];
  private readonly to: number[] = [];
  private readonly events: number[] = [];
  /** Number of steps (or search hits, during a search) that have been processed. */
  private seen = 0;
  private foundLines = 0;

  constructor(timeline: Timeline, filter: EventListFilter) {
    this.timeline = timeline;
    this.filter = filter;
  }

  get count(): number {
    return this.from.length;
  }

  at(rowIndex: number): EventListRow {
    const from = this.from[rowIndex] ?? 0;
    return { from, to: this.to[rowIndex] ?? from, i: this.events[rowIndex] ?? -1, isInner: false };
  }

  /**
   * Returns the index of the row that contains `step`, or else of the last row before it. Returns -1 if none exists.
   */
  findRowIndex(step: number): number {
    let low = -1;
    let high = this.from.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.from[middle] ?? 0) <= step) low = middle;
      else high = middle - 1;
    }
    // If the step has several rows, return the first.
    while (low > 0 && this.from[low - 1] === this.from[low]) low--;
    return low;
  }

  /** Appends the rows for all steps up to and including `step`. */
  growTo(step: number): void {
    for (; this.seen <= step; this.seen++) if (this.matchesFilter(this.seen)) this.add(this.seen, -1);
  }

  /**
   * Appends the new hits in `found`, which is append-only. The provisional hits in `ahead` follow them and are replaced
   * by the next call.
   */
  appendHits(found: readonly EventSearchHit[], ahead: readonly EventSearchHit[] = []): void {
    for (const list of [this.from, this.to, this.events]) list.length = this.foundLines;
    for (; this.seen < found.length; this.seen++) {
      const match = found[this.seen];
      if (match !== undefined && this.matchesFilter(match.step)) this.add(match.step, match.i);
    }
    this.foundLines = this.count;
    for (const { step, i } of ahead) if (this.matchesFilter(step)) this.add(step, i);
  }

  private matchesFilter(step: number): boolean {
    const { kind, host } = this.filter;
    const { index } = this.timeline;
    if (kind !== 'all' && (index.marks(step) & StepMark[kind]) === 0) return false;
    return host === null || index.server(step) === host;
  }

  private add(step: number, i: number): void {
    const last = this.from.length - 1;
    if (this.filter.folds && i < 0 && this.isHeartbeat(step) && this.isHeartbeat(this.to[last] ?? -1)) {
      this.to[last] = step;
      return;
    }
    this.from.push(step);
    this.to.push(step);
    this.events.push(i);
  }

  private isHeartbeat(step: number): boolean {
    return step >= 0 && (this.timeline.index.marks(step) & StepMark.heartbeat) !== 0;
  }

  /** Returns the steps within a row that match the filter. */
  listSteps({ from, to }: EventListRow): readonly number[] {
    const steps: number[] = [];
    for (let step = from; step <= to; step++) if (this.matchesFilter(step)) steps.push(step);
    return steps;
  }
}

/** A view of the event list in which each expanded row is followed by its child rows. */
export interface ExpandedEventList {
  readonly count: number;
  readonly at: (rowIndex: number) => EventListRow;
  readonly findRowIndex: (step: number) => number;
}

/** Inserts child rows into the list. `open` maps the first step of each expanded row to its children. */
export function withExpandedRows(
  list: EventList,
  open: ReadonlyMap<number, readonly EventListRow[]>,
): ExpandedEventList {
  const expandedRows = [...open]
    .map(([step, lines]) => ({ place: list.findRowIndex(step), step, lines }))
    .filter(({ place: rowIndex, step }) => rowIndex >= 0 && list.at(rowIndex).from === step)
    .sort((a, b) => a.place - b.place);
  const inside = expandedRows.reduce((sum, { lines }) => sum + lines.length, 0);
  const at = (wanted: number): EventListRow => {
    let before = 0;
    for (const { place: rowIndex, lines } of expandedRows) {
      if (wanted <= rowIndex + before) break;
      const inner = lines[wanted - before - rowIndex - 1];
      if (inner !== undefined) return inner;
      before += lines.length;
    }
    return list.at(wanted - before);
  };
  const findRowIndex = (step: number): number => {
    const rowIndex = list.findRowIndex(step);
    let before = 0;
    for (const opened of expandedRows) {
      if (opened.place >= rowIndex) {
        const inner =
          opened.place === rowIndex ? opened.lines.findIndex((line) => line.from === step && line.i < 0) : -1;
        return rowIndex + before + inner + 1;
      }
      before += opened.lines.length;
    }
    return rowIndex + before;
  };
  return { count: list.count + inside, at, findRowIndex };
}

const MAX_CACHE_SIZE = 2000;
/** Requested steps at most this far apart are replayed in one batch, together with the steps between them. */
const MAX_BATCH_GAP = 20;

/** Caches the principal event of each step, which never changes for a given timeline. */
const caches = new WeakMap<Timeline, Map<number, TraceEvent | null>>();

/**
 * Returns the principal event of each step, or null if it has none. `steps` must be ascending. Nearby steps are
 * replayed in one batch, which is much faster than replaying each separately.
 */
export function getPrincipalEvents(timeline: Timeline, steps: readonly number[]): (TraceEvent | null)[] {
  const cache = getCache(timeline);
  const missing = steps.filter((step) => step <= timeline.steps && !cache.has(step));
  for (let first = 0; first < missing.length; ) {
    let last = first;
    while ((missing[last + 1] ?? Infinity) - (missing[last] ?? 0) <= MAX_BATCH_GAP) last++;
    timeline.visitEvents(missing[first] ?? 0, missing[last] ?? 0, (step, events) => {
      if (!cache.has(step)) cache.set(step, pickPrincipalEvent(events));
    });
    first = last + 1;
  }
  return steps.map((step) => cache.get(step) ?? null);
}

function getCache(timeline: Timeline): Map<number, TraceEvent | null> {
  const cache = caches.get(timeline) ?? new Map<number, TraceEvent | null>();
  if (cache.size > MAX_CACHE_SIZE) cache.clear();
  caches.set(timeline, cache);
  return cache;
}
