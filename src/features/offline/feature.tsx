import { createCommand } from '#page/store/command.ts';
import type { Feature } from '#page/store/feature.ts';
import { isEmbedded } from '#page/store/selectors.ts';
import { getOfflineLabels } from './texts/labels.ts';

/** Where the browser asks to save data, the service worker does not install until the user runs this command. */
export const offlineFeature: Feature = {
  commands: (target, { store }) => {
    if (target.kind !== 'cluster' || isEmbedded(store) || !isOfflineCopyWaiting()) return [];

    const save = (): void => void import('./save-offline-copy.ts').then(({ saveOfflineCopy }) => saveOfflineCopy());
    const label = getOfflineLabels(store.language).save;
    return [createCommand('saveOfflineCopy', label, save, { mainMenu: ['app'], keepsRoute: true })];
  },
};

function isOfflineCopyWaiting(): boolean {
  const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } };
  if (connection?.saveData !== true || window !== top || !('serviceWorker' in navigator)) return false;

  // The development server and the single file have no manifest, and no service worker.
  return document.querySelector('link[rel="manifest"]') !== null && navigator.serviceWorker.controller === null;
}
