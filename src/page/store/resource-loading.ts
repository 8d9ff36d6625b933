import { useStore } from 'zustand';
import { setLoadHooks } from '#base/lazy-module.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { getPageSignal, pageState, setPageTimeout, unlessPageEnds } from '#scheduler/page-lifetime.ts';
import { loadMissingTranslations } from '#texts/index.ts';
import type { Texts } from '#texts/texts.ts';
import { createPageStore } from './page-store.ts';

// On the page, a lazy module comes with its translations, and the page is busy while somebody waits for it.
setLoadHooks({ afterImport: loadMissingTranslations, track: whileBusy });

/** The kinds of resource for which the page can report a load failure. */
export type LoadableResource = keyof Texts['missing']['things'];

type Load = () => Promise<unknown>;

export interface MissingResource {
  readonly resource: LoadableResource;
  /** False while the first attempt is only slow. */
  readonly hasFailed: boolean;
}

interface LoadFailures {
  /** Resources that are slow to load, or have failed and are being retried, keyed by their loader. */
  readonly resources: ReadonlyMap<Load, MissingResource>;
  /**
   * True if the page is reachable but one of its files is not. Either a new version has been deployed, or the browser
   * caches failed module imports (as browsers did until 2026). Only a reload helps then.
   */
  readonly needsReload: boolean;
}

const loadFailures = createPageStore<LoadFailures>(() => ({ resources: new Map(), needsReload: false }));

export function useLoadFailures<T>(selector: (state: LoadFailures) => T): T {
  return useStore(loadFailures, selector);
}

const INITIAL_BACKOFF_MS = 2000;
const MAX_BACKOFF_MS = 60_000;
/** A load that takes longer than this is reported as slow, because requests can hang for minutes on a bad network. */
const SLOW_LOAD_MS = 8000;

/**
 * Retries a load until it succeeds: with exponential backoff, when the network returns, and on the user's request. The
 * resource is listed in `loadFailures` in the meantime.
 */
export async function loadWithRetry<T>(resource: LoadableResource, load: () => Promise<T>): Promise<T> {
  let hasFailed = false;
  const report = (): void => {
    loadFailures.setState(({ resources }) => ({ resources: new Map(resources).set(load, { resource, hasFailed }) }));
    void unlessPageEnds(isPageReachable()).then((needsReload) => loadFailures.setState({ needsReload }));
  };
  for (let backoffMs = INITIAL_BACKOFF_MS; ; backoffMs = Math.min(backoffMs * 2, MAX_BACKOFF_MS)) {
    const cancelReport = setPageTimeout(report, SLOW_LOAD_MS);
    try {
      const loaded = await whileBusy(load());
      const resources = new Map(loadFailures.getState().resources);
      if (resources.delete(load)) loadFailures.setState({ resources });
      return loaded;
    } catch {
      hasFailed = true;
      report();
    } finally {
      cancelReport();
    }
    await whileBusy(waitForRetry(backoffMs));
  }
}

/** Retries all failed loads immediately. */
export function retryFailedLoads(): void {
  dispatchEvent(new Event('online'));
}

/** Resolves when the network returns, the user requests a retry, or the backoff has elapsed. */
export function waitForRetry(backoffMs = INITIAL_BACKOFF_MS): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      cancelTimer();
      removeEventListener('online', finish);
      resolve();
    };
    const cancelTimer = setPageTimeout(finish, backoffMs);
    addEventListener('online', finish, { signal: getPageSignal() });
  });
}

/** Returns whether a reload would succeed. With an opaque origin, any response counts as success. */
async function isPageReachable(): Promise<boolean> {
  try {
    const { ok, type } = await fetch(location.href, { mode: 'no-cors', cache: 'no-store' });
    return ok || type === 'opaque';
  } catch {
    return false;
  }
}

/** Dispatched on the window just before the page reloads itself. */
export const BEFORE_RELOAD_EVENT = 'raftlight:beforereload';

/** Saves the session and reloads the page, which then resumes at the same moment. */
export function reloadPage(): void {
  dispatchEvent(new Event(BEFORE_RELOAD_EVENT));
  location.reload();
}

/** Thrown when a user action fails because a file that it needs could not be loaded. */
export class ResourceLoadError extends Error {
  readonly resource: LoadableResource;

  constructor(resource: LoadableResource, cause: unknown) {
    super(resource, { cause });
    this.resource = resource;
  }
}

const progressBar = pageState(() => ({ pendingLoads: 0 }));

/** Shows the loading bar at the top of the page until the promise settles. */
export function withProgressBar<T>(loading: Promise<T>): Promise<T> {
  const count = (delta: number): void => {
    progressBar().pendingLoads += delta;
    document.documentElement.toggleAttribute('data-awaited', progressBar().pendingLoads > 0);
  };
  count(1);
  return whileBusy(loading).finally(() => count(-1));
}

/**
 * Shows the loading bar and wraps a failure in a `ResourceLoadError`. Callers need not catch it:
 * src/page/shell/deferred.ts reports it.
 */
export function withLoadError<T>(resource: LoadableResource, loading: Promise<T>): Promise<T> {
  return withProgressBar(loading).catch((error: unknown) => {
    throw new ResourceLoadError(resource, error);
  });
}
