import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Messages } from '../../texts/index.ts';

/** What the page can say is missing. */
export type LoadableResource = keyof Messages['missing']['things'];

type Load = () => Promise<unknown>;

interface LoadFailures {
  /** What did not come and is waited for, by what loads it. */
  readonly resources: ReadonlyMap<Load, LoadableResource>;
  /**
   * The host has the page, but not this file of it: there is another version by now, or the browser does not ask again
   * for a module that once failed, as browsers did until 2026. Then only a reload helps.
   */
  readonly needsReload: boolean;
}

const loadFailures = createStore<LoadFailures>()(() => ({ resources: new Map(), needsReload: false }));

export function useLoadFailures<T>(selector: (state: LoadFailures) => T): T {
  return useStore(loadFailures, selector);
}

const INITIAL_BACKOFF_MS = 2000;
const MAX_BACKOFF_MS = 60_000;
/** In a bad network a request can hang for minutes. After this time the page says what is missing. */
const SLOW_LOAD_MS = 8000;

/** What the first click of a visit needs. */
const PRIORITY_RESOURCES: readonly LoadableResource[] = ['simulator', 'language'];
let lowPriorityGate: Promise<unknown> = Promise.resolve();

/** Leaves network and processor to what the first click needs: everything else waits until then. */
export function deferLowPriorityLoads(until: Promise<unknown>): void {
  lowPriorityGate = until;
}

/**
 * Loads what the page cannot do without, however often it has to try: again when the network is back, after a pause, and
 * when somebody asks for it. Until then `missing` has it.
 */
export async function loadWithRetry<T>(resource: LoadableResource, load: () => Promise<T>): Promise<T> {
  if (!PRIORITY_RESOURCES.includes(resource)) await lowPriorityGate;
  const reportFailure = (): void => {
    loadFailures.setState(({ resources }) => ({ resources: new Map(resources).set(load, resource) }));
    void isPageReachable().then((needsReload) => loadFailures.setState({ needsReload }));
  };
  for (let backoffMs = INITIAL_BACKOFF_MS; ; backoffMs = Math.min(backoffMs * 2, MAX_BACKOFF_MS)) {
    const slow = setTimeout(reportFailure, SLOW_LOAD_MS);
    try {
      const loaded = await load();
      const resources = new Map(loadFailures.getState().resources);
      if (resources.delete(load)) loadFailures.setState({ resources });
      return loaded;
    } catch {
      reportFailure();
    } finally {
      clearTimeout(slow);
    }
    await waitForRetry(backoffMs);
  }
}

/** Asks once more for everything that is missing. */
export function retryFailedLoads(): void {
  dispatchEvent(new Event('online'));
}

/** Waits for the network to come back, for somebody who does not want to wait, or for so long. */
export function waitForRetry(backoffMs = INITIAL_BACKOFF_MS): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      removeEventListener('online', finish);
      resolve();
    };
    const timer = setTimeout(finish, backoffMs);
    addEventListener('online', finish);
  });
}

/** Whether a reload would bring a page. A frame without an origin is not told more than that somebody answers. */
async function isPageReachable(): Promise<boolean> {
  try {
    const { ok, type } = await fetch(location.href, { mode: 'no-cors', cache: 'no-store' });
    return ok || type === 'opaque';
  } catch {
    return false;
  }
}

/** What a reload would lose is written down first: by whoever keeps the address. */
let saveBeforeReload = (): void => undefined;

export function onBeforeReload(save: () => void): void {
  saveBeforeReload = save;
}

/** Loads the page again; it comes back at the same moment. */
export function reloadPage(): void {
  saveBeforeReload();
  location.reload();
}

/** A deed that came to nothing, because files that it needs did not come. */
export class ResourceLoadError extends Error {
  readonly resource: LoadableResource;

  constructor(resource: LoadableResource, cause: unknown) {
    super(resource, { cause });
    this.resource = resource;
  }
}

let pendingLoads = 0;

/** Shows at once, by a line at the top of the page, that something is on its way. */
export function withProgressBar<T>(loading: Promise<T>): Promise<T> {
  const count = (delta: number): void => {
    pendingLoads += delta;
    document.documentElement.toggleAttribute('data-awaited', pendingLoads > 0);
  };
  count(1);
  return loading.finally(() => count(-1));
}

/** Names what a person asked for, should it not come. Nobody has to catch that: src/page/start/deferred.ts tells it. */
export function withLoadError<T>(resource: LoadableResource, loading: Promise<T>): Promise<T> {
  return withProgressBar(loading).catch((error: unknown) => {
    throw new ResourceLoadError(resource, error);
  });
}
