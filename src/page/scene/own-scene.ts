import { hash64 } from '#base/hash.ts';
import { formatSceneRef, type Playlist } from '#scenario/library/playlist.ts';
import type { Scenario } from '#scenario/types.ts';
import { getRunStops } from '../store/scene/scene-stops.ts';
import { appStore } from '../store/store.ts';
import { withReplacedScenario, withUnmodifiedScene } from './quiz.ts';

/** What a user's own scene needs to be in a playlist. */

/** About half a minute to explain a stop, and two minutes to ask a question and discuss it. */
export function estimateMinutes(scenario: Scenario): number {
  const stops = getRunStops(withUnmodifiedScene(withReplacedScenario(appStore.getState(), scenario)));
  return Math.max(1, Math.ceil(stops.reduce((sum, { question }) => sum + (question === undefined ? 0.5 : 2), 0)));
}

/** Depends on the contents, so that the scenes of different people's lists do not share ids. */
export function createOwnSceneId(scenario: Scenario, list: Playlist): string {
  return `own-${hash64(JSON.stringify([scenario, list.map(formatSceneRef)])).slice(0, 8)}`;
}
