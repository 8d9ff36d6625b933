import { compareCursors } from '#timeline/stop-finder.ts';
import { findStopByIndex, getRunStops, getStopFinder } from '../store/scene/scene-stops.ts';
import type { AppState } from '../store/types.ts';
import { getSceneDiagram } from './diagram-options.ts';

/** Returns whether the scene's default diagram would give away its first question, which is still unanswered. */
export function wouldDiagramSpoilQuestion(state: AppState): boolean {
  const { scenario, guesses } = state;
  const defaultDiagram = scenario.view?.picture;
  if (defaultDiagram === undefined || defaultDiagram !== getSceneDiagram(state)) return false;
  const first = getRunStops(state).findIndex(({ question }) => question !== undefined);
  return first >= 0 && guesses[first] === undefined && !hasPassed(state, first);
}

function hasPassed(state: AppState, stopIndex: number): boolean {
  const stop = findStopByIndex(getStopFinder(state), stopIndex);
  return stop !== null && compareCursors(state.cursor, stop) > 0;
}

const FILE_PROTOCOLS: readonly unknown[] = ['file-search', 'file-parts'];

/**
 * Returns whether to show the comparison of file lookup systems: only from the last stop of a scene about one of them.
 */
export function shouldShowFileSystemComparison(state: AppState): boolean {
  const stops = getRunStops(state);
  const { lesson } = state.scenario;
  if (!FILE_PROTOCOLS.includes(lesson?.protocol)) return false;
  const stop = stops.length === 0 ? state.cursor : findStopByIndex(getStopFinder(state), stops.length - 1);
  return stop !== null && compareCursors(state.cursor, stop) >= 0;
}
