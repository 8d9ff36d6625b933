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
import { appStore } from './state/hooks.ts';
import { deferLowPriorityLoads, loadWithRetry } from './state/resource-loading.ts';
import { isEmbedded } from './state/store.ts';
import { registerTools } from './state/tool.ts';

const LINK_RENDER_TIMEOUT_MS = 500;

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
applyPreferencesToDocument(appStore);
retryFailedStylesheets();
startFrameLoop(appStore);

/** What a first picture can do without comes after it: the engine, the tools, keys, reading links and files, and the console. */
async function loadDeferredModules(isStarted: boolean): Promise<void> {
  // A link that cannot be opened loses its view, and the page around the frame still has to be told.
  const isFrame = location.hash.includes('m=embed');
  if (isFrame) parent.postMessage({ raftlight: 'loading' }, '*');
  const { hash } = location;
  const hasEngine = handOverToEngine(appStore);
  if (isStarted) deferLowPriorityLoads(waitForFirstClickWindow(hasEngine));
  const [deferred, { TOOLS }] = await Promise.all([
    loadWithRetry('rest', () => import('./start/deferred.ts')),
    loadWithRetry('rest', () => import('../tools/list.ts')),
    hasEngine,
  ]);
  registerTools(TOOLS);
  deferred.installKeyboardShortcuts(appStore);
  deferred.listenToFileDrops(appStore);
  deferred.installConsoleApi(appStore);
  deferred.reportFailedLoads(appStore);
  deferred.syncPreferencesAcrossTabs(appStore);
  await deferred.startUrlSync(appStore, () => startFirstVisitRun(appStore), isStarted && location.hash === hash);
  if (isFrame || isEmbedded(appStore.getState())) deferred.listenToEmbeddingPage(appStore);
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

/** Words that do not come must not keep the page away: it speaks English until they do. */
function fallBackToEnglish(): void {
  const { language } = appStore.getState();
  appStore.setState({ language: 'en' });
  void loadWithRetry('language', () => loadMessages(language)).then(() => appStore.setState({ language }));
}

/** Not awaited by the module itself: the chunks of other languages import this one, and would wait for it. */
async function start(container: HTMLElement): Promise<void> {
  await loadInitialMessages(appStore.getState().language).catch(fallBackToEnglish);
  const isHome = ['', '#', '#/'].includes(location.hash) && history.state === null;
  if (isHome) startFirstVisitRun(appStore);
  const rest = loadDeferredModules(isHome);
  // Whoever comes by a link sees its run first, not another one for a moment; unless it is a long way there.
  if (!isHome) await Promise.race([rest, new Promise((resolve) => setTimeout(resolve, LINK_RENDER_TIMEOUT_MS))]);
  render(container);
}

void start(root);
