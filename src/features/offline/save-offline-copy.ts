import { withProgressBar } from '#page/store/resource-loading.ts';
import { appStore } from '#page/store/store.ts';
import { getOfflineLabels } from './texts/labels.ts';

/** An empty cache, whose existence tells scripts/vite/service-worker.js that the user has asked for the copy. */
const CONSENT_CACHE = 'raftlight-offline-consent';

/** Downloads the offline copy, and says whether that has worked. */
export async function saveOfflineCopy(): Promise<void> {
  const isSaved = await withProgressBar(installServiceWorker().catch(() => false));

  const { language, setNotice } = appStore.getState();
  const { saved, failed } = getOfflineLabels(language);
  setNotice(isSaved ? { kind: 'info', text: saved } : { kind: 'problem', text: failed });
}

/** Resolves to whether the service worker has cached every file. */
async function installServiceWorker(): Promise<boolean> {
  await caches.open(CONSENT_CACHE);
  const { installing, active } = await navigator.serviceWorker.register('./service-worker.js');
  if (installing === null) return active !== null;

  return new Promise((resolve) => {
    installing.addEventListener('statechange', () => resolve(installing.state !== 'redundant'), { once: true });
  });
}
