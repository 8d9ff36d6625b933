import { triggerFromJson } from '../../run/scenario/action-json.ts';
import { getStops, type StopJson, type TriggerJson } from '../../run/scenario/types.ts';
import { type SceneStop, StopFinder } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getSnapshotBranch } from './current-run.ts';
import { findStopList } from './stop-list.ts';
import type { AppState } from './types.ts';

/** Creates a cached getter for a finder that locates one position per stop in the current run. */
function createFinderGetter(
  getPosition: (stop: StopJson) => TriggerJson,
  isStop: (stop: StopJson) => boolean,
): (state: AppState) => StopFinder {
  // Cached per run and per stop list, because the scene editor changes the list while the run stays the same.
  const finders = new WeakMap<Timeline, { readonly stops: readonly StopJson[]; readonly finder: StopFinder }>();
  return (state) => {
    const { timeline } = getSnapshotBranch(state);
    const stops = getStops(state.scenario);
    const cached = finders.get(timeline);
    if (cached?.stops === stops) return cached.finder;
    const positions = stops.map((stop) => triggerFromJson(getPosition(stop)));
    const finder = new StopFinder(
      timeline,
      positions,
      (stopIndex) => stops[stopIndex] !== undefined && isStop(stops[stopIndex]),
    );
    finders.set(timeline, { stops, finder });
    return finder;
  };
}

/** Returns a finder that locates the scenario's stops in the current run. */
export const getStopFinder = createFinderGetter(
  (stop) => stop,
  () => true,
);

/** Returns a finder that locates where each question is answered: at its `reveal`, or else where it is asked. */
export const getRevealFinder = createFinderGetter(
  (stop) => stop.reveal ?? stop,
  ({ reveal }) => reveal === undefined,
);

export function findStopByIndex(finder: StopFinder, stopIndex: number): SceneStop | null {
  return finder.all().find((stop) => stop.stopIndex === stopIndex) ?? null;
}

/** Returns the stop at the cursor. Null between stops and during playback. */
export function getStopAtCursor(state: AppState): StopJson | null {
  const stops = findStopList(state.scenario);
  if (stops === undefined || state.playing) return null;
  const stopIndex = getStopFinder(state).at(state.cursor);
  return stopIndex === null ? null : (stops[stopIndex] ?? null);
}

/** Returns the last stop at or before the cursor, even during playback. Null before the first stop. */
export function getLastReachedStop(state: AppState): StopJson | null {
  const finder = getStopFinder(state);
  const stopIndex = finder.at(state.cursor) ?? finder.nearest(state.cursor, -1)?.stopIndex;
  return stopIndex === undefined ? null : (getStops(state.scenario)[stopIndex] ?? null);
}

export function sceneHasQuestions({ scenario }: AppState): boolean {
  return getStops(scenario).some(({ question }) => question !== undefined);
}
