import { createContext, use } from 'react';
import { type StoreApi, useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import type { World } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { currentTimeline } from './selectors.ts';
import { appStore } from './store.ts';
import type { AppState, AppStore } from './types.ts';

export type StoreReader = Pick<StoreApi<AppStore>, 'getState' | 'getInitialState' | 'subscribe'>;

/** Provides `paneStore` to the debugger's panes. */
export const StoreContext = createContext<StoreReader | null>(null);

/** Returns the store that a component must read and subscribe to while it renders. */
export function useStoreReader(): StoreReader {
  return use(StoreContext) ?? appStore;
}

export function useAppState<T>(selector: (state: AppStore) => T): T {
  return useStore(useStoreReader(), selector);
}

/** Like `useAppState`, but compares results shallowly. Use it for selectors that create a new object on each call. */
export function useAppStateShallow<T>(selector: (state: AppStore) => T): T {
  return useStore(useStoreReader(), useShallow(selector));
}

export function useCurrentTimeline(): Timeline {
  return useAppState(currentTimeline);
}

export function getWorldAtCursor(state: AppState): World {
  return currentTimeline(state).worldAt(state.cursor.step);
}

/** Returns the world at the cursor. Changes once per step, not once per frame. */
export function useWorldAtCursor(): { readonly world: World } {
  return { world: useAppState(getWorldAtCursor) };
}

/** Returns the most recent invariant violation up to the cursor, or null. */
export function findLatestViolation(state: AppState): Violation | null {
  return currentTimeline(state).violations.findLast(({ step }) => step <= state.cursor.step) ?? null;
}
