import type { RunStop } from '#analysis/questions/answer.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { getStops, type StopJson, type TriggerJson } from '#scenario/types.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { type SceneStop, StopFinder } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getCurrentBranch, hasStops } from '../current-run.ts';
import { scriptRuntimePort } from '../ports.ts';
import type { AppState } from '../types.ts';
import { withHomeworkStops } from './homework-stops.ts';
import { getStopSelection, selectStops, skipsQuestions } from './stop-selection.ts';

/** Returns the stops of the current run: the stored ones and the lines of its script, as far as a playlist keeps them. */
export function getRunStops(state: AppState): readonly RunStop[] {
  const { scenario, source, language } = state;
  const selection = getStopSelection(source);
  if (scenario.script === undefined || !hasStops(state)) return selectStops(getStops(scenario), selection);

  const { spec } = getCurrentBranch(state).timeline;
  const all = scriptRuntimePort.peek()?.getScriptStops(scenario, spec, language) ?? getStops(scenario);
  const stops = selectStops(all, selection);
  return skipsQuestions(state) ? stops : withHomeworkStops(stops, state);
}

/** Creates a cached getter for a finder that locates one position per stop in the current run. */
function createFinderGetter(
  getPosition: (stop: StopJson) => TriggerJson,
  areStops: boolean,
): (state: AppState) => StopFinder {
  // Cached per run and per stop list, because the scene editor changes the list while the run stays the same.
  const finders = new WeakMap<Timeline, { readonly stops: readonly StopJson[]; readonly finder: StopFinder }>();
  return (state) => {
    const { timeline } = getCurrentBranch(state);
    const stops = getRunStops(state);
    const cached = finders.get(timeline);
    if (cached?.stops === stops) return cached.finder;
    const positions = stops.map((stop) => triggerFromJson(getPosition(stop)));
    const finder = new StopFinder(timeline, positions, () => areStops);
    finders.set(timeline, { stops, finder });
    return finder;
  };
}

/** Returns a finder that locates the scenario's stops in the current run. */
export const getStopFinder = createFinderGetter((stop) => stop, true);

const getRevealFinder = createFinderGetter((stop) => stop.reveal ?? stop, false);

/** Returns where a question is answered: at its `reveal`, or else where it is asked. Null if that is not simulated yet. */
export function findRevealByIndex(state: AppState, stopIndex: number): SceneStop | null {
  const isAnsweredLater = getRunStops(state)[stopIndex]?.reveal !== undefined;
  return findStopByIndex(isAnsweredLater ? getRevealFinder(state) : getStopFinder(state), stopIndex);
}

export function findStopByIndex(finder: StopFinder, stopIndex: number): SceneStop | null {
  return finder.all().find((stop) => stop.stopIndex === stopIndex) ?? null;
}

/** Returns a stop once its position is final. For a stop at a time, all steps at that time must have been simulated. */
export function findSettledStop(state: AppState, stopIndex: number): SceneStop | null {
  const stop = findStopByIndex(getStopFinder(state), stopIndex);
  return stop !== null && stop.atUs < getCurrentBranch(state).timeline.nextAtUs ? stop : null;
}

/** Returns the stop at the cursor. Null between stops and during playback. */
export function getStopAtCursor(state: AppState): RunStop | null {
  const stops = getRunStops(state);
  if (stops.length === 0 || state.playing) return null;
  const stopIndex = getStopFinder(state).at(state.cursor);
  return stopIndex === null ? null : (stops[stopIndex] ?? null);
}

/**
 * Returns the last stop with a live picture at or before the cursor, even during playback. Null before the first one.
 */
export function getLastReachedStop(state: AppState): RunStop | null {
  const finder = getStopFinder(state);
  const stopIndex = finder.at(state.cursor) ?? finder.nearest(state.cursor, -1)?.stopIndex;
  if (stopIndex === undefined) return null;
  return getRunStops(state).findLast(({ figure }, index) => index <= stopIndex && figure === undefined) ?? null;
}

/** Returns the stop of the script line that is running at the cursor, between two stops. Null at a stop. */
export function getRunningLineStop(state: AppState): RunStop | null {
  const { cursor, playing } = state;
  const isOpening = cursor.step === 0 && cursor.atUs === 0 && !playing;
  if (isOpening || getStopAtCursor(state) !== null) return null;

  const line = findScriptLine(getCurrentBranch(state).timeline.spec, cursor.step + 1);
  return getRunStops(state).find((stop) => stop.line === line && stop.outcome !== undefined) ?? null;
}

export function sceneHasQuestions(state: AppState): boolean {
  return getRunStops(state).some(({ question }) => question !== undefined);
}
