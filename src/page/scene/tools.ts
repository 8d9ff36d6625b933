import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { getCodeExercise } from '../store/current-run.ts';
import { getInheritedFields, inherits, type Tool } from '../store/inheritance.ts';
import type { ToolRun } from '../store/new-place.ts';
import { currentTimeline, isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { endFirstVisit } from '../store/view/page-actions.ts';
import { closeRoute } from '../store/view/route.ts';
import { isFirstRunUnchanged } from './first-run.ts';
import { exitPresentationMode } from './presentation-exit.ts';

export function inheritsOpenRun(tool: Tool): boolean {
  const state = appStore.getState();
  if (getCodeExercise(state) !== undefined) return inherits(tool, 'labRun');

  const isDemo = state.firstVisit && isFirstRunUnchanged(currentTimeline(state));
  return inherits(tool, isDemo ? 'demo' : 'run');
}

export function getInheritedScenario(tool: Tool): Scenario {
  return inheritsOpenRun(tool) ? appStore.getState().scenario : defaultScenario;
}

export const NEW_CLUSTER: ToolRun = { scenario: defaultScenario, source: { kind: 'custom' } };

/**
 * The one transition into a tool. A run that it brings opens in a fresh place, with what the tool inherits. A tool that
 * works on the open run, but may not inherit it, gets a new cluster. Undo and Back return to the earlier place.
 */
export function openTool(tool: Tool, run?: ToolRun): void {
  if (!inherits(tool, 'presentation') && isPresentationMode(appStore.getState())) exitPresentationMode();

  const state = appStore.getState();
  const needsCluster = inherits(tool, 'run') && !inheritsOpenRun(tool);
  const opened = run ?? (needsCluster ? NEW_CLUSTER : undefined);

  if (opened === undefined) endFirstVisit();
  else {
    const fields = { ...getInheritedFields(state, tool), ...opened.fields };
    state.openScenario(opened.scenario, opened.source, opened.timeline, fields);
  }
  closeRoute();
}
