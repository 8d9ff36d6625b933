import { loadWithRetry } from '#page/store/resource-loading.ts';
import { withTranslations } from '#texts/index.ts';
import type * as Editing from './editing.ts';
import { updateSceneEditor } from './editor-state.ts';

export const loadEditing = () => loadWithRetry('rest', () => withTranslations(import('./editing.ts')));

/** Shows the pane before its code is there, so that it reports a failed load and tries again. */
export function withEditor(action: (editing: typeof Editing) => unknown): void {
  updateSceneEditor();
  void loadEditing().then(action);
}
