import { awaited } from '../state/missing.ts';

/**
 * Registers the service worker that caches the page for offline use (scripts/vite). The development server and the
 * single-file build have none, and the page works the same without it.
 */
export function keepOffline(): void {
  if (document.querySelector('link[rel="manifest"]') === null) return;
  try {
    navigator.serviceWorker.register('./service-worker.js').catch(() => undefined);
  } catch {
    // Service workers are unavailable over plain HTTP and in frames with an opaque origin.
  }
}

/** On a bad connection the update check can hang for minutes. */
const UPDATE_CHECK_TIMEOUT_MS = 5000;

/**
 * Reloads this tab from the network if it came from the offline cache and the host has a newer version. Other tabs keep
 * running their version. Returns whether the reload has started.
 */
export async function reloadIfOutdated(): Promise<boolean> {
  try {
    // A page without a controller came from the network. That includes the reloaded one, so this cannot loop.
    if (navigator.serviceWorker.controller === null) return false;
    const registration = await navigator.serviceWorker.ready;
    const timeout = new Promise<null>((resolve) => setTimeout(() => resolve(null), UPDATE_CHECK_TIMEOUT_MS));
    const hasAnswered = (await awaited(Promise.race([registration.update(), timeout]))) !== null;
    if (!hasAnswered || (registration.installing ?? registration.waiting) === null) return false;
    await awaited(registration.unregister());
    location.reload();
    return true;
  } catch {
    // Offline, or without service workers.
    return false;
  }
}
