import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { watchStore } from '#page/store/page-store.ts';
import { savedScenes, savePiece } from '#page/store/saved-work.ts';
import { hasSceneWork } from '#page/store/scene/edited-scene.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { getStops } from '#scenario/types.ts';

/** Keeps each scene that is written outside a lecture in "Your work". */

/** Returns the JSON of the scene that the user is writing, or an empty string if there is none. */
function formatDraft(state: AppState): string {
  return hasSceneWork(state) ? JSON.stringify(toScenarioWithActions(state.scenario, currentTimeline(state))) : '';
}

/** Whether the user has come here by undo, Back or opening something, and not by an edit. */
function hasTravelled({ undoStack, redoStack }: AppState, before: AppState): boolean {
  return redoStack.length > 0 || (undoStack !== before.undoStack && undoStack.at(-1)?.isEdit === false);
}

watchStore(appStore, (state, before) => {
  const { scenario, sceneEditor } = state;
  const isChanged = scenario !== before.scenario || currentTimeline(state).spec !== currentTimeline(before).spec;
  if (!isChanged || !hasSceneWork(state) || sceneEditor?.lectureId !== undefined) return;

  const [first] = getStops(scenario);
  const title = [scenario.title, (first?.question ?? first?.text)?.en].filter(Boolean).join(': ');
  // An older text must not take the place of a newer one.
  const edited = hasTravelled(state, before) ? '' : formatDraft(before);
  savePiece(savedScenes, { text: formatDraft(state), title }, edited);
});
