import { lazyModule } from '#base/lazy-module.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import type * as Editing from './editing.ts';
import { updateSceneEditor } from './editor-state.ts';

const editing = lazyModule(() => import('./editing.ts'));

export const loadEditing = () => loadWithRetry('rest', editing.load);

/** Shows the pane before its code is there, so that it reports a failed load and tries again. */
export function withEditor(action: (loaded: typeof Editing) => unknown): void {
  updateSceneEditor();
  void loadEditing().then(action);
}
