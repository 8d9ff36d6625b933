import { isDeepEqual } from '#base/deep-equal.ts';
import { getTexts } from '#texts/index.ts';
import { getFeatures } from '../store/feature.ts';
import { beginNavigation, type Navigation } from '../store/navigation.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { appStore, capturePlace, changePlace } from '../store/store.ts';
import { loadPlaceDependencies, restorePlace, restorePlaceInRun } from '../store/stored-place.ts';
import { followUrlRoute } from '../store/view/page-actions.ts';
import { isHomeHash } from '../store/view/page-url.ts';
import { findUrlLanguage } from '../store/view/preferences.ts';
import { parseRouteHash } from '../store/view/route.ts';
import type { RouteLocation } from '../store/view/view-types.ts';
import { ENTRY_VERSION, type HistoryEntry, serializeTab } from './history-entry.ts';
import { describeOpenResult, isRunOpen, mayNeedNewerVersion, type OpenLinkResult } from './link-result.ts';
import { reloadIfOutdated } from './offline.ts';
import { applyLinkLanguage, openUrlHash } from './open-link.ts';
import { parseResultLink } from './route-link.ts';
import { getBasePath, writeHistoryEntry } from './write-history.ts';

/** Opens what an address or an entry of the browser's history leads to. */

/**
 * Applies the language in a route's link. Such a link opens no run, so nothing else reads its language once the page
 * has loaded.
 */
export function followRouteLanguage(): void {
  const language = findUrlLanguage(location.hash);
  if (language !== null) void loadWithRetry('language', () => applyLinkLanguage(language));
}

/** Follows a navigation between the picture and a route page at once. Returns false unless it keeps the open run. */
export function keepRun(route: RouteLocation | null, state: HistoryEntry | null): boolean {
  const { editId, route: routeBefore } = appStore.getState();
  const open = capturePlace();
  const stored = (route ?? routeBefore) === null ? undefined : state?.place;
  const place = stored === undefined ? null : restorePlaceInRun(stored, open);

  if (place !== null && !isDeepEqual(place, open))
    changePlace({ place, cause: 'navigation', history: 'push', overrides: { route, editId } });
  else followUrlRoute(route);
  return state === null ? route !== null && parseResultLink(location.hash) === null : place !== null;
}

export function openHistoryEntry(
  hash: string,
  state: HistoryEntry | null,
  startFresh: () => void,
  navigation: Navigation,
): Promise<void> {
  const open = (): Promise<void> => openStoredOrFresh(hash, state, startFresh, navigation);
  const isHome = state?.place === undefined && isHomeHash(hash);
  for (const { openAddress } of getFeatures()) {
    const opening = openAddress?.(open, isHome) ?? null;
    if (opening !== null) return opening;
  }
  return open();
}

async function openStoredOrFresh(
  hash: string,
  state: HistoryEntry | null,
  startFresh: () => void,
  navigation: Navigation,
): Promise<void> {
  const stored = state?.place;
  if (stored !== undefined) await loadPlaceDependencies(stored);
  if (navigation.isSuperseded()) return;

  const place = stored === undefined ? null : restorePlace(stored);
  if (place === null) {
    if (stored?.recorded !== undefined) followUrlRoute(parseRouteHash(hash) ?? parseRouteHash(stored.recorded));
    await openFresh(redirectToResult(hash), startFresh, navigation);
    return;
  }

  await applyLinkLanguage(state?.language);
  if (!navigation.isSuperseded()) changePlace({ place, cause: 'navigation', history: 'push' });
}

/** Returns the hash to open. A page's result replaces the page in the history, so that Back does not lead to it again. */
function redirectToResult(hash: string): string {
  const result = parseResultLink(hash);
  if (result === null) return hash;

  writeHistoryEntry(false, { version: ENTRY_VERSION }, getBasePath() + result);
  followUrlRoute(parseRouteHash(result));
  return result;
}

/** Opens a link that the page has kept, as one undo step. The address follows. Returns false if something else opened first. */
export async function openKeptLink(hash: string): Promise<boolean> {
  const navigation = beginNavigation();
  const outcome = await loadWithRetry('link', () => openFresh(hash, () => undefined, navigation));
  return outcome.kind !== 'superseded';
}

async function openFresh(hash: string, startFresh: () => void, navigation: Navigation): Promise<OpenLinkResult> {
  const wasPresenting = ['presentation', 'speaker'].includes(appStore.getState().linkOptions.mode ?? '');
  // A route such as `#/learn` names no run, so open the default run, which shows when the user leaves that page.
  const outcome = await openUrlHash(parseRouteHash(hash) === null ? hash : '#/', navigation);
  if (outcome.kind === 'superseded') return outcome;
  // If the page is reloading for a newer version, never resolve, so that the link stays in the address bar.
  if (mayNeedNewerVersion(outcome) && !wasPresenting) {
    // The link's history entry is still empty, so the reload would lose the tab's breakpoints and watches.
    writeHistoryEntry(false, { version: ENTRY_VERSION, tab: serializeTab(appStore.getState()) }, location.href);
    if (await reloadIfOutdated()) return new Promise(() => undefined);
  }

  if (!isRunOpen(outcome)) startFresh();

  const { language, pause, setNotice } = appStore.getState();
  const text = describeOpenResult(outcome, getTexts(language));
  if (text === '') return outcome;

  const isFresh = (): boolean => appStore.getState().firstVisit;
  const hidesRun = !isRunOpen(outcome) && isFresh();
  if (hidesRun) pause();
  setNotice({ kind: 'problem', text, ...(hidesRun && { hidesRun, holds: isFresh }) });
  return outcome;
}
