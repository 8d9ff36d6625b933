import { pageState } from '#scheduler/page-lifetime.ts';
import { appStore, changePlace } from './store.ts';
import type { AppState, Place } from './types.ts';

/** A request to open a link, scene or file that has to wait for downloads. Of several, the latest one wins. */
export interface Navigation {
  /** True once a later navigation has begun, or something else has opened another run. */
  readonly isSuperseded: () => boolean;
  /** Opens the place unless the navigation is superseded. Returns whether it did. */
  readonly open: (place: Place, overrides?: Partial<AppState>) => boolean;
}

const navigations = pageState<{ latest: symbol | null }>(() => ({ latest: null }));

export function beginNavigation(): Navigation {
  const own = Symbol('navigation');
  navigations().latest = own;

  let { runId } = appStore.getState();
  const isSuperseded = (): boolean => own !== navigations().latest || appStore.getState().runId !== runId;
  const open: Navigation['open'] = (place, overrides) => {
    if (isSuperseded()) return false;
    runId = place.runId;
    changePlace({ place, isNew: true, cause: 'navigation', history: 'push', overrides });
    return true;
  };
  return { isSuperseded, open };
}
