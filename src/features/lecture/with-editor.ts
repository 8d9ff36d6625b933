import { lazyModule } from '#base/lazy-module.ts';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import { loadWithRetry, withProgressBar } from '#page/store/resource-loading.ts';
import type * as Editor from './editor/entry-points.ts';

const editor = lazyModule(() => import('./editor/entry-points.ts'));

export const EditorScreen = lazyComponent(() => import('./editor/editor-screen.tsx'));

export async function loadEditorScreen(): Promise<void> {
  await withProgressBar(loadWithRetry('rest', EditorScreen.code.load));
}

/** Runs an action of the editor once its code is there. */
export async function withEditor(action: (loaded: typeof Editor) => unknown): Promise<void> {
  await action(editor.peek() ?? (await withProgressBar(loadWithRetry('rest', editor.load))));
}
