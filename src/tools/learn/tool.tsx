import { lazyComponent, preload } from '../../page/shared/lazy-component.ts';
import { createRouteCommand } from '../../page/state/command.ts';
import { useAppState } from '../../page/state/hooks.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';
import { AfterPath, pathHeadline } from './path.tsx';

const PlaylistWay = lazyComponent(() => import('./playlists.tsx'), 'rest');

/** The library of scenes, the path through it, and playlists. */
export const learn: ToolPlugin = {
  parts: { learn: preload(lazyComponent(() => import('./learn-place.tsx'))), title: Playlist, nextQuestion: AfterPath },
  headline: pathHeadline,
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [createRouteCommand('learn', text)] : []),
};

function Playlist() {
  return useAppState(({ view }) => view.list !== undefined) && <PlaylistWay />;
}
