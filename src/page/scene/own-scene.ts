import type { RunStop } from '#analysis/questions/answer.ts';
import { hash64 } from '#base/hash.ts';
import { getItemName, type Playlist } from '#scenario/library/playlist.ts';
import type { Scenario } from '#scenario/types.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import { appStore } from '../store/store.ts';
import { withReplacedScenario } from './quiz.ts';

/** What a user's own scene needs to be in a playlist. */

/** Returns the stops of a scenario that is not open. Those of a script need `loadScriptStops` first. */
export function listScenarioStops(scenario: Scenario): readonly RunStop[] {
  const state = withReplacedScenario(appStore.getState(), scenario);
  // A link's script is read as a scene, and has no stop for a homework result.
  return getRunStops({ ...state, source: { kind: 'link' }, scriptDraft: null });
}

/** About half a minute to explain a stop, and two minutes to ask a question and discuss it. A skipped one has two screens. */
export function weighStops(stops: readonly RunStop[], asksQuestions = true): number {
  const questionMinutes = asksQuestions ? 2 : 1;
  return stops.reduce((sum, { question }) => sum + (question === undefined ? 0.5 : questionMinutes), 0);
}

export function estimateMinutes(stops: readonly RunStop[]): number {
  return Math.max(1, Math.ceil(weighStops(stops)));
}

/** Depends on the contents, so that the scenes of different people's lists do not share ids. */
export function createOwnSceneId(scenario: Scenario, list: Playlist): string {
  return `own-${hash64(JSON.stringify([scenario, list.map(getItemName)])).slice(0, 8)}`;
}
