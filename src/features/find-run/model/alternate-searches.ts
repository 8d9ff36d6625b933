import type { Job } from '#base/job.ts';
import type { IncrementalSearch } from './search.ts';

interface SearchBudget {
  /** Without a counterexample, the searches give up after this many events. */
  readonly events: number;
  /** What gets stuck may also be unsafe, which matters more. That is searched for this much longer. */
  readonly eventsAfterStall: number;
}

const EVENTS_PER_BATCH = 200;
/**
 * The events of the search for violations for each one of the search for stalls. Stalls are easier to find, so they get
 * a third of all events.
 */
const SAFETY_SHARE = 2;

/** Advances the two searches behind a verdict in turn. `stalls` is null if a stall is already known. */
export function* alternateSearches(
  safety: IncrementalSearch,
  stalls: IncrementalSearch | null,
  budget: SearchBudget,
): Job {
  let limit = stalls === null ? budget.eventsAfterStall : budget.events;

  for (;;) {
    const { events, foundRun, isComplete } = safety.progress;
    const { events: stallEvents = 0, foundRun: stalledRun = null } = stalls?.progress ?? {};
    if (stalledRun !== null) limit = Math.min(limit, events + stallEvents + budget.eventsAfterStall);

    const isOver = foundRun === null ? events + stallEvents >= limit : isComplete;
    if (isOver) return;

    const seeksStall = stalls !== null && foundRun === null && stalledRun === null;
    if (seeksStall && SAFETY_SHARE * stallEvents < events) stalls.advance(EVENTS_PER_BATCH);
    else safety.advance(EVENTS_PER_BATCH);
    yield;
  }
}
