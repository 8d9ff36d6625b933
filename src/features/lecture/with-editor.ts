import { loadWithRetry } from '#page/store/resource-loading.ts';
import type * as Editing from './editing.ts';
import { updateSceneEditor } from './editor-state.ts';

/** Shows the pane before its code is there, so that it reports a failed load and tries again. */
export function withEditor(action: (editing: typeof Editing) => unknown): void {
  updateSceneEditor();
  void loadWithRetry('rest', () => import('./editing.ts')).then(action);
}
