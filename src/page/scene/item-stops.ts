import type { RunStop } from '#analysis/questions/answer.ts';
import { formatSceneRef, type Playlist, type SceneRef, type StopSelection } from '#scenario/library/playlist.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { findScriptRefusal } from '../store/ports.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { getRunStops, getStopFinder } from '../store/scene/scene-stops.ts';
import { getStopSelection, withAllStops } from '../store/scene/stop-selection.ts';
import { appStore } from '../store/store.ts';
import { listScenarioStops } from './own-scene.ts';
import { loadScriptStops } from './script-stops.ts';

/** The stops of a playlist's scenes, which ranges refer to. */

export interface SceneStops {
  readonly stops: readonly RunStop[];
  /** The scene's summary, by which its translations are found. */
  readonly about: string | undefined;
}

const loadedStops = pageState(() => new Map<string, SceneStops>());

/** The sentences of a script depend on the language. */
function getCacheKey(ref: SceneRef): string {
  return JSON.stringify([appStore.getState().language, ref.own?.scenario ?? formatSceneRef(ref)]);
}

/** Returns null until `loadSceneStops` has resolved. */
export function peekSceneStops(ref: SceneRef): SceneStops | null {
  return loadedStops().get(getCacheKey(ref)) ?? null;
}

/** A scene that cannot be opened has no stops. Opening it says why. */
export async function loadSceneStops(ref: SceneRef): Promise<SceneStops> {
  const known = peekSceneStops(ref);
  if (known !== null) return known;

  const found = await loadWithRetry('scene', async () =>
    (await import('#scenario/library/scene.ts')).loadPlaylistScene(ref),
  );
  let loaded: SceneStops = { stops: [], about: undefined };
  if (found.ok && (found.value.script === undefined || findScriptRefusal(appStore.getState().language) === null)) {
    await loadScriptStops(found.value);
    loaded = { stops: listScenarioStops(found.value), about: found.value.about };
  }
  loadedStops().set(getCacheKey(ref), loaded);
  return loaded;
}

/** Says that a range names a stop which its scene lacks. Null if it does not. */
function describeRangeProblem({ from = 1, to = from }: StopSelection, count: number, index: number): string | null {
  if (count === 0 || to <= count) return null;
  return getTexts(appStore.getState().language).playlists.noSuchStop(index + 1, to, count);
}

export async function findRangeProblem(list: Playlist): Promise<string | null> {
  for (const [index, item] of list.entries()) {
    if (item.selection === undefined) continue;
    const problem = describeRangeProblem(item.selection, (await loadSceneStops(item)).stops.length, index);
    if (problem !== null) return problem;
  }
  return null;
}

/** Goes from the start of the run to the first stop of its range. A range that begins with the scene keeps the opening. */
export function showRangeStart(): void {
  const state = appStore.getState();
  const selection = getStopSelection(state.source);
  const isAtRunStart = state.cursor.step === 0 && state.cursor.atUs === 0;
  if (selection.from !== undefined && isAtRunStart && getStopFinder(state).at(state.cursor) === null)
    state.jumpToStop(1);

  const problem = describeRangeProblem(selection, getRunStops(withAllStops(state)).length, state.view.item ?? 0);
  if (problem !== null) state.setNotice({ kind: 'problem', text: problem });
}
