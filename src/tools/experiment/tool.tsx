import { lazyComponent } from '../../page/shared/lazy-component.ts';
import { createRouteCommand } from '../../page/state/command.ts';
import { openRoute } from '../../page/state/route.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';

const ExperimentPlace = lazyComponent(() => import('./view/experiment-place.tsx'));

/** Plays a cluster thousands of times and measures it. */
export const experiment: ToolPlugin = {
  // The other pages of this place belong to other tools, which need the processors there.
  parts: { experiment: ({ part }) => part === '' && <ExperimentPlace /> },
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [createRouteCommand('experiment', text)] : []),
  openLink: ({ experiment: question }) => {
    if (question !== undefined) openRoute('experiment');
  },
};
