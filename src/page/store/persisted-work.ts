import { getPageSignal, onPageEnd, onPageStart, pageState } from '#scheduler/page-lifetime.ts';
import { getStorageKey, type Persisted, persistedValue, retryFailedWrites } from './persisted.ts';
import { sessionValue } from './session-value.ts';

/**
 * The one path that saves the user's work and progress. While a write has failed, the page shows a warning, asks before
 * it closes, and keeps a copy in sessionStorage, whose separate quota lets the work outlast a reload.
 */

export interface WorkFormat<T> {
  /** Receives null if nothing is stored. */
  readonly read: (text: string | null) => T;
  readonly write: (value: T) => string;
  /** Adds a copy that was kept elsewhere to the stored value, and drops nothing that only one of them has. */
  readonly merge: (stored: T, copy: T) => T;
}

/** A kind of work as text, for the file that holds all of them. */
interface WorkKind {
  readonly isStored: () => boolean;
  readonly getText: () => string;
  /** Throws if the text is unreadable. Otherwise returns the function that adds it to the stored work. */
  readonly prepareMerge: (text: string) => () => void;
}

const kinds = new Map<string, WorkKind>();
const listeners = new Set<() => void>();

export const WORK_KINDS: ReadonlyMap<string, WorkKind> = kinds;

export function persistedWork<T>(name: string, { read, write, merge }: WorkFormat<T>): Persisted<T> {
  const value = persistedValue(name, read, write);
  const backup = sessionValue<{ readonly base: string; readonly text: string }>(getStorageKey(`unwritten.${name}`));
  const getText = (): string => write(value.get());
  kinds.set(name, {
    isStored: value.isStored,
    getText,
    prepareMerge: (text) => {
      const copy = read(text);
      return () => value.update((stored) => merge(stored, copy));
    },
  });

  const failure = pageState(() => ({ isBackedUp: false }));
  const followWrite = (): void => {
    if (value.isStored() && !failure().isBackedUp) return;
    failure().isBackedUp = !value.isStored();

    // If this write fails too, an outdated copy must not stay.
    backup.set(null);
    if (!value.isStored()) backup.set({ base: write(value.getStored()), text: getText() });

    if (hasUnsavedWork()) addEventListener('beforeunload', confirmLeaving, { signal: getPageSignal() });
    else removeEventListener('beforeunload', confirmLeaving);
    for (const listener of listeners) listener();
  };

  onPageStart(() => {
    onPageEnd(value.subscribe(followWrite));
    const { base, text } = backup.get() ?? {};
    if (text === undefined) return;

    failure().isBackedUp = true;
    const copy = read(text);
    // Merging brings back what this tab has deleted, so it is only for a value that another tab has changed.
    value.update((stored) => (write(stored) === base ? copy : merge(stored, copy)));
  });
  return value;
}

/** A `merge` for lists, which puts the copy's items first and has each key once. */
export function mergeLists<T>(stored: readonly T[], copy: readonly T[], getKey: (item: T) => string = String): T[] {
  const keys = new Set(copy.map(getKey));
  return [...copy, ...stored.filter((item) => !keys.has(getKey(item)))];
}

export function hasUnsavedWork(): boolean {
  return [...kinds.values()].some(({ isStored }) => !isStored());
}

export function subscribeToUnsavedWork(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function confirmLeaving(event: BeforeUnloadEvent): void {
  retryFailedWrites();
  if (hasUnsavedWork()) event.preventDefault();
}
