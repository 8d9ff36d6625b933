import { isDeepEqual } from '#base/deep-equal.ts';
import { getPageSignal, onPageEnd, setPageTimeout, unlessPageEnds } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { FIRST_MOMENT_US, isFirstRunUnchanged } from '../scene/first-run.ts';
import { getPlaylistLinkView } from '../scene/playlist.ts';
import { isShownToOthers } from '../store/current-run.ts';
import { listFields } from '../store/fields.ts';
import { beginNavigation, type Navigation } from '../store/navigation.ts';
import { getStorageKey } from '../store/persisted.ts';
import { PLACE_FIELDS } from '../store/place.ts';
import { BEFORE_RELOAD_EVENT, loadWithRetry, retryFailedLoads } from '../store/resource-loading.ts';
import { isSceneEdited } from '../store/scene/edited-scene.ts';
import { currentTimeline, isEmbedded, isRunLong } from '../store/selectors.ts';
import { sessionValue } from '../store/session-value.ts';
import { appStore, capturePlace, changePlace } from '../store/store.ts';
import { loadPlaceDependencies, restorePlace, restorePlaceInRun } from '../store/stored-place.ts';
import type { AppState } from '../store/types.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeMenu } from '../store/view/open-menu.ts';
import { finishOpeningLink, followUrlRoute } from '../store/view/page-actions.ts';
import { findUrlLanguage } from '../store/view/preferences.ts';
import { closeRoute, parseRouteHash } from '../store/view/route.ts';
import type { RouteLocation } from '../store/view/view-types.ts';
import { hasSpeakerNotes } from './disclosure.ts';
import { readHistoryEntry } from './entry-migrations.ts';
import { createHistoryEntry, ENTRY_VERSION, type HistoryEntry, restoreTab, serializeTab } from './history-entry.ts';
import { describeOpenResult, isRunOpen, mayNeedNewerVersion, type OpenLinkResult } from './link-result.ts';
import { reloadIfOutdated } from './offline.ts';
import { applyLinkLanguage, openUrlHash } from './open-link.ts';
import { formatRouteLink, parseResultLink } from './route-link.ts';
import { buildLinkHash } from './share.ts';

/** Delay between a state change and the URL update, in wall-clock milliseconds. */
const URL_UPDATE_DELAY_MS = 250;

/** Safari refuses history writes for up to 30 s after the 100th, so the retries of a refused write outlast that. */
const REFUSED_WRITE_RETRY = { delayMs: 2000, maxAttempts: 16 };

/** Far below the limits of Chromium (2 MB) and Firefox (1 MB), although Chromium displays only the first 32 kB. */
const MAX_ADDRESS_LENGTH = 65_536;

/** The fields whose change may change the history entry, or allow a write that had to wait. */
const WATCHED_FIELDS = [
  ...listFields(['document', 'view', 'tab', 'address']),
  'editId',
  'playing',
  'progress',
] as const;

/** A link or history entry that is being opened. */
interface PendingNavigation {
  /** The branches that stay displayed because a file failed to load. Null unless loading has failed. */
  fallbackBranches: AppState['branches'] | null;
}

