import { createWeakCache } from '#base/memoize.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { getCurrentRun, hasStops } from '../store/current-run.ts';
import { STOP_SEARCH_LIMIT } from '../store/playback/look-ahead.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState } from '../store/types.ts';
import { type SceneSurvey, surveyScene } from './survey-scene.ts';

/** Returns the state with the scene or script that a what-if has left. Any other state is returned as it is. */
export function withoutWhatIf(state: AppState): AppState {
  const { base, original } = getCurrentRun(state);
  if (original === null || (base !== 'scene' && base !== 'script')) return state;
  return { ...state, branchId: original.id, scenario: getBranchScenario(state, original) };
}

const getCachedSurvey = createWeakCache<Timeline, SceneSurvey>();

/**
 * Returns the survey of the current scene, or null if the run has no stops. A what-if keeps that of its scene, so that
 * acting moves nothing.
 */
export function getSceneSurvey(state: AppState): SceneSurvey | null {
  const scene = withoutWhatIf(state);
  const stops = hasStops(scene) ? getRunStops(scene) : [];
  if (stops.length === 0) return null;

  const timeline = currentTimeline(scene);
  // This runs during a render.
  const until = { atUs: STOP_SEARCH_LIMIT.maxUs, steps: STOP_SEARCH_LIMIT.syncSteps };
  return getCachedSurvey(timeline, [stops, timeline.spec], () => surveyScene(timeline, stops, until));
}
