import type { Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { appStore } from './store.ts';
import type { ScenarioOrigin } from './types.ts';

/** A request to open a link, scene or file that has to wait for downloads. Of several, the latest one wins. */
export interface Navigation {
  /** True once a later navigation has begun, or another run was opened before this one's. */
  readonly isSuperseded: () => boolean;
  /** Opens the scenario unless the navigation is superseded. Returns whether it did. */
  readonly open: (scenario: Scenario, source: ScenarioOrigin) => boolean;
}

const navigations = pageState<{ latest: symbol | null }>(() => ({ latest: null }));

export function beginNavigation(): Navigation {
  const own = Symbol('navigation');
  navigations().latest = own;

  const { runId } = appStore.getState();
  let hasOpened = false;
  const isSuperseded = (): boolean =>
    own !== navigations().latest || (!hasOpened && appStore.getState().runId !== runId);
  const open: Navigation['open'] = (scenario, source) => {
    if (isSuperseded()) return false;
    hasOpened = true;
    appStore.getState().openScenario(scenario, source);
    return true;
  };
  return { isSuperseded, open };
}
