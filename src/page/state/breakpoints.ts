import type { Query } from '../../run/query/compile.ts';
import { findHitsBetween, getHitScan, type QueryHit } from '../../run/query/scan.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import type { Breakpoint } from './types.ts';

/** Creates a breakpoint. By default it is enabled and stops at every hit. */
export function createBreakpoint(query: Query, isOn = true, fromHit = 1): Breakpoint {
  const firstStop = (timeline: Timeline, from: number, to: number): number | null =>
    findBreakpointHits(timeline, { query, fromHit }, from, to, 1)[0]?.step ?? null;
  return { query, isOn, fromHit, firstStop };
}

type CountedBreakpoint = Pick<Breakpoint, 'query' | 'fromHit'>;

/**
 * Returns the hits in steps `from` to `to` at which a breakpoint stops. A hit count requires one scan of all earlier
 * steps.
 */
function findBreakpointHits(
  timeline: Timeline,
  { query, fromHit }: CountedBreakpoint,
  from: number,
  to: number,
  maxHits = Infinity,
): readonly QueryHit[] {
  if (fromHit <= 1) return findHitsBetween(timeline, query, from, to, maxHits);
  const scan = getHitScan(timeline, query);
  scan.scanTo(to);
  return scan.hits
    .slice(fromHit - 1)
    .filter(({ step }) => step >= from && step <= to)
    .slice(0, maxHits);
}

/**
 * Time-sliced search for the nearest breakpoint hit before or after a step. Searching forward extends the run as
 * needed.
 */
export class BreakpointSearch {
  private readonly timeline: Timeline;
  private readonly breakpoints: readonly Breakpoint[];
  private readonly start: number;
  private readonly limits: { readonly atUs: number; readonly steps: number };
  private readonly sliceSteps: number;
  private position: number;

  constructor(
    timeline: Timeline,
    breakpoints: readonly Breakpoint[],
    step: number,
    ahead: { readonly us: number; readonly steps: number },
  ) {
    this.timeline = timeline;
    this.breakpoints = breakpoints.filter(({ isOn }) => isOn);
    this.start = step;
    this.position = step;
    this.limits = { atUs: timeline.index.atUs(Math.min(step, timeline.steps)) + ahead.us, steps: step + ahead.steps };
    // Steps are several times slower when their events must be explained, so use smaller slices then.
    this.sliceSteps = this.breakpoints.some(({ query }) => query.usesEvents) ? 352 : 704;
  }

  /** Returns the progress of the search, from 0 to 1. */
  progress(direction: 1 | -1): number {
    if (direction === -1) return this.start === 0 ? 1 : 1 - this.position / this.start;
    return (this.position - this.start) / (this.limits.steps - this.start);
  }

  /**
   * Searches one slice. Returns the step to stop at, null if there is none, or undefined if the search is not finished.
   */
  runSlice(direction: 1 | -1): number | null | undefined {
    if (!this.countHitsUpTo(direction === 1 ? this.start : this.start - 1)) return undefined;
    return direction === 1 ? this.searchForward() : this.searchBackward();
  }

  /** Advances the hit counts, which need all earlier steps, by one slice. Returns whether they have reached `step`. */
  private countHitsUpTo(step: number): boolean {
    return this.breakpoints
      .filter(({ fromHit }) => fromHit > 1)
      .every(({ query }) => getHitScan(this.timeline, query).scanTo(step, this.sliceSteps));
  }

  private searchForward(): number | null | undefined {
    const { timeline, limits, sliceSteps } = this;
    const goal = Math.min(limits.steps, this.position + sliceSteps);
    timeline.extendTo({ atUs: limits.atUs, steps: goal });
    const to = Math.min(timeline.steps, goal);
    const steps = this.breakpoints.map((breakpoint) => breakpoint.firstStop(timeline, this.position + 1, to));
    const found = steps.filter((step) => step !== null);
    if (found.length > 0) return Math.min(...found);
    if (to < this.position + sliceSteps) return null;
    this.position = to;
    return undefined;
  }

  private searchBackward(): number | null | undefined {
    const to = this.position - 1;
    if (to < 0) return null;
    this.position = Math.max(0, to - this.sliceSteps + 1);
    const found = this.breakpoints.flatMap((breakpoint) =>
      findBreakpointHits(this.timeline, breakpoint, this.position, to),
    );
    return found.length === 0 ? undefined : Math.max(...found.map(({ step }) => step));
  }
}
