import { getPageSignal, pageState } from '#scheduler/page-lifetime.ts';

/**
 * A value persisted in localStorage and never sent to a link, file or server. If storage is full or blocked, as it can
 * be in an iframe, updates wait in memory until they can be written.
 */
export interface Persisted<T> {
  readonly get: () => T;
  /**
   * Re-reads the stored value before applying `edit`, since another tab may have changed it. `edit` must be pure: until
   * it is written, it is applied again to whatever other tabs store.
   */
  readonly update: (edit: (current: T) => T) => void;
  /** Returns the value without the updates that are only in memory. */
  readonly getStored: () => T;
  /** False while the latest update is only in memory. */
  readonly isStored: () => boolean;
  /** Also notifies of changes made in other tabs. */
  readonly subscribe: (listener: () => void) => () => void;
}

interface CachedValue<T> {
  /** The stored text that `value` is based on. */
  text: string | null;
  value: T;
  /** The edits that `value` has and the storage lacks. */
  unwritten: ((current: T) => T)[];
}

/** Has a function for each value whose latest write has failed. */
const getRetries = pageState(() => {
  // Another tab may have made room, and the page may not come back once it is hidden.
  for (const type of ['storage', 'visibilitychange', 'pagehide'])
    addEventListener(type, retryFailedWrites, { signal: getPageSignal() });
  return new Set<() => void>();
});

export function retryFailedWrites(): void {
  for (const retry of [...getRetries()]) retry();
}

/**
 * Creates a persisted value. `read` receives null if nothing is stored; if it throws, the stored text is ignored. A
 * failed write goes unreported, so the user's work and progress use `persistedWork`.
 */
export function persistedValue<T>(
  name: string,
  read: (text: string | null) => T,
  write: (value: T) => string,
): Persisted<T> {
  const listeners = new Set<() => void>();
  const getCache = pageState<CachedValue<T>>(() => ({ text: null, value: read(null), unwritten: [] }));

  const parse = (text: string | null): T => {
    try {
      return read(text);
    } catch {
      return read(null);
    }
  };

  const get = (): T => {
    const cache = getCache();
    const text = readStorage(name);
    const isUnchanged = text === cache.text;
    // With the storage's own string, the next comparison need not read a long text again.
    cache.text = text;
    if (isUnchanged) return cache.value;

    cache.value = parse(text);
    for (const edit of cache.unwritten) cache.value = edit(cache.value);
    return cache.value;
  };

  const flush = (): void => {
    const cache = getCache();
    const text = write(get());
    try {
      localStorage.setItem(getStorageKey(name), text);
      cache.text = text;
      cache.unwritten = [];
      getRetries().delete(flush);
    } catch {
      getRetries().add(flush);
    }
    for (const listener of listeners) listener();
  };

  return {
    get,
    update: (edit) => {
      const cache = getCache();
      cache.value = edit(get());
      cache.unwritten.push(edit);
      flush();
      // A shorter value may have made room for the others.
      if (cache.unwritten.length === 0) retryFailedWrites();
    },
    getStored: () => parse(readStorage(name)),
    isStored: () => getCache().unwritten.length === 0,
    subscribe: (listener) => {
      listeners.add(listener);
      addEventListener('storage', listener);
      return () => {
        listeners.delete(listener);
        removeEventListener('storage', listener);
      };
    },
  };
}

function readStorage(name: string): string | null {
  try {
    // Fall back to the legacy key, which is not scoped to a folder.
    return localStorage.getItem(getStorageKey(name)) ?? localStorage.getItem(`raftlight.${name}`);
  } catch {
    return null;
  }
}

/** Scopes a key to the app's folder, since one host can serve several versions. Pages on file URLs share their keys. */
export function getStorageKey(name: string): string {
  const folder = location.protocol === 'file:' ? '/' : location.pathname.replace(/[^/]*$/, '');
  return folder === '/' ? `raftlight.${name}` : `raftlight.${name} ${folder}`;
}
