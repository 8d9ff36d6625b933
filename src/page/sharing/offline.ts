import { delay } from '#scheduler/run-work.ts';
import { withProgressBar } from '../store/resource-loading.ts';

/**
 * Registers the service worker that caches the page for offline use (scripts/vite). The development server and the
 * single-file build have none, and the page works the same without it.
 */
export function registerServiceWorker(): void {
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
 * Reloads this tab if it came from the offline cache and the host has a newer version. Other tabs keep running their
 * version. Returns whether the reload has started.
 */
export async function reloadIfOutdated(): Promise<boolean> {
  try {
    // If no service worker controls the page, it came from the network and is up to date.
    if (navigator.serviceWorker.controller === null) return false;
    const registration = await navigator.serviceWorker.ready;
    const timeout = delay(UPDATE_CHECK_TIMEOUT_MS);
    await withProgressBar(Promise.race([registration.update(), timeout]));
    const worker = registration.installing ?? registration.waiting;
    if (worker === null || !(await withProgressBar(activate(worker)))) return false;
    location.reload();
    return true;
  } catch {
    // Offline, or without service workers.
    return false;
  }
}

/** Makes a new worker take over as soon as it has cached its version. False if that fails. */
function activate(worker: ServiceWorker): Promise<boolean> {
  return new Promise((resolve) => {
    const proceed = (): void => {
      if (worker.state === 'installed') worker.postMessage('skipWaiting');
      else if (worker.state === 'activated' || worker.state === 'redundant') resolve(worker.state === 'activated');
    };
    worker.addEventListener('statechange', proceed);
    proceed();
  });
}
