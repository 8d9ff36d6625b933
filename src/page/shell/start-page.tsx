import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { lazyModule, subscribeToLoads } from '#base/lazy-module.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { beginPageLifetime, getPageSignal, onPageEnd } from '#scheduler/page-lifetime.ts';
import { loadTextsForLanguage } from '#texts/protocols/load.ts';
import { rowStepping } from '../commands/arrow-keys.ts';
import type { findKeyHandler } from '../commands/key-handlers.ts';
import { installKeyboardShortcuts } from '../commands/keyboard-shortcuts.ts';
import { sceneControls } from '../headline/use-scene-controls.ts';
import { isInIframe } from '../hooks/host-page.ts';
import { ignoreComposingKeys } from '../input/composition.ts';
import { dismissPopovers } from '../input/light-dismiss.ts';
import { measureViewport } from '../layout/use-layout.ts';
import { ErrorBoundary } from '../loading/error-boundary.tsx';
import { preloadAll } from '../loading/lazy-component.ts';
import { openFirstVisitRun } from '../scene/first-run.ts';
import { narrator } from '../scene/narration.ts';
import { type Feature, registerFeatures } from '../store/feature.ts';
import { enablePictureFirst } from '../store/pane-store.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { pacer, runAnalysis } from '../store/run-analysis.ts';
import { isEmbedded } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { followUrlRoute, refreshViews, showInLanguage, startOpeningLink } from '../store/view/page-actions.ts';
import { parseRouteHash } from '../store/view/route.ts';
import { startBusySignal } from './busy-signal.ts';
import type * as Deferred from './deferred.ts';
import {
  hasRunPreview,
  isFirstVisitUrl,
  removeFirstFrame,
  removeOpeningNoticeWhenReady,
  removePreview,
  waitForCompletePicture,
} from './first-frame.ts';
import { startFrameLoop } from './frame-loop.ts';
import { AppShell } from './shell.tsx';
import { applyPreferencesToDocument, retryFailedStylesheets } from './theme.ts';

export interface PageOptions {
  readonly loadFeatures: () => Promise<readonly Feature[]>;
  /** Where the app is rendered. With null, nothing is rendered or animated, and a first visit stays paused. */
  readonly container: HTMLElement | null;
  /** Whether the page opens its address, and keeps the address and the history up to date. */
  readonly followsAddress: boolean;
}

export interface RunningPage {
  /** Resolves when the features have loaded and the address is open. */
  readonly ready: Promise<void>;
  /** Removes the page's listeners, timers, work and state. What it has put into storage and the history stays. */
  readonly stop: () => void;
}

declare global {
  interface Window {
    /** Exists only where a browser test has injected it, to restart the page (test/browser/restarting-page.ts). */
    handPageToTest?: (page: RunningPage, start: () => RunningPage) => void;
  }
}

/** Starts the page. There is one store, so this ends a page that is still running. */
export function startPage(options: PageOptions): RunningPage {
  const stop = beginPageLifetime();

  document.documentElement.toggleAttribute('data-in-iframe', isInIframe());
  onPageEnd(clearRootAttributes);
  startBusySignal();
  retryFailedStylesheets();
  applyPreferencesToDocument();
  measureViewport();

  // Selectors peek at lazy modules, so they run again when one has loaded.
  onPageEnd(subscribeToLoads(refreshViews));

  const signal = getPageSignal();
  addEventListener('resize', measureViewport, { signal });
  addEventListener('pointerdown', dismissPopovers, { capture: true, signal });
  addEventListener('keydown', ignoreComposingKeys, { capture: true, signal });

  return { ready: whileBusy(openPage(options)), stop };
}

function clearRootAttributes(): void {
  const root = document.documentElement;
  for (const name of ['in-iframe', 'busy', 'awaited', 'theme', 'motion']) root.removeAttribute(`data-${name}`);
  root.classList.remove('without-controls');
}

