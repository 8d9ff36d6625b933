import { triggerFromJson } from '../../run/scenario/action-json.ts';
import type { StopJson, TriggerJson } from '../../run/scenario/types.ts';
import { type SceneStop, StopFinder } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { currentTimeline } from './store.ts';
import type { AppState } from './types.ts';

const NO_STOPS: readonly StopJson[] = [];

/** Finds a place of each beat in the run on show. */
function createFinderGetter(
  getPosition: (beat: StopJson) => TriggerJson,
  isStop: (beat: StopJson) => boolean,
): (state: AppState) => StopFinder {
  // By run and by list of beats: whoever writes a scene changes the list, and the run stays.
  const finders = new WeakMap<Timeline, { readonly beats: readonly StopJson[]; readonly finder: StopFinder }>();
  return (state) => {
    const timeline = currentTimeline(state);
    const beats = state.scenario.beats ?? NO_STOPS;
    const cached = finders.get(timeline);
    if (cached?.beats === beats) return cached.finder;
    const positions = beats.map((beat) => triggerFromJson(getPosition(beat)));
    const finder = new StopFinder(timeline, positions, (beat) => beats[beat] !== undefined && isStop(beats[beat]));
    finders.set(timeline, { beats, finder });
    return finder;
  };
}

/** The beats of the scenario. */
export const getStopFinder = createFinderGetter(
  (beat) => beat,
  () => true,
);

/** Where their questions are decided: at their `reveal`, or right where they are asked. */
export const getRevealFinder = createFinderGetter(
  (beat) => beat.reveal ?? beat,
  ({ reveal }) => reveal === undefined,
);

export function findStopByIndex(finder: StopFinder, beat: number): SceneStop | null {
  return finder.all().find((stop) => stop.beat === beat) ?? null;
}

/** The beat at which the cursor stands; null between beats and while playing. */
export function getStopAtCursor(state: AppState): StopJson | null {
  const { beats } = state.scenario;
  if (beats === undefined || state.playing) return null;
  const beat = getStopFinder(state).at(state.cursor);
  return beat === null ? null : (beats[beat] ?? null);
}

/** The last beat that the run has reached, also while it plays on from there; null before the first one. */
export function getLastReachedStop(state: AppState): StopJson | null {
  const finder = getStopFinder(state);
  const beat = finder.at(state.cursor) ?? finder.nearest(state.cursor, -1)?.beat;
  return beat === undefined ? null : (state.scenario.beats?.[beat] ?? null);
}

export function sceneHasQuestions({ scenario }: AppState): boolean {
  return (scenario.beats ?? NO_STOPS).some(({ question }) => question !== undefined);
}
