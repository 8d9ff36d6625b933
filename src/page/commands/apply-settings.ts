import { SWITCHES } from '#raft/switches.ts';
import type { ScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { withScriptRuntime } from '../script/open.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { openVariant } from '../store/branches/variants.ts';
import { findSettingsRefusal } from '../store/code-refusals.ts';
import { getCurrentRun, isShownToOthers } from '../store/current-run.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { listChangedSettings } from './settings-form.ts';

/** They do so from a script's what-if too, which stays in the list of what-ifs. */
export function doSettingsWriteLines(state: AppState): boolean {
  return getCurrentRun(state).base === 'script' && !isShownToOthers(state);
}

/**
 * Changes settings or rules. A script gets the lines that say them, and whatever is left opens a what-if with this
 * name. `onDone` receives the problems that have kept it from opening.
 */
export function applySettings(
  change: (scenario: Scenario) => Scenario,
  name: string,
  onDone?: (problems: readonly ScenarioProblem[]) => void,
): void {
  const state = appStore.getState();
  const refusal = findSettingsRefusal(state, change(state.scenario));
  if (refusal !== null && onDone !== undefined) return onDone([{ path: '', message: refusal }]);
  if (refusal !== null) return state.setNotice({ kind: 'info', text: refusal });

  const finish = (needsWhatIf: boolean): void => {
    const problems = needsWhatIf ? openVariant(change, name) : [];
    onDone?.(problems);
  };
  if (!doSettingsWriteLines(state)) return finish(true);

  const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  const changed = change(scenario);
  const hasLine = (setting: string): boolean => setting === 'servers' || setting in SWITCHES;
  withScriptRuntime(({ writeSettingsAsLines }) => {
    writeSettingsAsLines(changed);
    finish(!listChangedSettings(scenario, changed).every(hasLine));
  });
}
