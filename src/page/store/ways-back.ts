import { inCurrentMode } from './place.ts';
import { appStore, capturePlace, changePlace } from './store.ts';
import type { WayBack } from './types.ts';

/** The stack of places to return to. A tool that replaces the user's run for a while opens with a way back on top. */

/** Returns a way back to the current place. From one example to the next, for instance, the first way stays on top. */
export function createWayBack(reason: WayBack['reason']): WayBack {
  const place = capturePlace();
  return place.wayBack?.reason === reason ? place.wayBack : { reason, place };
}

export function setWayBack(wayBack: WayBack | null): void {
  appStore.setState({ wayBack });
}

/** Returns to the place on top of the stack, if it is there for this reason. */
export function takeWayBack(reason: WayBack['reason']): void {
  const state = appStore.getState();
  if (state.wayBack?.reason === reason)
    changePlace({ place: inCurrentMode(state.wayBack.place, state), cause: 'navigation', history: 'push' });
}
