import { weakMemoize } from '#base/memoize.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { Timeline } from '#timeline/timeline.ts';
import { findReceivedOriginal, getCurrentBranch, getCurrentRun } from '../current-run.ts';
import type { AppState, Branch, UndoStep } from '../types.ts';

/**
 * A long run holds megabytes of checkpoints and indexes. One that is not on screen is replaced by a timeline that has
 * not been simulated, as after a reload, and replays in time slices when it is shown.
 */

/** The shortest hidden run whose timeline is released. A shorter one holds too little to be worth a replay. */
const MIN_RELEASED_STEPS = 5_000;

/** The run that was shown before the current one. Going back to it is likely. */
const recent = pageState<{ lastLeft: Timeline | null }>(() => ({ lastLeft: null }));

/** Like `map`, but returns the same array if no item changes. */
function mapIfChanged<Item>(items: readonly Item[], change: (item: Item) => Item): readonly Item[] {
  const changed = items.map(change);
  return changed.every((item, index) => item === items[index]) ? items : changed;
}

/** Returns the branches and the undo history of `next`, in which only the runs in use are still simulated. */
export function releaseHiddenRuns(
  next: AppState,
  before: AppState,
): Pick<AppState, 'branches' | 'undoStack' | 'redoStack'> {
  const shown = getCurrentBranch(next).timeline;
  const shownBefore = getCurrentBranch(before).timeline;
  if (shown !== shownBefore) recent().lastLeft = shownBefore;

  const beside = next.branches.find(({ id }) => id === next.besideId);
  const others = [getCurrentRun(next).original, findReceivedOriginal(next), beside];
  const inUse = new Set([shown, recent().lastLeft, ...others.map((branch) => branch?.timeline)]);

  // A branch and the undo steps that have its run go on sharing one timeline.
  const getUnsimulated = weakMemoize((timeline: Timeline) => Timeline.of(timeline.spec));
  const releaseBranch = (branch: Branch): Branch => {
    const { timeline } = branch;
    const isKept = timeline.steps < MIN_RELEASED_STEPS || inUse.has(timeline) || timeline.spec.recorded !== undefined;
    return isKept ? branch : { ...branch, timeline: getUnsimulated(timeline) };
  };
  const releaseStep = (step: UndoStep): UndoStep => {
    const branches = mapIfChanged(step.place.branches, releaseBranch);
    return branches === step.place.branches ? step : { ...step, place: { ...step.place, branches } };
  };

  return {
    branches: mapIfChanged(next.branches, releaseBranch),
    undoStack: mapIfChanged(next.undoStack, releaseStep),
    redoStack: mapIfChanged(next.redoStack, releaseStep),
  };
}
