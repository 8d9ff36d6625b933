import { weakMemoize } from '../../base/memoize.ts';
import type { Timeline } from '../timeline/timeline.ts';
import type { Query } from './compile.ts';
import { findHitsBetween, getQueryScopeAt, type QueryHit } from './scan.ts';

/** Of each sort of step, so many are looked at first. */
const SAMPLES_PER_CATEGORY = 8;
/** At so many places a condition about the state is tried. */
const PROBE_COUNT = 64;

/** For each sort of step, which its kind and its marks tell: how many there are, and the first ones. */
const getStepCategories = weakMemoize((_: Timeline) => ({
  seen: 0,
  sorts: new Map<number, { count: number; readonly steps: number[] }>(),
}));

/** The first steps of each sort, the rarest sort first: people mostly look for what seldom happens. */
function rareSteps(timeline: Timeline): number[] {
  const [known, { index }] = [getStepCategories(timeline), timeline];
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
 * Finds some hits anywhere in a long run, long before a scan gets there: a million steps take seconds to be played again, and
 * minutes to be put into words. All that it finds are hits, but it misses most.
 */
export class SamplingSearch {
  /** By step. */
  readonly hits: QueryHit[] = [];
  private readonly hitsAt: (step: number) => readonly QueryHit[];
  private readonly steps: Iterator<number | null>;
  isComplete = false;

  /** `hitsAt` is for what a query does not tell. */
  constructor(timeline: Timeline, query: Query, hitsAt?: SamplingSearch['hitsAt']) {
    this.hitsAt = hitsAt ?? ((step) => findHitsBetween(timeline, query, step, step));
    this.steps = likelySteps(timeline, query);
  }

  advance(): void {
    const next = this.steps.next();
    if (next.done === true) this.isComplete = true;
    else if (next.value !== null && this.hits.every(({ step }) => step !== next.value)) {
      this.hits.push(...this.hitsAt(next.value));
      this.hits.sort((a, b) => a.step - b.step);
    }
  }
}

/** Null is a pause. Between a place where a condition does not hold and one where it does, it must have become true. */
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
