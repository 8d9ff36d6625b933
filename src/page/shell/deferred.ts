import './print.css';
import { lazyModule } from '#base/lazy-module.ts';
import { getPageSignal } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { loadTextsForLanguage } from '#texts/protocols/load.ts';
import { type LoadableResource, loadWithRetry, ResourceLoadError, withLoadError } from '../store/resource-loading.ts';
import { isEmbedded } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { reloadStoredView, showInLanguage } from '../store/view/page-actions.ts';

/** The code that opening a link needs. It loads as one chunk after the first render. */

export { submitFormsByScript } from '../input/form-submission.ts';
export { registerServiceWorker } from '../sharing/offline.ts';
export { startUrlSync } from '../sharing/url-sync.ts';
export { installConsoleApi } from './console.ts';

/**
 * Shows a notice for unhandled load failures. A user action may need a scene, a language or a small protocol that is
 * loaded on demand.
 */
export function reportFailedLoads(): void {
  // Vite emits an event for each failed import and then throws the same error object.
  const failed = new WeakSet<Error>();
  addEventListener('vite:preloadError', ({ payload }) => failed.add(payload), { signal: getPageSignal() });

  const onRejection = (event: PromiseRejectionEvent): void => {
    const resource = getFailedResource(event.reason, failed);
    if (resource === null) return;
    event.preventDefault();
    const { things, tryLater } = getTexts(appStore.getState().language).missing;
    appStore.getState().setNotice({ kind: 'problem', text: `${things[resource]} ${tryLater}` });
  };
  addEventListener('unhandledrejection', onRejection, { signal: getPageSignal() });
}

function getFailedResource(reason: unknown, failed: WeakSet<Error>): LoadableResource | null {
  if (reason instanceof ResourceLoadError) return reason.resource;
  // Whether the action took effect before its import failed is not known here.
  return reason instanceof Error && failed.has(reason) ? 'rest' : null;
}

const fileOpener = lazyModule(() => import('../sharing/open-file.ts'));

/** Opens files dropped anywhere on the page, as a scenario or with a feature that recognizes them. */
export function listenToFileDrops(): void {
  const carriesFile = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') ?? false;
  const onDragOver = (event: DragEvent): void => {
    if (carriesFile(event)) event.preventDefault();
  };
  document.addEventListener('dragover', onDragOver, { signal: getPageSignal() });

  const onDrop = (event: DragEvent): void => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    void withLoadError('file', fileOpener.load()).then(({ openDroppedFiles }) => openDroppedFiles(files));
  };
  document.addEventListener('drop', onDrop, { signal: getPageSignal() });
}

/** Applies what other tabs have stored. */
export function syncStoredViewAcrossTabs(): void {
  const follow = (): void => {
    if (isEmbedded(appStore.getState())) return;
    const { preferences: before, languageOfLink } = appStore.getState();
    reloadStoredView();
    const { language } = appStore.getState().preferences;
    if (language === null || language === before.language || languageOfLink) return;
    void loadWithRetry('language', () => loadTextsForLanguage(language)).then(() => showInLanguage(language));
  };
  addEventListener('storage', follow, { signal: getPageSignal() });
}
