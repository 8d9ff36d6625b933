import { triggerFromJson } from '../../run/scenario/action-json.ts';
import type { StopJson, TriggerJson } from '../../run/scenario/types.ts';
import { type SceneStop, StopFinder } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { currentTimeline } from './store.ts';
import type { AppState } from './types.ts';

const NONE: readonly StopJson[] = [];

/** Finds a place of each beat in the run on show. */
function finderOf(
  placeOf: (beat: StopJson) => TriggerJson,
  isStop: (beat: StopJson) => boolean,
): (state: AppState) => StopFinder {
  // By run and by list of beats: whoever writes a scene changes the list, and the run stays.
  const finders = new WeakMap<Timeline, { readonly beats: readonly StopJson[]; readonly finder: StopFinder }>();
  return (state) => {
    const timeline = currentTimeline(state);
    const beats = state.scenario.beats ?? NONE;
    const known = finders.get(timeline);
    if (known?.beats === beats) return known.finder;
    const places = beats.map((beat) => triggerFromJson(placeOf(beat)));
    const finder = new StopFinder(timeline, places, (beat) => beats[beat] !== undefined && isStop(beats[beat]));
    finders.set(timeline, { beats, finder });
    return finder;
  };
}

/** The beats of the scenario. */
export const beatsOf = finderOf(
  (beat) => beat,
  () => true,
);

/** Where their questions are decided: at their `reveal`, or right where they are asked. */
export const revealsOf = finderOf(
  (beat) => beat.reveal ?? beat,
  ({ reveal }) => reveal === undefined,
);

export function stopOf(finder: StopFinder, beat: number): SceneStop | null {
  return finder.all().find((stop) => stop.beat === beat) ?? null;
}

/** The beat at which the cursor stands; null between beats and while playing. */
export function currentBeat(state: AppState): StopJson | null {
  const { beats } = state.scenario;
  if (beats === undefined || state.playing) return null;
  const beat = beatsOf(state).at(state.cursor);
  return beat === null ? null : (beats[beat] ?? null);
}

/** The last beat that the run has reached, also while it plays on from there; null before the first one. */
export function passedBeat(state: AppState): StopJson | null {
  const finder = beatsOf(state);
  const beat = finder.at(state.cursor) ?? finder.nearest(state.cursor, -1)?.beat;
  return beat === undefined ? null : (state.scenario.beats?.[beat] ?? null);
}

export function hasQuestions({ scenario }: AppState): boolean {
  return (scenario.beats ?? NONE).some(({ question }) => question !== undefined);
}
