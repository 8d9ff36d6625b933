import { watchStore } from '#page/store/page-store.ts';
import { changeOrigin } from '#page/store/scene/scene-actions.ts';
import { closeScriptEditor } from '#page/store/script/script.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { AppState, ScenarioOrigin } from '#page/store/types.ts';
import { createFeatureFieldAction } from '#page/store/view/view-actions.ts';
import type { StopJson } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';

export type Answers = Pick<StopJson, 'choices' | 'answer' | 'tap'>;

interface SceneEditorState {
  /** The index of the stop whose fields are shown. */
  readonly openStop: number | null;
  /** Counts the requests to move the focus into that stop's first field. */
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
    /** The open scene editor. It has a file of its own, because the feature reads it before the editor has loaded. */
    readonly sceneEditor?: SceneEditorState | undefined;
  }
}

const setSceneEditor = createFeatureFieldAction('sceneEditor');

/** Opens the editor if it is closed, and changes its state. */
export function updateSceneEditor(change: Partial<SceneEditorState> = {}): void {
  const { sceneEditor } = appStore.getState();
  if (sceneEditor === undefined) closeScriptEditor();
  setSceneEditor({ openStop: null, focusRequests: 0, problems: [], ...sceneEditor, ...change });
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

/** A draft without changes is its scene again. Otherwise a later what-if would be told with the scene's sentences. */
export function closeSceneEditor(): void {
  setSceneEditor(undefined);
  const { draft } = begun();
  if (draft !== undefined && isSameDraft(draft.state, appStore.getState())) changeOrigin(draft.sceneOrigin);
}

// The two editors share one place.
watchStore(appStore, ({ scriptDraft, sceneEditor }) => {
  if (scriptDraft !== null && sceneEditor !== undefined) closeSceneEditor();
});
