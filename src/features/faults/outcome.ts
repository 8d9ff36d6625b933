import { getCurrentBranch } from '#page/store/current-run.ts';
import type { AppState } from '#page/store/types.ts';
import { getVisibleBrokenRules, type Scenario } from '#scenario/types.ts';
import type { FaultOutcome } from './model/random-faults.ts';

/** Returns the outcome of the random faults if the run is paused where they ended, and otherwise null. */
export function findReachedOutcome(state: AppState): FaultOutcome | null {
  const { faultOutcome: outcome } = getCurrentBranch(state);
  return outcome !== undefined && !state.playing && state.cursor.step === outcome.end.step ? outcome : null;
}

export function hasChangedRules(scenario: Scenario): boolean {
  return getVisibleBrokenRules(scenario).length > 0 || scenario.rules !== undefined;
}
