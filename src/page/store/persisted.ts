import { pageState } from '#scheduler/page-lifetime.ts';

/**
 * A value persisted in localStorage and never sent to a link, file or server. If storage is full or blocked, as it can
 * be in an iframe, the value lasts only for this visit.
 */
export interface Persisted<T> {
  readonly get: () => T;
  /** Re-reads the stored value before applying `edit`, since another tab may have changed it. */
  readonly update: (edit: (current: T) => T) => void;
  /** False while the latest update is only in memory. */
  readonly isStored: () => boolean;
  /** Also notifies of changes made in other tabs. */
  readonly subscribe: (listener: () => void) => () => void;
}

interface CachedValue<T> {
  text: string | null;
  value: T;
  /** True if the latest write has failed. */
  isUnavailable: boolean;
}

/** Creates a persisted value. `read` receives null if nothing is stored; if it throws, the stored text is ignored. */
export function persistedValue<T>(
  name: string,
  read: (text: string | null) => T,
  write: (value: T) => string,
): Persisted<T> {
  const listeners = new Set<() => void>();
  const getCache = pageState<CachedValue<T>>(() => ({ text: null, value: read(null), isUnavailable: false }));

  const get = (): T => {
    const cache = getCache();
    const text = cache.isUnavailable ? cache.text : readStorage(name);
    if (text === cache.text) return cache.value;

    cache.text = text;
    try {
      cache.value = read(text);
    } catch {
      cache.value = read(null);
    }
    return cache.value;
  };

  return {
    get,
    update: (edit) => {
      const cache = getCache();
      cache.value = edit(get());
      cache.text = write(cache.value);
      try {
        localStorage.setItem(getStorageKey(name), cache.text);
        cache.isUnavailable = false;
      } catch {
        cache.isUnavailable = true;
      }
      for (const listener of listeners) listener();
    },
    isStored: () => !getCache().isUnavailable,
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
