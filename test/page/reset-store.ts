import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';

/** Puts the store into the state of a fresh page that shows this scenario. */
export function resetAppStore(scenario: Scenario): void {
  appStore.playhead.stopTask();
  appStore.playhead.reducedMotion = () => false;
  appStore.setState(appStore.getInitialState(), true);
  appStore.getState().openScenario(scenario, { kind: 'first' });
}
