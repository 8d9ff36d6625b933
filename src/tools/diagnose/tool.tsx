import { lazyComponent } from '../../page/shared/lazy-component.ts';
import { createRouteCommand } from '../../page/state/command.ts';
import { appStore, useAppState } from '../../page/state/hooks.ts';
import { closeDialog } from '../../page/state/open-dialog.ts';
import { openRoute, routeStore } from '../../page/state/route.ts';
import type { ToolPlugin } from '../../page/state/tool.ts';

declare module '../../page/state/types.ts' {
  interface ScenarioOriginParams {
    trace: { readonly openedMs: number };
  }
}

const traceView = () => import('./view/trace-card.tsx');
let loaded: Awaited<ReturnType<typeof traceView>> | null = null;

/** A part that only the run of a trace has. */
function ofTrace(name: 'TraceCard' | 'PlayOn' | 'ClusterChoice' | 'ShareNote') {
  const Part = lazyComponent(async () => {
    loaded = await traceView();
    appStore.setState(({ revision }) => ({ revision: revision + 1 }));
    return { default: loaded[name] };
  }, 'story');
  return () => useAppState(({ source }) => source.kind === 'trace') && <Part />;
}

/** Tells from the logs of a real cluster what happened to it. */
export const diagnose: ToolPlugin = {
  parts: {
    diagnose: lazyComponent(() => import('./view/diagnose-place.tsx')),
    card: ofTrace('TraceCard'),
    event: ofTrace('PlayOn'),
    title: ofTrace('ClusterChoice'),
    share: ofTrace('ShareNote'),
  },
  headline: (state) => loaded?.headlineOf(state) ?? null,
  commands: ({ kind }, { text }) => (kind === 'cluster' ? [createRouteCommand('diagnose', text)] : []),
  openFiles: async (files) => {
    if (await (await import('./state/opened-trace.ts')).openIfTrace(files)) return true;
    const { looksLikeLog, openLogs } = await import('./state/opened-logs.ts');
    const [file, ...more] = files;
    const isMeant = more.length > 0 || routeStore.getState()?.place === 'diagnose';
    if (file === undefined || !(isMeant || (await looksLikeLog(file)))) return false;
    closeDialog();
    openRoute('diagnose');
    await openLogs(files);
    return true;
  },
};
