import { getPageSignal, onPageEnd, setPageTimeout, unlessPageEnds } from '#scheduler/page-lifetime.ts';
import { listFields } from '../store/fields.ts';
import { beginNavigation } from '../store/navigation.ts';
import { BEFORE_RELOAD_EVENT, loadWithRetry } from '../store/resource-loading.ts';
import { isEmbedded, isRunLong } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeMenu } from '../store/view/open-menu.ts';
import { finishOpeningLink } from '../store/view/page-actions.ts';
import { closeRoute, parseRouteHash } from '../store/view/route.ts';
import { hasSpeakerNotes } from './disclosure.ts';
import { readHistoryEntry } from './entry-migrations.ts';
import { createHistoryEntry, type HistoryEntry, restoreTab } from './history-entry.ts';
import { followRouteLanguage, keepRun, openHistoryEntry } from './open-history.ts';
import { clearUnloadState, hasUserProgress, loadUnloadState, saveUnloadState } from './unload-state.ts';
import {
  type CurrentEntry,
  hasUnwrittenChanges,
  isSamePage,
  needsRetry,
  type PendingNavigation,
  REFUSED_WRITE_RETRY,
  rewriteEntry,
  writeCurrentPlace,
} from './write-history.ts';

/** Delay between a state change and the URL update, in wall-clock milliseconds. */
const URL_UPDATE_DELAY_MS = 250;

/** The fields whose change may change the history entry, or allow a write that had to wait. */
const WATCHED_FIELDS = [
  ...listFields(['document', 'view', 'tab', 'address']),
  'editId',
  'playing',
  'progress',
] as const;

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
    await writeCurrentPlace(entry);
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
      await openHistoryEntry(hash, state, startFresh, navigation).catch((error: unknown) => {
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
