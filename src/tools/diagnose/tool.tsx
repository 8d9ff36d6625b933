import { later } from '../../page/shared/later.ts';
import { placeCommand } from '../../page/state/command.ts';
import { appStore, useApp } from '../../page/state/hooks.ts';
import { closeDialog } from '../../page/state/open-dialog.ts';
import { openedPlace, openPlace } from '../../page/state/place.ts';
import type { Tool } from '../../page/state/tool.ts';

declare module '../../page/state/types.ts' {
  interface Sources {
    trace: { readonly openedMs: number };
  }
}

const traceView = () => import('./view/trace-card.tsx');
let loaded: Awaited<ReturnType<typeof traceView>> | null = null;

/** A part that only the run of a trace has. */
function ofTrace(name: 'TraceCard' | 'PlayOn' | 'ClusterChoice' | 'ShareNote') {
  const Part = later(async () => {
    loaded = await traceView();
    appStore.setState(({ revision }) => ({ revision: revision + 1 }));
    return { default: loaded[name] };
  }, 'story');
  return () => useApp(({ source }) => source.kind === 'trace') && <Part />;
}

/** Tells from the logs of a real cluster what happened to it. */
export const diagnose: Tool = {
  parts: {
    diagnose: later(() => import('./view/diagnose-place.tsx')),
    card: ofTrace('TraceCard'),
    event: ofTrace('PlayOn'),
    title: ofTrace('ClusterChoice'),
    share: ofTrace('ShareNote'),
  },
  headline: (state) => loaded?.headlineOf(state) ?? null,
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [placeCommand('diagnose', text)] : []),
  openFiles: async (files) => {
    if (await (await import('./state/opened-trace.ts')).openIfTrace(files)) return true;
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
