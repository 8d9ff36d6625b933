import { createStore } from 'zustand/vanilla';

interface SceneEditorState {
  /** The index of the stop whose fields are shown. */
  readonly openStop: number | null;
  /** Counts the requests to move the focus into that stop's first field. */
  readonly focusRequests: number;
  readonly problems: readonly string[];
}

/** The open scene editor, or null. It has a file of its own, because the tool reads it before the editor has loaded. */
export const sceneEditorStore = createStore<SceneEditorState | null>()(() => null);

/** Opens the editor if it is closed, and changes its state. */
export function updateSceneEditor(change: Partial<SceneEditorState> = {}): void {
  sceneEditorStore.setState((now) => ({ openStop: null, focusRequests: 0, problems: [], ...now, ...change }), true);
}

export function closeSceneEditor(): void {
  sceneEditorStore.setState(null, true);
}
