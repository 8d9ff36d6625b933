import { delay } from '#scheduler/run-job.ts';
import { withProgressBar } from '../store/resource-loading.ts';

/** The service worker of this tab's version: the one that served the page or, on a first visit, the one that it installed. */
let ownWorker = getController();

function getController(): ServiceWorker | null {
  try {
    return navigator.serviceWorker.controller;
  } catch {
    return null;
  }
}

/**
 * Registers the service worker that caches the page for offline use (scripts/vite). The development server and the
 * single-file build have none, and the page works the same without it.
 */
export function registerServiceWorker(): void {
  if (document.querySelector('link[rel="manifest"]') === null) return;
  try {
    const adopt = ({ installing, waiting, active }: ServiceWorkerRegistration): void => {
      ownWorker ??= installing ?? waiting ?? active;
    };
    navigator.serviceWorker
      .register('./service-worker.js')
      .then(adopt)
      .catch(() => undefined);
  } catch {
    // Service workers are unavailable over plain HTTP and in iframes with an opaque origin.
  }
}

/** How long to wait for the update check, which can hang for minutes on a bad connection. */
const UPDATE_CHECK_TIMEOUT_MS = 5000;

/**
 * Reloads this tab if it came from the offline cache and the host has a newer version. Other tabs keep running their
 * version. Returns whether the reload has started.
 */
export async function reloadIfOutdated(): Promise<boolean> {
  try {
    // If no service worker controls the page, it came from the network and is up to date.
    if (getController() === null) return false;
    const registration = await navigator.serviceWorker.ready;

    // Another tab may have installed the newer version already, or may do so during the check.
    const isReplaced = (): boolean => ownWorker !== null && registration.active !== ownWorker;
    if (!isReplaced()) await withProgressBar(installUpdate(registration));
    if (!isReplaced()) return false;

    location.reload();
    return true;
  } catch {
    // Offline, or without service workers.
    return false;
  }
}

async function installUpdate(registration: ServiceWorkerRegistration): Promise<void> {
  await Promise.race([registration.update(), delay(UPDATE_CHECK_TIMEOUT_MS)]);
  const worker = registration.installing ?? registration.waiting;
  if (worker !== null) await activate(worker);
}

/** Makes a new worker take over as soon as it has cached its version. Also resolves if that fails. */
function activate(worker: ServiceWorker): Promise<void> {
  return new Promise((resolve) => {
    const proceed = (): void => {
      if (worker.state === 'installed') worker.postMessage('skipWaiting');
      else if (worker.state === 'activated' || worker.state === 'redundant') resolve();
    };
    worker.addEventListener('statechange', proceed);
    proceed();
  });
}
