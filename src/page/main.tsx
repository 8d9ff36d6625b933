import './styles/index.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { loadInitialMessages, loadMessages } from '../texts/index.ts';
import { ErrorBoundary } from './shared/error-boundary.tsx';
import { preloadAll } from './shared/lazy-component.ts';
import { AppShell } from './shell/shell.tsx';
import { handOverToEngine, startFirstVisitRun, waitForFirstClickWindow } from './start/first-visit.ts';
import { startFrameLoop } from './start/frame-loop.ts';
import { applyPreferencesToDocument, retryFailedStylesheets } from './start/theme.ts';
import { deferLowPriorityLoads, loadWithRetry } from './state/resource-loading.ts';
import { appStore, isEmbedded } from './state/store.ts';
import { registerTools } from './state/tool.ts';

const LINK_RENDER_TIMEOUT_MS = 500;

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
applyPreferencesToDocument();
retryFailedStylesheets();
startFrameLoop();

/**
 * Loads what the first render does not need: the engine, tools, shortcuts, link and file handling, and the console API.
 */
async function loadDeferredModules(isStarted: boolean): Promise<void> {
  // Read from the URL, because a link that fails to open loses its view settings and the host page must still be told.
  const isFrame = location.hash.includes('m=embed');
  if (isFrame) parent.postMessage({ raftlight: 'loading' }, '*');
  const { hash } = location;
  const hasEngine = handOverToEngine();
  if (isStarted) deferLowPriorityLoads(waitForFirstClickWindow(hasEngine));
  const [deferred, { TOOLS }] = await Promise.all([
    loadWithRetry('rest', () => import('./start/deferred.ts')),
    loadWithRetry('rest', () => import('../tools/list.ts')),
    hasEngine,
  ]);
  registerTools(TOOLS);
  deferred.installKeyboardShortcuts();
  deferred.listenToFileDrops();
  deferred.installConsoleApi();
  deferred.reportFailedLoads();
  deferred.syncPreferencesAcrossTabs();
  await deferred.startUrlSync(() => startFirstVisitRun(), isStarted && location.hash === hash);
  if (isFrame || isEmbedded(appStore.getState())) deferred.listenToEmbeddingPage();
  else void preloadAll().then(deferred.registerServiceWorker);
}

function render(container: HTMLElement): void {
  createRoot(container).render(
    <StrictMode>
      <ErrorBoundary>
        <AppShell />
      </ErrorBoundary>
    </StrictMode>,
  );
}

/** Shows the page in English until the chosen language has loaded, so that a failed download does not block it. */
function fallBackToEnglish(): void {
  const { language } = appStore.getState();
  appStore.setState({ language: 'en' });
  void loadWithRetry('language', () => loadMessages(language)).then(() => appStore.setState({ language }));
}

/** Must not be awaited at the top level: the language chunks import this module, which would deadlock. */
async function start(container: HTMLElement): Promise<void> {
  await loadInitialMessages(appStore.getState().language).catch(fallBackToEnglish);
  const isHome = ['', '#', '#/'].includes(location.hash) && history.state === null;
  if (isHome) startFirstVisitRun();
  const rest = loadDeferredModules(isHome);
  // For a deep link, wait briefly for its run to load, so that the default run does not flash first.
  if (!isHome) await Promise.race([rest, new Promise((resolve) => setTimeout(resolve, LINK_RENDER_TIMEOUT_MS))]);
  render(container);
}

void start(root);
