/**
 * What stays in this browser: no link, no file and no server gets it. Storage can be full or forbidden, as in a frame of
 * another page; then nothing is kept, and what was chosen holds for this visit.
 */
export interface Persisted<T> {
  readonly get: () => T;
  /** Starts from what is kept now: another tab may have changed it. */
  readonly update: (edit: (current: T) => T) => void;
  /** Also for what other tabs change. */
  readonly subscribe: (listener: () => void) => () => void;
}

/** `read` gets null where nothing is kept, and may throw on what it cannot read, which then counts as nothing. */
export function persistedValue<T>(
  name: string,
  read: (text: string | null) => T,
  write: (value: T) => string,
): Persisted<T> {
  const listeners = new Set<() => void>();
  let isUnavailable = false;
  let text: string | null = null;
  let value = read(null);
  const get = (): T => {
    const current = isUnavailable ? text : readStorage(name);
    if (current === text) return value;
    text = current;
    try {
      value = read(text);
    } catch {
      value = read(null);
    }
    return value;
  };
  return {
    get,
    update: (edit) => {
      value = edit(get());
      text = write(value);
      try {
        localStorage.setItem(getStorageKey(name), text);
      } catch {
        isUnavailable = true;
      }
      for (const listener of listeners) listener();
    },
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
    // Before each folder had its own, all pages of a host wrote under the plain name.
    return localStorage.getItem(getStorageKey(name)) ?? localStorage.getItem(`raftlight.${name}`);
  } catch {
    return null;
  }
}

/** The page can be on one host in several folders, in several versions. Each keeps its own; files on a disk share theirs. */
export function getStorageKey(name: string): string {
  const folder = location.protocol === 'file:' ? '/' : location.pathname.replace(/[^/]*$/, '');
  return folder === '/' ? `raftlight.${name}` : `raftlight.${name} ${folder}`;
}
