import type { RunStop } from '#analysis/questions/answer.ts';
import { formatSceneRef, type Playlist, type SceneRef, type StopSelection } from '#scenario/library/playlist.ts';
import { getStops } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { getTexts, type Language } from '#texts/index.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { getRunStops, getStopFinder } from '../store/scene/scene-stops.ts';
import { getStopSelection, withAllStops } from '../store/scene/stop-selection.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { listScenarioStops } from './own-scene.ts';
import { loadScriptStops } from './script-stops.ts';

/** The stops of a playlist's scenes, which ranges refer to. */

export interface SceneStops {
  readonly stops: readonly RunStop[];
  /** The scene's summary, by which its translations are found. */
  readonly about: string | undefined;
}

const loadedStops = pageState(() => new Map<string, SceneStops>());

/** Returns a scene's cache key. It includes the language, on which the sentences of a script depend. */
function getCacheKey(ref: SceneRef): string {
  return JSON.stringify([appStore.getState().language, ref.own?.scenario ?? formatSceneRef(ref)]);
}

/** Returns null until `loadSceneStops` has resolved. */
export function peekSceneStops(ref: SceneRef): SceneStops | null {
  const own = ref.own?.scenario;
  if (own !== undefined && own.script === undefined) return { stops: getStops(own), about: own.about };
  return loadedStops().get(getCacheKey(ref)) ?? null;
}

/** Loads a scene's stops. One that cannot be opened has none, and opening it says why. */
export async function loadSceneStops(ref: SceneRef): Promise<SceneStops> {
  const known = peekSceneStops(ref);
  if (known !== null) return known;

  const found = await loadWithRetry('scene', async () =>
    (await import('#scenario/library/scene.ts')).loadPlaylistScene(ref),
  );
  let loaded: SceneStops = { stops: [], about: undefined };
  if (found.ok) {
    await loadScriptStops(found.value);
    loaded = { stops: listScenarioStops(found.value), about: found.value.about };
  }
  loadedStops().set(getCacheKey(ref), loaded);
  return loaded;
}

/** Says that a range names a stop which its scene lacks. Null if it does not. */
function describeRangeProblem(
  { from = 1, to = from }: StopSelection,
  count: number,
  index: number,
  language: Language,
): string | null {
  if (count === 0 || to <= count) return null;
  return getTexts(language).playlists.noSuchStop(index + 1, to, count);
}

export async function findRangeProblem(list: Playlist): Promise<string | null> {
  for (const [index, item] of list.entries()) {
    if (item.selection === undefined) continue;
    const { stops } = await loadSceneStops(item);
    const problem = describeRangeProblem(item.selection, stops.length, index, appStore.getState().language);
    if (problem !== null) return problem;
  }
  return null;
}

/** Like `findRangeProblem`, for the item that a state shows. */
export function findOpenRangeProblem(state: AppState): string | null {
  const { source, linkOptions, language } = state;
  return describeRangeProblem(
    getStopSelection(source),
    getRunStops(withAllStops(state)).length,
    linkOptions.item ?? 0,
    language,
  );
}

/** Goes from the start of the run to the first stop of its range. A range that begins with the scene keeps the opening. */
export function showRangeStart(): void {
  const state = appStore.getState();
  const selection = getStopSelection(state.source);
  const isAtRunStart = state.cursor.step === 0 && state.cursor.atUs === 0;
  if (selection.from !== undefined && isAtRunStart && getStopFinder(state).at(state.cursor) === null)
    state.jumpToStop(1);

  const problem = findOpenRangeProblem(state);
  if (problem !== null) state.setNotice({ kind: 'problem', text: problem });
}
