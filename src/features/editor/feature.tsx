import { LoadingPlaceholder } from '#page/loading/error-boundary.tsx';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import type { Feature } from '#page/store/feature.ts';

function ScriptPlaceholder() {
  return (
    <div className="pane side-pane script-pane">
      <LoadingPlaceholder />
    </div>
  );
}

/** The script editor, and the table that answers typed logs. src/languages/script/page keeps the text and its run in step. */
export const editorFeature: Feature = {
  panes: {
    script: lazyComponent(() => import('./script-pane.tsx'), 'component', ScriptPlaceholder),
    logAnswer: lazyComponent(() => import('./log-answer.tsx')),
  },
};
