import { lazyComponent } from '../../page/shared/lazy-component.ts';
import { replayBlockedReason } from '../../page/state/command.ts';
import { openDialog } from '../../page/state/open-dialog.ts';
import { startPresenting } from '../../page/state/presenting.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';

declare module '../../page/state/open-dialog.ts' {
  interface DialogParams {
    author: object;
  }
}

/** The lecture tool: the speaker's window and the scene editor. */
export const lectureTool: ToolPlugin = {
  windows: { author: lazyComponent(() => import('./scene-editor-dialog.tsx'), 'window') },
  parts: { speaker: lazyComponent(() => import('./speaker-shell.tsx')) },
  commands: ({ kind }, { item, store, why }) => {
    if (kind !== 'cluster') return [];
    return [
      item('speaker', () => startPresenting('speaker'), replayBlockedReason({ store, why })),
      item('author', () => openDialog({ kind: 'author' }), replayBlockedReason({ store, why })),
    ];
  },
};
