import { getCurrentBranch } from '../current-run.ts';
import { appStore, seekToCursor } from '../store.ts';
import type { AppState, Branch } from '../types.ts';
import { isDebuggerShown } from '../view/pane-choice.ts';

type ComparedState = Pick<AppState, 'branches' | 'branchId' | 'besideId'>;

/** Returns the branch that is shown beside the current one, or null if there is no comparison. */
export function getBesideBranch({ branches, branchId, besideId }: ComparedState): Branch | null {
  return besideId === branchId ? null : (branches.find(({ id }) => id === besideId) ?? null);
}

/** Returns the compared branches, the older one first, so that they keep their sides whichever is current. */
export function getComparedBranches(state: ComparedState): readonly [Branch, Branch] | null {
  const current = getCurrentBranch(state);
  const beside = getBesideBranch(state);
  if (beside === null) return null;
  return beside.id < current.id ? [beside, current] : [current, beside];
}

/** Shows a branch beside the current one. Null ends the comparison. */
export function compareWith(besideId: number | null): void {
  const { tabs } = appStore.getState();
  // In the debugger, the comparison takes the story's place.
  const needsStory = besideId !== null && isDebuggerShown(appStore.getState());
  appStore.setState({
    besideId,
    notice: null,
    firstVisit: false,
    tabs: needsStory ? [...new Set(['story', ...tabs])] : tabs,
  });
}

/** Makes the branch beside the current one current, at one of its steps and the same time. */
export function switchSides(step: number): void {
  const beside = getBesideBranch(appStore.getState());
  if (beside === null) return;
  const { atUs } = appStore.playhead.settle();
  appStore.getState().switchBranch(beside.id);
  seekToCursor({ step, atUs });
}
