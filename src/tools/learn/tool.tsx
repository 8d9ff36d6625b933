import { lazyComponent, preload } from '../../page/shared/lazy-component.ts';
import { createRouteCommand } from '../../page/state/command.ts';
import { useAppState } from '../../page/state/hooks.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';
import { ContinueToPractiseButton, getLearningPathHeadline } from './path.tsx';

const PlaylistNavigation = lazyComponent(() => import('./playlists.tsx'), 'rest');

/** The learn tool: the scene library, the learning path and playlists. */
export const learnTool: ToolPlugin = {
  parts: {
    learn: preload(lazyComponent(() => import('./learn-page.tsx'))),
    title: PlaylistNavigationSlot,
    nextQuestion: ContinueToPractiseButton,
  },
  headline: getLearningPathHeadline,
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [createRouteCommand('learn', text)] : []),
};

function PlaylistNavigationSlot() {
  return useAppState(({ view }) => view.list !== undefined) && <PlaylistNavigation />;
}
