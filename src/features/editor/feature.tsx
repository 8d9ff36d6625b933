import { lazyComponent } from '#page/loading/lazy-component.ts';
import type { Feature } from '#page/store/feature.ts';
import { ScriptPlaceholder } from './script-placeholder.tsx';

/** The script editor, and the table that answers typed logs. src/languages/script/page keeps the text and its run in step. */
export const editorFeature: Feature = {
  panes: {
    script: lazyComponent(() => import('./script-pane.tsx'), 'component', ScriptPlaceholder),
    logAnswer: lazyComponent(() => import('./log-answer.tsx')),
  },
};
