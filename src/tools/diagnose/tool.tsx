import { later } from '../../page/shared/later.ts';
import { placeCommand } from '../../page/state/command.ts';
import { closeDialog } from '../../page/state/open-dialog.ts';
import { openedPlace, openPlace } from '../../page/state/place.ts';
import type { Tool } from '../../page/state/tool.ts';

/** Tells from the logs of a real cluster what happened to it. */
export const diagnose: Tool = {
  parts: { diagnose: later(() => import('./view/diagnose-place.tsx')) },
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [placeCommand('diagnose', text)] : []),
  openFiles: async (files) => {
    const { looksLikeLog, openLogs } = await import('./state/opened-logs.ts');
    const [file, ...more] = files;
    const isMeant = more.length > 0 || openedPlace.getState()?.place === 'diagnose';
    if (file === undefined || !(isMeant || (await looksLikeLog(file)))) return false;
    closeDialog();
    openPlace('diagnose');
    await openLogs(files);
    return true;
  },
};
