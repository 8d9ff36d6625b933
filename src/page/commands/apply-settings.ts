import { isDeepEqual } from '#base/deep-equal.ts';
import { SWITCHES } from '#raft/switches.ts';
import { formatScenarioProblem, type ScenarioProblem } from '#scenario/problem.ts';
import { type Scenario, serverCount } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import { withScriptRuntime } from '../script/open.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { openVariant } from '../store/branches/variants.ts';
import { findSettingsRefusal } from '../store/code-refusals.ts';
import { getCurrentRun, isShownToOthers } from '../store/current-run.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { listChangedSettings } from './settings-form.ts';

/**
 * Whether a change of the settings is written into the script. That holds in a script's what-if too, which stays in the
 * list of what-ifs.
 */
export function doSettingsWriteLines(state: AppState): boolean {
  return getCurrentRun(state).base === 'script' && !isShownToOthers(state);
}

/**
 * Changes settings or rules. A script gets the lines that say them, and whatever is left opens a what-if with this
 * name. `onDone` receives the problems that have kept it from opening, which by default go into a notice.
 */
export function applySettings(
  change: (scenario: Scenario) => Scenario,
  name: string,
  onDone: (problems: readonly string[]) => void = reportProblems,
): void {
  const state = appStore.getState();
  const refusal = findSettingsRefusal(state, change(state.scenario));
  if (refusal !== null) return onDone([refusal]);

  const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  const changed = change(scenario);
  // Whoever breaks a rule asks what would happen without it.
  const isSetup = isDeepEqual(changed.broken, scenario.broken);
  const finish = (needsWhatIf: boolean): void => {
    const problems = needsWhatIf ? openVariant(change, name, { isSetup }) : [];
    onDone(describeProblems(problems, scenario, changed));
  };
  if (!doSettingsWriteLines(state)) return finish(true);

  const hasLine = (setting: string): boolean => setting === 'servers' || setting in SWITCHES;
  withScriptRuntime(({ writeSettingsAsLines }) => {
    writeSettingsAsLines(changed);
    finish(!listChangedSettings(scenario, changed).every(hasLine));
  });
}

/**
 * Words the problems that keep changed settings from being applied. A starting state that does not fit another number
 * of servers has many problems, of which one is enough.
 */
function describeProblems(problems: readonly ScenarioProblem[], before: Scenario, after: Scenario): string[] {
  const { startDoesNotFit, stopDoesNotFit } = getTexts(appStore.getState().language).branches.variant;
  const misfitStops = problems.flatMap(({ path, message }) => {
    const stopIndex = /^beats\[(\d+)\]/.exec(path)?.[1];
    return stopIndex === undefined ? [] : stopDoesNotFit(Number(stopIndex) + 1, message);
  });
  if (misfitStops.length > 0) return [...new Set(misfitStops)];

  const misfit = problems.find(({ path }) => /^(servers|configuration)/.test(path));
  if (misfit === undefined || serverCount(after) === serverCount(before)) return problems.map(formatScenarioProblem);

  return [startDoesNotFit(serverCount(after))];
}

function reportProblems(problems: readonly string[]): void {
  const { language, setNotice } = appStore.getState();
  if (problems.length > 0) setNotice({ kind: 'info', text: problems.join(getTexts(language).betweenSentences) });
}
