import { later, soon } from '../../page/shared/later.ts';
import { placeCommand } from '../../page/state/command.ts';
import { useApp } from '../../page/state/hooks.ts';
import type { Tool } from '../../page/state/tool.ts';
import { AfterPath, pathHeadline } from './path.tsx';

const PlaylistWay = later(() => import('./playlists.tsx'), 'rest');

/** The library of scenes, the path through it, and playlists. */
export const learn: Tool = {
  parts: { learn: soon(later(() => import('./learn-place.tsx'))), title: Playlist, nextQuestion: AfterPath },
  headline: pathHeadline,
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [placeCommand('learn', text)] : []),
};

function Playlist() {
  return useApp(({ view }) => view.list !== undefined) && <PlaylistWay />;
}
