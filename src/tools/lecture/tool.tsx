import { later } from '../../page/shared/later.ts';
import { whyNotAgain } from '../../page/state/command.ts';
import { openDialog } from '../../page/state/open-dialog.ts';
import { present } from '../../page/state/presenting.ts';
import type { Tool } from '../../page/state/tool.ts';

declare module '../../page/state/open-dialog.ts' {
  interface Windows {
    author: object;
  }
}

/** The speaker's own window beside the picture for the room, and scenes of one's own. */
export const lecture: Tool = {
  windows: { author: later(() => import('./author-window.tsx'), 'window') },
  parts: { speaker: later(() => import('./speaker-shell.tsx')) },
  commands: ({ kind }, { item, store, why }) => {
    if (kind !== 'cluster') return [];
    return [
      item('speaker', () => present('speaker'), whyNotAgain({ store, why })),
      item('author', () => openDialog({ kind: 'author' }), whyNotAgain({ store, why })),
    ];
  },
};
