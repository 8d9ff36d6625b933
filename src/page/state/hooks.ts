import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { TraceEvent, World } from '../../engine/cluster/types.ts';
import { defaultScenario } from '../../run/scenario/defaults.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getMessages } from '../../texts/index.ts';
import { createApp, currentTimeline } from './store.ts';
import type { AppState, AppStore } from './types.ts';

/** The one app of the page. Views read it by hooks; the composition root in `app` drives it. */
export const appStore = createApp(defaultScenario, (language) => getMessages(language).shell);

export function useApp<T>(selector: (state: AppStore) => T): T {
  return useStore(appStore, selector);
}

/** For a selector that makes a new object each time: it counts as the same as long as its members are. */
export function useAppObject<T>(selector: (state: AppStore) => T): T {
  return useStore(appStore, useShallow(selector));
}

export function useTimeline(): Timeline {
  return useApp(currentTimeline);
}

export function worldOf(state: AppState): World {
  return currentTimeline(state).worldAt(state.cursor.step);
}

/** The world at the cursor: a new one per step, not per frame. */
export function useMoment(): { readonly world: World } {
  return { world: useApp(worldOf) };
}

function eventsOf(state: AppStore): readonly TraceEvent[] {
  return currentTimeline(state).eventsOf(state.cursor.step);
}

/** The explained events of the cursor's step. */
export function useEvents(): readonly TraceEvent[] {
  return useApp(eventsOf);
}
