import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { watchPlace } from '#page/store/change-place.ts';
import { getCurrentRun, isShownToOthers } from '#page/store/current-run.ts';
import { editRecord } from '#page/store/edit-record.ts';
import type { PieceContent } from '#page/store/pieces.ts';
import { getRecordId } from '#page/store/place.ts';
import { NO_CONTENT, savedScenes } from '#page/store/saved-work.ts';
import { hasSceneWork } from '#page/store/scene/edited-scene.ts';
import { changeOrigin } from '#page/store/scene/scene-actions.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, ScenarioOrigin } from '#page/store/types.ts';
import { isDebuggerShown } from '#page/store/view/pane-choice.ts';
import { createFeatureFieldAction } from '#page/store/view/view-actions.ts';
import { getStops, type StopJson } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';

export type Answers = Pick<StopJson, 'choices' | 'answer' | 'tap'>;

interface SceneEditorState {
  /** The lecture that is being edited, and the key of its open entry. A scene that is in no lecture has neither. */
  readonly lectureId?: string;
  readonly itemKey?: string | undefined;
  /** Whether the workspace is shown in place of the editor. */
  readonly isChangingRun?: boolean;
  /** Counts the requests to move the focus into the first field of the stop or the slide. */
  readonly focusRequests: number;
  readonly problems: readonly string[];
  /** What was typed into each field that checks its input, and the value that the stop had afterwards. */
  readonly inputs?: Readonly<
    Record<string, { readonly text: string; readonly value: string; readonly isValid: boolean }>
  >;
  /** A question's answers for each answer type used earlier, to restore them if the author switches back. */
  readonly formerAnswers?: Readonly<Record<string, Answers>>;
}

declare module '#page/store/view/view.ts' {
  interface PlaceView {
    /** The open editor. It has a file of its own, because the feature reads it before the editor has loaded. */
    readonly sceneEditor?: SceneEditorState | undefined;
  }
}

export const NEW_EDITOR: SceneEditorState = { focusRequests: 0, problems: [] };

const setSceneEditor = createFeatureFieldAction('sceneEditor');

/** Opens the editor if it is closed, and changes its state. */
export function updateSceneEditor(change: Partial<SceneEditorState> = {}): void {
  setSceneEditor({ ...NEW_EDITOR, ...appStore.getState().sceneEditor, ...change });
}

/**
 * Whether the lecture editor has the screen in place of the workspace. The script editor and the debugger are parts of
 * the workspace, so opening one of them leads there too.
 */
export function isEditorScreenShown(state: AppState): boolean {
  if (state.sceneEditor === undefined || state.sceneEditor.isChangingRun === true || isShownToOthers(state))
    return false;
  return state.scriptDraft === null && !isDebuggerShown(state) && getCurrentRun(state).base !== 'recording';
}

/** The latest draft as it was begun, and where its scene came from. */
const begun = pageState<{ draft?: { readonly state: AppState; readonly sceneOrigin: ScenarioOrigin } }>(() => ({}));

/** Makes a draft of the open scene. From here on, the user's actions change the scene and are no what-ifs. */
export function beginDraft(draftOrigin: ScenarioOrigin): void {
  const sceneOrigin = appStore.getState().source;
  changeOrigin(draftOrigin);
  begun().draft = { state: appStore.getState(), sceneOrigin };
}

function isSameDraft(a: AppState, b: AppState): boolean {
  return a.source === b.source && a.scenario === b.scenario && currentTimeline(a).spec === currentTimeline(b).spec;
}

/**
 * Closes the editor, and turns a draft without changes back into its scene. Otherwise a later what-if would be told
 * with the scene's sentences.
 */
export function closeSceneEditor(): void {
  setSceneEditor(undefined);
  const { draft } = begun();
  if (draft !== undefined && isSameDraft(draft.state, appStore.getState())) changeOrigin(draft.sceneOrigin);
}

function toDraftContent(state: AppState): PieceContent {
  const { scenario } = state;
  const [first] = getStops(scenario);
  return {
    text: JSON.stringify(toScenarioWithActions(scenario, currentTimeline(state))),
    title: [scenario.title, (first?.question ?? first?.text)?.en].filter(Boolean).join(': '),
  };
}

// A draft that is in no lecture has a record of its own in "Your work".
watchPlace((cause, state, before) => {
  const isOwnRecord = hasSceneWork(state) && state.sceneEditor?.lectureId === undefined;
  if (cause !== 'edit' || !isOwnRecord || isSameDraft(state, before)) return;

  const change = { before: hasSceneWork(before) ? toDraftContent(before) : NO_CONTENT, after: toDraftContent(state) };
  editRecord(savedScenes, { id: getRecordId(state, 'scene'), ...change }, 'amend');
});
