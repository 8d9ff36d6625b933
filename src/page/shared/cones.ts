import { type CausalCones, computeCausalCones } from '../../run/timeline/cones.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { appStore, useAppState } from '../state/hooks.ts';
import { currentTimeline } from '../state/store.ts';
import type { AppStore } from '../state/types.ts';

interface CacheEntry {
  readonly steps: number;
  readonly cones: CausalCones | null;
}

const cache = new WeakMap<Timeline, Map<number, CacheEntry>>();

/** The cones of an event as far as its run has been played: the same object until it has gone on. */
export function getCausalCones(timeline: Timeline, step: number): CausalCones | null {
  const { steps, index } = timeline;
  if (step > steps) return null;
  const cached = cache.get(timeline)?.get(step);
  if (cached?.steps === steps) return cached.cones;
  const cones = computeCausalCones(index, step, timeline.worldAt(step).hosts.length);
  // One event is looked at at a time, and beside it the current one.
  const recent = new Map([...(cache.get(timeline) ?? [])].slice(-1));
  cache.set(timeline, recent.set(step, { steps, cones }));
  return cones;
}

function getSelectedEventStep(state: AppStore): number | null {
  return !state.playing && state.selection?.kind === 'event' ? state.selection.step : null;
}

/** The cones of the event that is selected; null while none is, and while the run plays. */
export function useSelectedCausalCones(): CausalCones | null {
  const step = useAppState(getSelectedEventStep);
  useAppState((state) => (getSelectedEventStep(state) === null ? -1 : state.revision));
  return step === null ? null : getCausalCones(currentTimeline(appStore.getState()), step);
}

/**
 * How a host, as it is at the cursor, stands to the selected event: it could have led to it, it knows of it, or both, as a
 * class name. Empty while no event is selected.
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