async function openPage({ loadFeatures, container, followsAddress }: PageOptions): Promise<void> {
  const provideKeyHandlers = installKeyboardShortcuts();

  const { language } = appStore.getState();
  if (language !== 'en') await whileBusy(loadTextsForLanguage(language)).catch(fallBackToEnglish);

  const startFirstVisit = (): void => {
    openFirstVisitRun();
    if (container !== null && appStore.getState().route === null) appStore.getState().play();
  };

  const { hash } = location;
  const isHome = isFirstVisitUrl();
  if (followsAddress) {
    followUrlRoute(parseRouteHash(hash));
    if (isHome) startFirstVisit();
    else startOpeningLink();
  }

  if (container !== null) {
    renderApp(container);
    if (isHome) await waitForCompletePicture(container);
    removeFirstFrame();
  }

  // Read from the URL, because a link that fails to open loses its view settings and the host page must still be told.
  const isEmbed = location.hash.includes('m=embed');
  if (isEmbed) parent.postMessage({ raftlight: 'loading' }, '*');
  const deferred = await startDeferredModules(loadFeatures);
  const commandsLoaded = loadKeyHandlers().then(provideKeyHandlers);

  if (followsAddress) {
    // Nothing has listened to the history so far, so catch up on a navigation in the meantime.
    if (location.hash !== hash) followUrlRoute(parseRouteHash(location.hash));
    const linkOpened = deferred.startUrlSync(startFirstVisit, isHome && location.hash === hash);
    if (container !== null) void whileBusy(waitUntilLinkIsShown().then(() => removePreview(container, linkOpened)));
    await linkOpened;
  }

  if (isEmbed || isEmbedded(appStore.getState())) {
    const { listenToEmbeddingPage } = await loadWithRetry('rest', () => import('./embedding/embed-host.ts'));
    listenToEmbeddingPage();
  } else if (container !== null) void preloadAll().then(deferred.registerServiceWorker);

  await commandsLoaded;
}

/**
 * The key handlers, which load together with the stepping by rows, so that queued keys take effect in the order in
 * which they were pressed.
 */
const keyHandlers = lazyModule(() => import('../commands/key-handlers.ts'), [rowStepping]);

/** Loads the commands once the picture is there, so that they do not delay it. */
async function loadKeyHandlers(): Promise<typeof findKeyHandler> {
  await waitUntilLinkIsShown();
  return (await loadWithRetry('rest', keyHandlers.load)).findKeyHandler;
}

function waitUntilLinkIsShown(): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (appStore.getState().isOpeningLink) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = onPageEnd(appStore.subscribe(check));
    check();
  });
}

/** Shows the page in English until the chosen language has loaded, so that a failed download does not block it. */
function fallBackToEnglish(): void {
  const { language } = appStore.getState();
  showInLanguage('en');
  void loadWithRetry('language', () => loadTextsForLanguage(language)).then(() => showInLanguage(language));
}

function renderApp(container: HTMLElement): void {
  startFrameLoop();
  enablePictureFirst();
  removeOpeningNoticeWhenReady(container);

  const root = createRoot(container);
  onPageEnd(() => root.unmount());
  root.render(
    <StrictMode>
      <ErrorBoundary>
        <AppShell />
      </ErrorBoundary>
    </StrictMode>,
  );
}

/**
 * Loads and installs what the first render does not need: the features, file handling, the console API, the story and
 * the controls of scenes.
 */
async function startDeferredModules(loadFeatures: PageOptions['loadFeatures']): Promise<typeof Deferred> {
  const [deferred, features] = await Promise.all([
    loadWithRetry('rest', () => import('./deferred.ts')),
    loadWithRetry('rest', loadFeatures),
    loadWithRetry('rest', runAnalysis.load),
    hasRunPreview() ? undefined : loadStory(),
  ]);
  // The story must not compete with the files above.
  void loadStory();

  registerFeatures(features);
  if (isInIframe()) deferred.submitFormsByScript();
  deferred.listenToFileDrops();
  deferred.installConsoleApi();
  deferred.reportFailedLoads();
  deferred.syncStoredViewAcrossTabs();
  return deferred;
}

function loadStory(): Promise<unknown> {
  return Promise.all([
    loadWithRetry('rest', narrator.load),
    loadWithRetry('rest', sceneControls.load),
    loadWithRetry('rest', pacer.load),
  ]);
}
