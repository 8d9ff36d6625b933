import { lazyComponent, preload } from '#page/loading/lazy-component.ts';
import type { Feature } from '#page/store/feature.ts';

/** The debugger: the story, the details of events and servers, breakpoints, watches and what-ifs. */
export const debuggerFeature: Feature = {
  panes: {
    story: preload(lazyComponent(() => import('./story/story-pane.tsx'))),
    code: preload(lazyComponent(() => import('./event/code-pane.tsx'))),
    eventSummary: preload(lazyComponent(() => import('./event/event-summary.tsx'))),
    stepping: preload(lazyComponent(() => import('./story/follow-bar.tsx'))),
    details: preload(lazyComponent(() => import('./inspector/inspector.tsx'))),
    rules: lazyComponent(() => import('./summary/summary-view.tsx')),
    comparison: lazyComponent(() => import('./what-ifs/comparison-view.tsx')),
    'list-breakpoints': lazyComponent(() => import('./breakpoints/breakpoints-pane.tsx')),
    'list-watches': lazyComponent(() => import('./breakpoints/watches-pane.tsx')),
    'list-whatIfs': lazyComponent(() => import('./what-ifs/what-ifs-pane.tsx')),
  },
  dialogs: {
    edit: lazyComponent(() => import('./inspector/edit-form.tsx'), 'dialog'),
    branches: lazyComponent(() => import('./what-ifs/branches-dialog.tsx'), 'dialog'),
  },
};