/** Bookkeeping for the current history entry. */
interface CurrentEntry {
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
function getBasePath(): string {
  return location.pathname + (appStore.getState().languageOfLink ? location.search : '');
}

/**
 * Keeps the URL and the browser history in sync with the app. The URL links to the current moment or names the open
 * route. The history entry also stores the whole place, because a link carries only one branch.
 */
export async function startUrlSync(startFresh: () => void, isStarted: boolean): Promise<void> {
  const entry: CurrentEntry = {
    shown: null,
    left: null,
    stored: history.state,
    opening: null,
    isAddressWanted: false,
    refusedWrites: 0,
  };
  const update = createSerialScheduler(async () => {
    await sync(entry);
    if (needsRetry(entry)) update(REFUSED_WRITE_RETRY.delayMs);
  });
  let isFollowing = false;
  const follow = (): void => {
    if (isFollowing) return;
    isFollowing = true;
    const unsubscribe = appStore.subscribe((now, before) => {
      // Close the route page (such as Learn) when the user changes the run behind it, through the menu or with a file.
      const isChanged = now.branches !== before.branches || now.linkOptions.mode !== before.linkOptions.mode;
      const isCovered = now.route !== null && now.route === before.route;
      if (isChanged && isCovered && entry.opening === null) closeRoute();
      if (now.runId !== before.runId && hasUnwrittenChanges(entry, before)) entry.left = before;
      // For a long run, build the link in a separate task from the one that renders the page.
      if (!isSamePage(now.route, before.route)) update(isRunLong(now) ? 1 : 0);
      else if (WATCHED_FIELDS.some((name) => now[name] !== before[name])) update(URL_UPDATE_DELAY_MS);
    });
    onPageEnd(unsubscribe);
  };
  const open = async (hash: string, state: HistoryEntry | null): Promise<void> => {
    const pending: PendingNavigation = { fallbackBranches: null };
    entry.opening = pending;
    const navigation = beginNavigation();
    await loadWithRetry('link', async () => {
      if (entry.opening !== pending) return;
      pending.fallbackBranches = null;
      await openEntry(hash, state, startFresh, navigation).catch((error: unknown) => {
        pending.fallbackBranches = appStore.getState().branches;
        finishOpeningLink();
        follow();
        throw error;
      });
    });
    if (entry.opening !== pending) return;
    entry.shown = appStore.getState();
    entry.opening = null;
    finishOpeningLink();
    clearUnloadState();
    if (appStore.getState().route !== null) appStore.getState().pause();
  };

  const signal = getPageSignal();
  // An entry cannot be written once Back has left it, so its last changes wait here, by what it holds.
  const updatesByEntry = new Map<unknown, HistoryEntry>();
  const onPopState = (event: PopStateEvent): void => {
    if (hasUnwrittenChanges(entry, appStore.getState()) && entry.stored !== null)
      updatesByEntry.set(entry.stored, createHistoryEntry());
    const state = updatesByEntry.get(event.state) ?? readHistoryEntry(event.state);
    updatesByEntry.delete(event.state);
    entry.stored = event.state;

    const route = parseRouteHash(location.hash);
    // A dialog or menu acts on what was displayed when it opened.
    closeDialog();
    closeMenu();
    entry.left = null;
    if (route !== null && state === null) followRouteLanguage();
    if (keepRun(route, state)) appStore.getState().pause();
    else void open(location.hash, state);
  };
  addEventListener('popstate', onPopState, { signal });

  // The address bar takes the focus when the user is about to copy the address.
  const onBlur = (): void => {
    if (!appStore.getState().playing) return;
    entry.isAddressWanted = true;
    update(0);
  };
  addEventListener('blur', onBlur, { signal });

  const onPageHide = (event: PageTransitionEvent): void => {
    if (!isEmbedded(appStore.getState()) && entry.opening === null) saveUnloadState(createHistoryEntry(), event);
  };
  addEventListener('pagehide', onPageHide, { signal });

  // The page goes on after the back/forward cache, so a reload after a crash must not find the state in which it left.
  const onPageShow = ({ persisted }: PageTransitionEvent): void => {
    if (persisted) clearUnloadState();
  };
  addEventListener('pageshow', onPageShow, { signal });

  addEventListener(BEFORE_RELOAD_EVENT, () => rewriteEntry(entry), { signal });

  const saved = loadUnloadState();
  // Drop what an earlier visit in this tab left, or a reload before the link has opened would restore it instead.
  if (saved === null) clearUnloadState();
  const state = saved ?? readHistoryEntry(history.state);
  let mayHaveActed = isStarted;
  const noteInput = (): void => {
    mayHaveActed = true;
  };
  for (const type of ['click', 'keydown']) addEventListener(type, noteInput, { capture: true, once: true, signal });
  if (isStarted && !hasUserProgress(saved)) entry.shown = appStore.getState();
  else await open(location.hash, state);
  follow();
  // Changes that the user made while this module or the link was loading are not in the URL yet.
  if (mayHaveActed || parseRouteHash(location.hash) !== appStore.getState().route) update(0);
  if (state?.tab !== undefined) await restoreTab(state.tab);
  // The entry lacks what was typed just before the page unloaded.
  if (saved !== null && entry.shown?.editId === appStore.getState().editId) rewriteEntry(entry);
  // The address is still the link that has brought them.
  if (await hasSpeakerNotes(appStore.getState())) update(0);
}

/** Stores the current place in the history entry at once, and leaves the address as it is. */
function rewriteEntry(entry: CurrentEntry): void {
  if (entry.opening !== null) return;
  writeHistoryEntry(false, createHistoryEntry(), location.href);
  entry.stored = history.state;
}

/**
 * Applies the language in a route's link. Such a link opens no run, so nothing else reads its language once the page
 * has loaded.
 */
function followRouteLanguage(): void {
  const language = findUrlLanguage(location.hash);
  if (language !== null) void loadWithRetry('language', () => applyLinkLanguage(language));
}

function isSamePage(route: RouteLocation | null, other: RouteLocation | null): boolean {
  return route?.place === other?.place && route?.part === other?.part;
}

/**
 * Whether the place has changed since its history entry was written, apart from the cursor. Nothing is written during
 * playback, or sooner than the delay allows.
 */
function hasUnwrittenChanges({ shown, opening }: CurrentEntry, state: AppState): boolean {
  if (opening !== null || shown?.runId !== state.runId) return false;
  return PLACE_FIELDS.some((name) => name !== 'cursor' && state[name] !== shown[name]);
}

/** Follows a navigation between the picture and a route page at once. Returns false unless it keeps the open run. */
function keepRun(route: RouteLocation | null, state: HistoryEntry | null): boolean {
  const { editId, route: routeBefore } = appStore.getState();
  const open = capturePlace();
  const stored = (route ?? routeBefore) === null ? undefined : state?.place;
  const place = stored === undefined ? null : restorePlaceInRun(stored, open);

  if (place !== null && !isDeepEqual(place, open))
    changePlace({ place, history: 'push', overrides: { route, editId } });
  else followUrlRoute(route);
  return state === null ? route !== null && parseResultLink(location.hash) === null : place !== null;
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
function needsRetry({ refusedWrites, opening }: CurrentEntry): boolean {
  return opening === null && refusedWrites > 0 && refusedWrites <= REFUSED_WRITE_RETRY.maxAttempts;
}

/** Writes the current moment to the history, followed by the open route, so that "back" returns to the moment. */
async function sync(entry: CurrentEntry): Promise<void> {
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
 * Returns a function that schedules `work` after a delay and never runs it concurrently. Building the link of a long
 * run takes a while, and changes made in the meantime are written afterwards.
 */
function createSerialScheduler(work: () => Promise<void>): (delayMs: number) => void {
  let isScheduled = false;
  let last = Promise.resolve();
  const begin = (): Promise<void> => {
    isScheduled = false;
    return work();
  };
  const queue = (): void => {
    last = unlessPageEnds(last).then(begin, begin);
  };
  return (delayMs) => {
    if (delayMs === 0) queue();
    else if (!isScheduled) setPageTimeout(queue, delayMs);
    isScheduled = true;
  };
}

async function openEntry(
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
  if (!navigation.isSuperseded()) changePlace({ place, history: 'push' });
}

/** Returns the hash to open. A page's result replaces the page in the history, so that Back does not lead to it again. */
function redirectToResult(hash: string): string {
  const result = parseResultLink(hash);
  if (result === null) return hash;

  writeHistoryEntry(false, { version: ENTRY_VERSION }, getBasePath() + result);
  followUrlRoute(parseRouteHash(result));
  return result;
}

const unloadState = sessionValue<UnloadState>(getStorageKey('left'));

interface UnloadState extends HistoryEntry {
  /** The tab's history position at the time of unloading. */
  readonly from?: string;
}

/** Saves the state to sessionStorage on unload, because a history entry written this late does not survive a reload. */
function saveUnloadState(entry: HistoryEntry, { persisted }: PageTransitionEvent): void {
  // A page that enters the back/forward cache is being left, not reloaded.
  const saved: UnloadState = { ...entry, ...(!persisted && { from: getHistoryPosition() }) };
  // If this fails, the history entry still holds the last synced state.
  unloadState.set(saved);
}

/**
 * Returns the state saved on unload if this is the same page coming back, even if its URL was not yet up to date. Also
 * compares the history position, because a reload via the browser's offline page is not reported as a reload.
 */
function loadUnloadState(): HistoryEntry | null {
  const saved = unloadState.get();
  if (saved === null) return null;

  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation?.type === 'reload' || saved.from === getHistoryPosition() ? readHistoryEntry(saved) : null;
}

/**
 * Returns whether the saved place is more than an untouched first visit. The URL cannot tell, because it is also `#/`
 * for a run that is too long for a link.
 */
function hasUserProgress(saved: HistoryEntry | null): boolean {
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
function clearUnloadState(): void {
  unloadState.set(null);
}

/**
 * Pushes or replaces a history entry. Browsers may refuse (file URLs, opaque origins, rate or size limits), in which
 * case this retries with the URL alone. Returns false if that is refused too.
 */
function writeHistoryEntry(isNew: boolean, state: HistoryEntry, address: string): boolean {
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

  const { language, setNotice } = appStore.getState();
  const text = describeOpenResult(outcome, getTexts(language));
  if (text !== '') setNotice({ kind: 'problem', text });
  return outcome;
}
