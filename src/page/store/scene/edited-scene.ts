import { getStops } from '#scenario/types.ts';
import { carryStops, sortTimedStops } from '#timeline/editing/carry-stops.ts';
import { findOriginalSceneBranch, getCurrentBranch, isSceneDraft, isShownToOthers } from '../current-run.ts';
import type { AppState, RunDocument } from '../types.ts';
import { keepStopId } from './stop-ids.ts';
import { withStopsOrNone } from './stop-list.ts';

/** A what-if leaves a scene's texts behind, because they tell of the old run. A scene that is being edited keeps them. */

/**
 * Whether the user has begun to write a scene. A title is work too, so unlike `isSceneDraft` this holds before the
 * first stop.
 */
export function hasSceneWork(state: AppState): boolean {
  const { source, scenario } = state;
  const isTitled = source.kind === 'custom' && source.isDraft === true && Boolean(scenario.title);
  return isSceneDraft(state) || (isTitled && findOriginalSceneBranch(state) === null);
}

export function isSceneEdited(state: AppState): boolean {
  return hasSceneWork(state) && !isShownToOthers(state);
}

/**
 * Carries the title and stops of the scene that is being edited over to the edited run. Every edit of the run, its
 * settings or its code passes through here. `next` is what the edit makes of `state`.
 */
export function withEditedScene(state: AppState, next: RunDocument): RunDocument {
  if (!isSceneEdited(state)) return next;

  const { title, about } = state.scenario;
  const own = getStops(state.scenario);
  const carried = carryStops(own, getCurrentBranch(state).timeline, getCurrentBranch(next).timeline).map(
    (stop, index) => keepStopId(stop, own[index]),
  );
  // A new branch may bring stops, as a run from the search does.
  const isNewBranch = state.branches.every(({ id }) => id !== next.branchId);
  const added = isNewBranch ? getStops(next.scenario).filter((stop) => !own.includes(stop)) : [];

  const scenario = { ...next.scenario, ...(title !== undefined && { title }), ...(about !== undefined && { about }) };
  return { ...next, scenario: withStopsOrNone(scenario, sortTimedStops([...carried, ...added])) };
}
