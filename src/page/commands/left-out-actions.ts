import { getTexts } from '#texts/index.ts';
import { canReplayAfter } from '#timeline/editing/edit.ts';
import { startsUserAction } from '#timeline/steering.ts';
import { editActions } from '../store/branches/action-edit.ts';
import { reachStepActions } from '../store/branches/branching.ts';
import { getCurrentBranch, getCurrentRun, getRunRules, isSceneDraft } from '../store/current-run.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';

/**
 * Says that a new what-if lacks the later actions of the run `before`, and offers to keep them. Call this after acting
 * in the past. The rest of a finished scene or a script is not the user's, and has a way back of its own.
 */
export function reportLeftOutActions(before: AppState): void {
  const state = appStore.getState();
  const earlier = currentTimeline(before);
  const { name, parent, forkStep, timeline } = getCurrentBranch(state);
  const isOwnRun = ['free', 'whatIf'].includes(getCurrentRun(before).kind) && !before.firstVisit;
  const isEditedScene = isSceneDraft(before) && getRunRules(before).action === 'join';
  if (!(isOwnRun || isEditedScene) || parent !== before.branchId) return;

  const kept = new Set(timeline.spec.actions.map(({ action }) => action));
  const leftOut = earlier.spec.actions.filter(({ action, off }) => off !== true && !kept.has(action));
  const count = leftOut.filter(({ action }) => startsUserAction(earlier.spec, action)).length;
  if (count === 0) return;

  const keep = (): void => {
    const known = new Set(earlier.spec.actions);
    const added = timeline.spec.actions.filter((placed) => !known.has(placed));
    reachStepActions(earlier);

    state.undo();
    editActions(new Map(), name, added);
  };

  const labels = getTexts(state.language).dialogs.leftOutActions;
  state.setNotice({
    kind: 'info',
    text: labels.notice(count),
    holds: () => appStore.getState().editId === state.editId,
    ...(canReplayAfter(earlier, forkStep) && { action: { label: labels.keep(count), run: keep } }),
  });
}
