import { triggerFromJson } from '../../run/scenario/action-json.ts';
import type { StopJson, TriggerJson } from '../../run/scenario/types.ts';
import { type SceneStop, StopFinder } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getSnapshotBranch } from './branching.ts';
import type { AppState } from './types.ts';

const NO_STOPS: readonly StopJson[] = [];

/** Creates a cached getter for a finder that locates one position per stop in the current run. */
function createFinderGetter(
  getPosition: (beat: StopJson) => TriggerJson,
  isStop: (beat: StopJson) => boolean,
): (state: AppState) => StopFinder {
  // Cached per run and per stop list, because the scene editor changes the list while the run stays the same.
  const finders = new WeakMap<Timeline, { readonly beats: readonly StopJson[]; readonly finder: StopFinder }>();
  return (state) => {
    const { timeline } = getSnapshotBranch(state);
    const beats = state.scenario.beats ?? NO_STOPS;
    const cached = finders.get(timeline);
    if (cached?.beats === beats) return cached.finder;
    const positions = beats.map((beat) => triggerFromJson(getPosition(beat)));
    const finder = new StopFinder(timeline, positions, (beat) => beats[beat] !== undefined && isStop(beats[beat]));
    finders.set(timeline, { beats, finder });
    return finder;
  };
}

/** Returns a finder that locates the scenario's stops in the current run. */
export const getStopFinder = createFinderGetter(
  (beat) => beat,
  () => true,
);

/** Returns a finder that locates where each question is answered: at its `reveal`, or else where it is asked. */
export const getRevealFinder = createFinderGetter(
  (beat) => beat.reveal ?? beat,
  ({ reveal }) => reveal === undefined,
);

export function findStopByIndex(finder: StopFinder, beat: number): SceneStop | null {
  return finder.all().find((stop) => stop.beat === beat) ?? null;
}

/** Returns the stop at the cursor. Null between stops and during playback. */
export function getStopAtCursor(state: AppState): StopJson | null {
  const { beats } = state.scenario;
  if (beats === undefined || state.playing) return null;
  const beat = getStopFinder(state).at(state.cursor);
  return beat === null ? null : (beats[beat] ?? null);
}

/** Returns the last stop at or before the cursor, even during playback. Null before the first stop. */
export function getLastReachedStop(state: AppState): StopJson | null {
  const finder = getStopFinder(state);
  const beat = finder.at(state.cursor) ?? finder.nearest(state.cursor, -1)?.beat;
  return beat === undefined ? null : (state.scenario.beats?.[beat] ?? null);
}

export function sceneHasQuestions({ scenario }: AppState): boolean {
  return (scenario.beats ?? NO_STOPS).some(({ question }) => question !== undefined);
}
