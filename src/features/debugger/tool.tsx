import { lazyComponent, preload } from '../../page/controls/lazy-component.ts';
import type { ToolPlugin } from '../../page/store/tool.ts';

/** The debugger: the story, the details of events and servers, breakpoints, watches and what-ifs. */
export const debuggerTool: ToolPlugin = {
  panes: {
    story: preload(lazyComponent(() => import('../../page/debugger/story-pane.tsx'))),
    details: preload(lazyComponent(() => import('../../page/debugger/inspector.tsx'))),
    rules: lazyComponent(() => import('../../page/debugger/summary-view.tsx')),
    comparison: lazyComponent(() => import('../../page/debugger/comparison-view.tsx')),
    'list-breakpoints': lazyComponent(() => import('../../page/debugger/breakpoints-pane.tsx')),
    'list-watches': lazyComponent(() => import('../../page/debugger/watches-pane.tsx')),
    'list-whatIfs': lazyComponent(() => import('../../page/debugger/what-ifs-pane.tsx')),
  },
  windows: {
    edit: lazyComponent(() => import('../../page/debugger/edit-form.tsx'), 'window'),
    branches: lazyComponent(() => import('../../page/debugger/branches-dialog.tsx'), 'window'),
  },
};
