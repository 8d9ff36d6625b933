/** A JSON value in sessionStorage, which belongs to one tab and outlasts a reload. */
interface SessionValue<T> {
  /** Null if nothing readable is stored. The value is not validated, and an older release may have written it. */
  readonly get: () => T | null;
  /** Null removes the value. If the storage is full or blocked, nothing happens. */
  readonly set: (value: T | null) => void;
}

/** `key` is used as it is, so most callers scope it with `getStorageKey`. */
export function sessionValue<T>(key: string): SessionValue<T> {
  return {
    get: () => {
      try {
        return JSON.parse(sessionStorage.getItem(key) ?? 'null') as T | null;
      } catch {
        return null;
      }
    },
    set: (value) => {
      try {
        if (value === null) sessionStorage.removeItem(key);
        else sessionStorage.setItem(key, JSON.stringify(value));
      } catch {
        // The value only helps to restore the tab after a reload, and the page works without it.
      }
    },
  };
}
