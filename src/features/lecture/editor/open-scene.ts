import { withCurrentBranch } from '#page/store/branches/branching.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { getCurrentRun, listLineage } from '#page/store/current-run.ts';
import { withStopsOrNone } from '#page/store/scene/stop-list.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import type { AppState, Branch } from '#page/store/types.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** The editor's preview may show a what-if. The scene is then the branch that the what-if has left. */

export function findLeftScene(state: AppState): Branch | null {
  const lineage = listLineage(state);
  const detour = lineage.findLastIndex(({ isDetour }) => isDetour);
  if (detour >= 0) return lineage[detour + 1] ?? null;

  const { base, original } = getCurrentRun(state);
  return base === 'script' ? original : null;
}

export function getSceneState(state: AppState): AppState {
  const scene = findLeftScene(state);
  return scene === null ? state : { ...state, ...withCurrentBranch(state, scene.id) };
}

export function toSavedScenario(scenario: Scenario, timeline: Timeline): Scenario {
  return canonicalScenario(toScenarioWithActions(scenario, timeline));
}

/** Returns the open scene as a lecture stores it. */
export function getOpenScenario(state: AppState): Scenario {
  const scene = getSceneState(state);
  return toSavedScenario(scene.scenario, currentTimeline(scene));
}

/** Like `getOpenScenario`, but with the stops that are being edited, which have their IDs. */
export function getEditedScenario(state: AppState): Scenario {
  return withStopsOrNone(getOpenScenario(state), getStops(getSceneState(state).scenario));
}
