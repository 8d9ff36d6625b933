import { isDeepEqual } from '#base/deep-equal.ts';
import { unlessPageEnds } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { FIRST_MOMENT_US, isFirstRunUnchanged } from '../scene/first-run.ts';
import { getPlaylistLinkView } from '../scene/playlist.ts';
import { isShownToOthers } from '../store/current-run.ts';
import { PLACE_FIELDS } from '../store/place.ts';
import { retryFailedLoads } from '../store/resource-loading.ts';
import { isSceneEdited } from '../store/scene/edited-scene.ts';
import { currentTimeline, isEmbedded } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { parseRouteHash } from '../store/view/route.ts';
import type { RouteLocation } from '../store/view/view-types.ts';
import { createHistoryEntry, type HistoryEntry } from './history-entry.ts';
import { formatRouteLink } from './route-link.ts';
import { buildLinkHash } from './share.ts';

/** Writes the place to the address bar and to the browser's history. */

/** Safari refuses history writes for up to 30 s after the 100th, so the retries of a refused write outlast that. */
export const REFUSED_WRITE_RETRY = { delayMs: 2000, maxAttempts: 16 };

/** Far below the limits of Chromium (2 MB) and Firefox (1 MB), although Chromium displays only the first 32 kB. */
const MAX_ADDRESS_LENGTH = 65_536;

/** A link or history entry that is being opened. */
export interface PendingNavigation {
  /** The branches that stay displayed because a file failed to load. Null unless loading has failed. */
  fallbackBranches: AppState['branches'] | null;
}

/** Bookkeeping for the current history entry. */
export interface CurrentEntry {
  /** The state that the entry was written from. */
  shown: AppState | null;
  /** The entry's place when the user left it, if that has changes which the entry lacks. */
  left: AppState | null;
  /** What the entry holds, as it was written or found. */
  stored: unknown;
  opening: PendingNavigation | null;
  /** Whether the next update writes the moment, although the run is playing. */
  isAddressWanted: boolean;
  /** The number of consecutive writes that the browser has refused. */
  refusedWrites: number;
}

/** Returns the URL without its hash. Drops the query string once the user has overridden the link's language. */
export function getBasePath(): string {
  return location.pathname + (appStore.getState().languageOfLink ? location.search : '');
}

/** Stores the current place in the history entry at once, and leaves the address as it is. */
export function rewriteEntry(entry: CurrentEntry): void {
  if (entry.opening !== null) return;
  writeHistoryEntry(false, createHistoryEntry(), location.href);
  entry.stored = history.state;
}

export function isSamePage(route: RouteLocation | null, other: RouteLocation | null): boolean {
  return route?.place === other?.place && route?.part === other?.part;
}

/**
 * Whether the place has changed since its history entry was written, apart from the cursor. Nothing is written during
 * playback, or sooner than the delay allows.
 */
export function hasUnwrittenChanges({ shown, opening }: CurrentEntry, state: AppState): boolean {
  if (opening !== null || shown?.runId !== state.runId) return false;
  return PLACE_FIELDS.some((name) => name !== 'cursor' && state[name] !== shown[name]);
}

/**
 * Gives up on a link that failed to load once the user has changed the run. The next write pushes a new history entry,
 * so that "back" returns to the link.
 */
function abandonFailedLink(entry: CurrentEntry): void {
  const fallbackBranches = entry.opening?.fallbackBranches ?? null;
  if (fallbackBranches === null || fallbackBranches === appStore.getState().branches) return;
  entry.opening = null;
  entry.shown = null;
  retryFailedLoads();
}

/** Whether to retry a refused history write. Some iframes refuse every write, so the retries are limited. */
export function needsRetry({ refusedWrites, opening }: CurrentEntry): boolean {
  return opening === null && refusedWrites > 0 && refusedWrites <= REFUSED_WRITE_RETRY.maxAttempts;
}

