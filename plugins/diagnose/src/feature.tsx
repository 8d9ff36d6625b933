import { appStore, closeDialog, createRouteCommand, type Feature, openRoute, useAppState } from '#page/api/state.ts';
import { lazyComponent, lazyModule } from '#page/api/ui.ts';

declare module '#page/store/types.ts' {
  interface ScenarioOriginParams {
    trace: { readonly openedMs: number };
  }
}

const openedTrace = lazyModule(() => import('./state/opened-trace.ts'));
const openedLogs = lazyModule(() => import('./state/opened-logs.ts'));
const traceComponents = lazyModule(() => import('./view/trace-card.tsx'));

/** Creates a lazy component that renders only while the run comes from a trace. */
function lazyTraceComponent(name: 'TraceCard' | 'PlayOn' | 'ClusterChoice' | 'ShareNote') {
  const Component = lazyComponent(async () => ({ default: (await traceComponents.load())[name] }), 'story');
  return () => useAppState(({ source }) => source.kind === 'trace') && <Component />;
}

/** The diagnose feature, which explains what happened to a real cluster from its logs. */
export const diagnoseFeature: Feature = {
  slots: {
    diagnose: lazyComponent(() => import('./view/diagnose-page.tsx')),
    card: lazyTraceComponent('TraceCard'),
    event: lazyTraceComponent('PlayOn'),
    title: lazyTraceComponent('ClusterChoice'),
    share: lazyTraceComponent('ShareNote'),
  },
  getLayoutNeeds: ({ source }) => (source.kind === 'trace' ? { card: 'wide' } : null),
  headline: (state) => traceComponents.peek()?.getTraceHeadline(state) ?? null,
  commands: ({ kind }, { texts }) =>
    kind === 'cluster'
      ? [
          createRouteCommand('diagnose', texts, {
            mainMenu: ['tools', 4],
            description: texts.menus.descriptions.diagnose,
          }),
        ]
      : [],
  openFiles: async (files) => {
    if (await (await openedTrace.load()).openFilesIfTraces(files)) return true;
    const { looksLikeLogFile, openLogFiles } = await openedLogs.load();
    const [file, ...more] = files;
    const isMeant = more.length > 0 || appStore.getState().route?.place === 'diagnose';
    if (file === undefined || !(isMeant || (await looksLikeLogFile(file)))) return false;
    closeDialog();
    openRoute('diagnose');
    await openLogFiles(files);
    return true;
  },
};
