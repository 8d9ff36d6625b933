import { isFirstRunUnchanged } from '../scene/first-run.ts';
import { getStorageKey } from '../store/persisted.ts';
import { sessionValue } from '../store/session-value.ts';
import { restorePlace } from '../store/stored-place.ts';
import { readHistoryEntry } from './entry-migrations.ts';
import type { HistoryEntry } from './history-entry.ts';

/** The place that a tab had when it unloaded, which a reload restores. */

const unloadState = sessionValue<UnloadState>(getStorageKey('left'));

interface UnloadState extends HistoryEntry {
  /** The tab's history position at the time of unloading. */
  readonly from?: string;
}

/** Saves the state to sessionStorage on unload, because a history entry written this late does not survive a reload. */
export function saveUnloadState(entry: HistoryEntry, { persisted }: PageTransitionEvent): void {
  // A page that enters the back/forward cache is being left, not reloaded.
  const saved: UnloadState = { ...entry, ...(!persisted && { from: getHistoryPosition() }) };
  // If this fails, the history entry still holds the last synced state.
  unloadState.set(saved);
}

/**
 * Returns the state saved on unload if this is the same page coming back, even if its URL was not yet up to date. Also
 * compares the history position, because a reload via the browser's offline page is not reported as a reload.
 */
export function loadUnloadState(): HistoryEntry | null {
  const saved = unloadState.get();
  if (saved === null) return null;

  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation?.type === 'reload' || saved.from === getHistoryPosition() ? readHistoryEntry(saved) : null;
}

/**
 * Returns whether the saved place is more than an untouched first visit. The URL cannot tell, because it is also `#/`
 * for a run that is too long for a link.
 */
export function hasUserProgress(saved: HistoryEntry | null): boolean {
  if (saved?.place === undefined) return false;
  const { firstVisit, notes = [], noteDrafts = [], titleDraft = null } = saved.place;
  if (firstVisit !== true || notes.length > 0 || noteDrafts.length > 0 || titleDraft !== null) return true;

  const { branches = [] } = restorePlace(saved.place) ?? {};
  return !branches.every(({ timeline }) => isFirstRunUnchanged(timeline));
}

function getHistoryPosition(): string {
  return `${history.length} ${location.href}`;
}

/**
 * Discards the place that was saved on unload. If the saved place is being restored, call this only afterwards, since
 * another reload may be needed until then.
 */
export function clearUnloadState(): void {
  unloadState.set(null);
}