/** Writes the current moment to the history, followed by the open route, so that "back" returns to the moment. */
export async function writeCurrentPlace(entry: CurrentEntry): Promise<void> {
  abandonFailedLink(entry);
  if (entry.left !== null) writeHistoryEntry(false, createHistoryEntry(entry.left, entry.left.cursor), location.href);
  entry.left = null;

  const write = (isNew: boolean, hash: string): void => {
    if (entry.opening !== null) return;
    // When embedded, do not push entries: the back button belongs to the host page.
    const isAccepted = writeHistoryEntry(
      isNew && !isEmbedded(appStore.getState()),
      createHistoryEntry(),
      getBasePath() + hash,
    );
    entry.stored = history.state;
    entry.refusedWrites = isAccepted ? 0 : entry.refusedWrites + 1;
  };

  const { playing, progress, editId } = appStore.getState();
  const timeline = currentTimeline(appStore.getState());
  const { hash: before } = location;
  const urlRoute = parseRouteHash(before);
  // During playback the moment changes constantly, and browsers list every address in their history.
  const isWritten =
    playing &&
    !entry.isAddressWanted &&
    !needsRetry(entry) &&
    editId === entry.shown?.editId &&
    (!hasUserActions(timeline) || history.state !== null);
  entry.isAddressWanted = false;
  const needsLink = urlRoute === null ? !isWritten : appStore.getState().route === null;
  if (needsLink && progress === null && entry.opening === null) {
    const hash = await unlessPageEnds(buildCursorHash());
    // If the run has changed meanwhile, writing would overwrite the old run's entry. Another update is scheduled.
    const now = appStore.getState();
    if (location.hash !== before || currentTimeline(now) !== timeline || now.editId !== editId) return;
    write(urlRoute !== null || needsNewEntry(entry.shown, now), hash);
    // Until the write succeeds, the entry still shows the earlier state, which Back must lead to.
    if (!needsRetry(entry)) entry.shown = now;
  }

  const { route, resultLinks } = appStore.getState();
  if (route !== null) write(!isSamePage(urlRoute, route), formatRouteLink(route, resultLinks.at(-1)));
}

/**
 * Whether a change gets a history entry of its own, so that Back undoes it. A new edit, run or jump does. A seek, or
 * more input to the same edit, does not.
 */
function needsNewEntry(shown: AppState | null, now: AppState): boolean {
  if (shown === null || shown.runId !== now.runId || shown.jumpCount !== now.jumpCount) return true;
  // A scene in the editor saves itself, so Back leaves it and undoes nothing.
  if (shown.editId === now.editId || (isSceneEdited(shown) && isSceneEdited(now))) return false;

  const isSameRun = currentTimeline(shown) === currentTimeline(now) && isDeepEqual(shown.scenario, now.scenario);
  // A tool's way back leaves behind what was written meanwhile, even if the run is the same.
  const hasLeftTool = shown.wayBack !== null && shown.wayBack.reason !== now.wayBack?.reason;
  return !isSameRun || hasLeftTool || shown.scriptDraft !== now.scriptDraft;
}

function hasUserActions(timeline: Timeline): boolean {
  return timeline.spec.actions.length > 0 && !isFirstRunUnchanged(timeline);
}

async function buildCursorHash(): Promise<string> {
  const state = appStore.getState();
  const isFirstRun = state.firstVisit && isFirstRunUnchanged(currentTimeline(state));
  const isPausedElsewhere = !state.playing && state.cursor.atUs !== FIRST_MOMENT_US;
  if (isFirstRun && !isPausedElsewhere && state.notes.length === 0) return '#/';

  const hash = await buildLinkHash(isEmbedded(state) ? state.linkOptions : getPlaylistLinkView(state));
  // The link of a recorded run names a route, which is not displayed.
  if (parseRouteHash(hash) !== null) return '#/';
  if (location.href.replace(/#.*$/, '').length + hash.length <= MAX_ADDRESS_LENGTH) return hash;

  reportLongAddress(state.source);
  return '#/';
}

const reportedSources = new WeakSet<AppState['source']>();

/** Says once for each opened run that the address does not lead to it. Another notice goes first. */
function reportLongAddress(source: AppState['source']): void {
  const state = appStore.getState();
  if (state.source !== source || state.notice !== null || isShownToOthers(state) || reportedSources.has(source)) return;

  reportedSources.add(source);
  state.setNotice({ kind: 'info', text: getTexts(state.language).links.tooLongForAddress });
}

/**
 * Pushes or replaces a history entry. Browsers may refuse (file URLs, opaque origins, rate or size limits), in which
 * case this retries with the URL alone. Returns false if that is refused too.
 */
export function writeHistoryEntry(isNew: boolean, state: HistoryEntry, address: string): boolean {
  const text = JSON.stringify(state);
  if (!isNew && text === history.state && address === location.href.slice(location.origin.length)) return true;
  for (const data of [text, null]) {
    try {
      if (isNew) history.pushState(data, '', address);
      else history.replaceState(data, '', address);
      return true;
    } catch {
      // Retry without the state, or give up.
    }
  }
  return false;
}
