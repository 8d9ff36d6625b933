import type { Job } from '#base/job.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Query } from '#scenario/conditions/compile.ts';
import { findHitsBetween, getQueryScopeAt, type QueryHit } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** The number of steps sampled from each category. */
const SAMPLES_PER_CATEGORY = 8;
/** The number of evenly spaced points at which a state condition is probed. */
const PROBE_COUNT = 64;

/** Groups a timeline's steps into categories by kind and marks, with the count and the first steps of each. */
const getStepCategories = weakMemoize((_: Timeline) => ({
  seen: 0,
  sorts: new Map<number, { count: number; readonly steps: number[] }>(),
}));

/** Returns the first steps of each category, rarest category first, because users mostly search for rare events. */
function rareSteps(timeline: Timeline): number[] {
  const known = getStepCategories(timeline);
  const { index } = timeline;
  while (known.seen < index.steps) {
    const step = ++known.seen;
    const key = index.marks(step) * 16 + index.kind(step);
    const sort = known.sorts.get(key) ?? { count: 0, steps: [] };
    if (sort.count++ === 0) known.sorts.set(key, sort);
    if (sort.steps.length < SAMPLES_PER_CATEGORY) sort.steps.push(step);
  }
  return [...known.sorts.values()].sort((a, b) => a.count - b.count).flatMap(({ steps }) => steps);
}

/**
 * Quickly finds some matches anywhere in a long run, well before a full scan gets there: a million steps take seconds
 * to replay and minutes to describe. Every result is a real match, but most matches are missed.
 */
export class SamplingSearch {
  /** The matches found so far, sorted by step. */
  readonly hits: QueryHit[] = [];
  private readonly hitsAt: (step: number) => readonly QueryHit[];
  private readonly steps: Generator<number | null>;

  /** Pass `hitsAt` to match on something that the query cannot express. */
  constructor(timeline: Timeline, query: Query, hitsAt?: SamplingSearch['hitsAt']) {
    this.hitsAt = hitsAt ?? ((step) => findHitsBetween(timeline, query, step, step));
    this.steps = likelySteps(timeline, query);
  }

  /** Fills in `hits`, yielding after each sample. */
  *search(): Job {
    for (const sample of this.steps) {
      if (sample !== null && this.hits.every(({ step }) => step !== sample)) {
        this.hits.push(...this.hitsAt(sample));
        this.hits.sort((a, b) => a.step - b.step);
      }
      yield;
    }
  }
}

/**
 * Yields steps that are likely to match, or null to let the caller pause. If a condition is false at one probe and true
 * at the next, a binary search finds a step in between at which it became true.
 */
function* likelySteps(timeline: Timeline, query: Query): Generator<number | null> {
  const holdsAt = (step: number): boolean => query.read(getQueryScopeAt(timeline, step)) === true;
  for (let probe = 1, low = 0; !query.usesEvents && probe <= PROBE_COUNT && !holdsAt(low); probe++) {
    let high = Math.floor((timeline.steps * probe) / PROBE_COUNT);
    if (!holdsAt(high)) low = high;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (holdsAt(middle)) high = middle;
      else low = middle;
    }
    yield high > low ? high : null;
    low = high;
  }
  yield* rareSteps(timeline);
}
