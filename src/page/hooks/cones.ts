import { type CausalCones, computeCausalCones } from '#timeline/causality/cones.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppStore } from '../store/types.ts';

interface CacheEntry {
  readonly steps: number;
  readonly cones: CausalCones | null;
}

const cache = new WeakMap<Timeline, Map<number, CacheEntry>>();

/** Returns an event's causal past and future within the simulated steps. Cached until the run grows. */
export function getCausalCones(timeline: Timeline, step: number): CausalCones | null {
  const { steps, index } = timeline;
  if (step > steps) return null;
  const cached = cache.get(timeline)?.get(step);
  if (cached?.steps === steps) return cached.cones;
  const cones = computeCausalCones(index, step, timeline.worldAt(step).hosts.length);
  // Keep only two cache entries per timeline, which is enough for the selected event and the current one.
  const recent = new Map([...(cache.get(timeline) ?? [])].slice(-1));
  cache.set(timeline, recent.set(step, { steps, cones }));
  return cones;
}

function getSelectedEventStep(state: AppStore): number | null {
  return !state.playing && state.selection?.kind === 'event' ? state.selection.step : null;
}

/** Returns the causal cones of the selected event. Null if no event is selected, and during playback. */
export function useSelectedCausalCones(): CausalCones | null {
  const step = useAppState(getSelectedEventStep);
  useAppState((state) => (getSelectedEventStep(state) === null ? -1 : state.revision));
  return step === null ? null : getCausalCones(currentTimeline(appStore.getState()), step);
}

/**
 * Returns CSS classes for a host: `in-past` if it could have influenced the selected event, and `in-future` if the
 * event has reached it by the cursor. Empty if no event is selected.
 */
export function useCausalConeClassName(address: number): string {
  return useAppState((state) => {
    const step = getSelectedEventStep(state);
    const cones = step === null ? null : getCausalCones(currentTimeline(state), step);
    if (cones === null) return '';
    const isPast = cones.past.has(address);
    const isFuture = (cones.future.get(address) ?? Infinity) <= state.cursor.step;
    return `${isPast ? 'in-past' : ''}${isFuture ? ' in-future' : ''}`.trim();
  });
}
