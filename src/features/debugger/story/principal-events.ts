import { weakMemoize } from '#base/memoize.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import type { Timeline } from '#timeline/timeline.ts';

const MAX_CACHE_SIZE = 2000;
/** Requested steps at most this far apart are replayed in one batch, together with the steps between them. */
const MAX_BATCH_GAP = 20;

/** Caches the principal event of each step, which never changes for a given timeline. */
const getCache = weakMemoize<Timeline, Map<number, TraceEvent | null>>(() => new Map());

/**
 * Returns the principal event of each step, or null if it has none. `steps` must be ascending. Nearby steps are
 * replayed in one batch, which is much faster than replaying each separately.
 */
export function getPrincipalEvents(timeline: Timeline, steps: readonly number[]): (TraceEvent | null)[] {
  const cache = getCache(timeline);
  if (cache.size > MAX_CACHE_SIZE) cache.clear();

  const missing = steps.filter((step) => step <= timeline.steps && !cache.has(step));
  for (let first = 0; first < missing.length;) {
    let last = first;
    while ((missing[last + 1] ?? Infinity) - (missing[last] ?? 0) <= MAX_BATCH_GAP) last++;
    timeline.visitEvents(missing[first] ?? 0, missing[last] ?? 0, (step, events) => {
      if (!cache.has(step)) cache.set(step, pickPrincipalEvent(events));
    });
    first = last + 1;
  }
  return steps.map((step) => cache.get(step) ?? null);
}
