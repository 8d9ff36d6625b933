import { createRouteCommand, type ToolPlugin, useAppState } from '../../page/api/state.ts';
import { lazyComponent, preload } from '../../page/api/ui.ts';
import { getLearningPathFollowUp, getLearningPathHeadline } from './path.ts';

const PlaylistNavigation = lazyComponent(() => import('./playlists.tsx'), 'rest');

/** The learn tool: the scene library, the learning path and playlists. */
export const learnTool: ToolPlugin = {
  parts: {
    learn: preload(lazyComponent(() => import('./learn-page.tsx'))),
    title: PlaylistNavigationSlot,
  },
  headline: getLearningPathHeadline,
  followUp: getLearningPathFollowUp,
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [createRouteCommand('learn', text)] : []),
};

function PlaylistNavigationSlot() {
  return useAppState(({ view }) => view.list !== undefined) && <PlaylistNavigation />;
}
