import { createWeakCache } from '#base/memoize.ts';
import { omit } from '#base/omit.ts';
import type { PlaylistItem, StopSelection } from '#scenario/library/playlist.ts';
import type { AppState, ScenarioOrigin } from '../types.ts';

/** Applies what a playlist's item keeps of a scene. The run stays the same, and only has fewer stops. */

export function toItemOrigin(item: PlaylistItem): ScenarioOrigin {
  if (item.slide !== undefined) return { kind: 'slide', slide: item.slide };

  const { id, variant, own, selection } = item;
  const origin = own === undefined ? ({ kind: 'scene', id, variant } as const) : ({ kind: 'own', id } as const);
  return selection === undefined ? origin : { ...origin, selection };
}

export function getStopSelection(source: ScenarioOrigin): StopSelection {
  return ('selection' in source && source.selection) || {};
}

export function skipsQuestions({ source }: Pick<AppState, 'source'>): boolean {
  return getStopSelection(source).questions === false;
}

/** Converts the index of a kept stop to its index in the whole scene. */
export function toSceneStopIndex({ source }: Pick<AppState, 'source'>, stopIndex: number): number {
  return stopIndex + (getStopSelection(source).from ?? 1) - 1;
}

/** Takes the index of a stop in the whole scene. */
export function isStopKept({ source }: Pick<AppState, 'source'>, sceneStopIndex: number): boolean {
  const { from = 1, to = Infinity } = getStopSelection(source);
  return sceneStopIndex >= from - 1 && sceneStopIndex < to;
}

const getCachedStops = createWeakCache<readonly unknown[], readonly unknown[]>();

/** Returns the kept stops as a stable array. A range that starts past the end keeps the last stop. */
export function selectStops<Stop>(stops: readonly Stop[], { from = 1, to }: StopSelection): readonly Stop[] {
  if (from === 1 && to === undefined) return stops;
  return getCachedStops(stops, [from, to], () => stops.slice(Math.min(from, stops.length) - 1, to)) as readonly Stop[];
}

/** Returns the state with all stops of its scene. */
export function withAllStops(state: AppState): AppState {
  const { source } = state;
  return 'selection' in source ? { ...state, source: omit(source, 'selection') as ScenarioOrigin } : state;
}
