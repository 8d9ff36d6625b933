import { isLinkTooLong } from '../../run/scenario/link.ts';
import { getMessages, loadMessages, type Messages } from '../../texts/index.ts';
import { isRunLong } from '../shared/throttled-step.ts';
import { type SerializedDebugQueries, serializeDebugQueries } from '../state/debug-queries.ts';
import { getStorageKey } from '../state/persisted.ts';
import { getPlaylistLinkView } from '../state/playlist.ts';
import { loadWithRetry, onBeforeReload, retryFailedLoads } from '../state/resource-loading.ts';
import { closeRoute, formatRouteHash, parseRouteHash, type RouteLocation, routeStore } from '../state/route.ts';
import { loadSessionDependencies, restoreSession, type SerializedSession, serializeSession } from '../state/session.ts';
import { applyLinkLanguage, buildLinkHash, type OpenLinkResult, openUrlHash } from '../state/share.ts';
import { type App, currentTimeline, isEmbedded } from '../state/store.ts';
import { getTools } from '../state/tool.ts';
import type { AppState } from '../state/types.ts';
import { reloadIfOutdated } from './offline.ts';

/** How long the page stands still before its address is brought up to date, in real milliseconds. */
const URL_UPDATE_DELAY_MS = 250;

/** The history entry's own data: everything that a reload, back or forward must bring back. */
interface EntryState {
  readonly raftlight?: unknown;
  /** The language that a link asked for. */
  readonly language?: string;
  /** Only where the page is loaded again: going back and forward changes no breakpoints. */
  readonly questions?: SerializedDebugQueries | undefined;
}

/** A link, or an entry of the history, on its way to be shown. */
interface PendingNavigation {
  /** What is on show because a file did not come; null while files come. */
  fallbackBranches: AppState['branches'] | null;
}

/** What is known of the entry of the history at which the page stands. */
interface CurrentEntry {
  /** The timeline that it holds. */
  shown: unknown;
  opening: PendingNavigation | null;
}

/** The address of the page without the moment. Whoever chose a language has overruled what the address asked for. */
function getBasePath(app: App): string {
  return location.pathname + (app.getState().languageOfLink ? location.search : '');
}

/**
 * Keeps address bar and browser history in step with the page. The address is a link to the moment on show, or names the
 * place that is open; the history entry also keeps the whole session (all branches), because a link carries only one.
 */
export async function startUrlSync(app: App, startFresh: () => void, isStarted: boolean): Promise<void> {
  const entry: CurrentEntry = { shown: null, opening: null };
  const update = createSerialScheduler(() => sync(app, entry));
  let isFollowing = false;
  const follow = (): void => {
    if (isFollowing) return;
    isFollowing = true;
    // The link of a long run is not made in the task that draws the page.
    routeStore.subscribe(() => update(isRunLong(app.getState()) ? 1 : 0));
    app.subscribe((now, before) => {
      // Whoever changes the run from a place, by the menu or with a file, wants to see it.
      const isChanged = now.branches !== before.branches || now.view.mode !== before.view.mode;
      if (isChanged && entry.opening === null) closeRoute();
      update(URL_UPDATE_DELAY_MS);
    });
  };
  const open = async (hash: string, state: EntryState | null): Promise<void> => {
    const pending: PendingNavigation = { fallbackBranches: null };
    entry.opening = pending;
    await loadWithRetry('link', async () => {
      if (entry.opening !== pending) return;
      pending.fallbackBranches = null;
      await openEntry(app, hash, state, startFresh).catch((error: unknown) => {
        pending.fallbackBranches = app.getState().branches;
        follow();
        throw error;
      });
    });
    if (entry.opening !== pending) return;
    entry.shown = currentTimeline(app.getState());
    entry.opening = null;
    clearUnloadState();
    if (routeStore.getState() !== null) app.getState().pause();
  };

  addEventListener('popstate', (event) => {
    const state = parseEntryState(event.state);
    const route = parseRouteHash(location.hash);
    const isSameRun = canKeepRun(app, route, state);
    routeStore.setState(route, true);
    if (isSameRun) app.getState().pause();
    else void open(location.hash, state);
  });
  addEventListener('pagehide', (event) => {
    if (!isEmbedded(app.getState()) && entry.opening === null) saveUnloadState(getUnloadState(app), event);
  });
  onBeforeReload(() => entry.opening === null && writeHistoryEntry(false, getUnloadState(app), location.href));
  const saved = loadUnloadState();
  const state = saved ?? parseEntryState(history.state);
  if (isStarted && !hasUserProgress(saved)) entry.shown = currentTimeline(app.getState());
  else await open(location.hash, state);
  follow();
  // What a person did while this file was on its way has no address yet.
  if (isStarted || parseRouteHash(location.hash) !== routeStore.getState()) update(0);
  await restoreQuestions(app, state?.questions);
}

/** Between the picture and a place, the run stays as it is, unless the entry of the history has another one. */
function canKeepRun(app: App, route: RouteLocation | null, state: EntryState | null): boolean {
  if (state === null) return route !== null;
  const isSame = JSON.stringify(state.raftlight) === JSON.stringify(getEntryState(app).raftlight);
  return isSame && (route ?? routeStore.getState()) !== null;
}

/** Writes the moment on show into the history, and after it the place that is open: "back" leads from there to the moment. */
async function sync(app: App, entry: CurrentEntry): Promise<void> {
  const fallbackBranches = entry.opening?.fallbackBranches ?? null;
  if (fallbackBranches !== null && fallbackBranches !== app.getState().branches) {
    // The person went on with something else: that is an entry of its own, and "back" leads to what did not come.
    entry.opening = null;
    entry.shown = 'nothing';
    retryFailedLoads();
  }
  const write = (isNew: boolean, hash: string): void => {
    if (entry.opening !== null) return;
    // In a frame, "back" belongs to the page around it.
    writeHistoryEntry(isNew && !isEmbedded(app.getState()), getEntryState(app), getBasePath(app) + hash);
  };
  const { playing, progress } = app.getState();
  const timeline = currentTimeline(app.getState());
  const { hash: before } = location;
  const urlRoute = parseRouteHash(before);
  // In play the moment changes all the time: then only what a person has done gives a link.
  const isWritten =
    playing && timeline === entry.shown && (timeline.spec.actions.length === 0 || history.state !== null);
  const needsLink = urlRoute === null ? !isWritten : routeStore.getState() === null;
  if (needsLink && progress === null && entry.opening === null) {
    const hash = await buildCursorHash(app);
    if (location.hash !== before) return;
    // A new run or branch is a new entry, so that "back" undoes it; moving in time is not.
    write(urlRoute !== null || timeline !== entry.shown, hash);
    entry.shown = timeline;
  }
  const route = routeStore.getState();
  if (route !== null)
    write(urlRoute === null || formatRouteHash(urlRoute) !== formatRouteHash(route), formatRouteHash(route));
}

async function buildCursorHash(app: App): Promise<string> {
  const state = app.getState();
  if (state.firstVisit && currentTimeline(state).spec.actions.length === 0) return '#/';
  const hash = await buildLinkHash(app, isEmbedded(state) ? state.view : getPlaylistLinkView(state));
  // The link to a recorded run names a place, which is not on show.
  return parseRouteHash(hash) !== null || isLinkTooLong(location.href.replace(/#.*$/, '') + hash) ? '#/' : hash;
}

/**
 * Does something after so many milliseconds, and never twice at the same time: the link of a long run takes a while, and
 * what has changed by then is written after it.
 */
function createSerialScheduler(work: () => Promise<void>): (delayMs: number) => void {
  let isScheduled = false;
  let last = Promise.resolve();
  const begin = (): Promise<void> => {
    isScheduled = false;
    return work();
  };
  const queue = (): void => {
    last = last.then(begin, begin);
  };
  return (delayMs) => {
    if (delayMs === 0) queue();
    else if (!isScheduled) setTimeout(queue, delayMs);
    isScheduled = true;
  };
}

function getEntryState(app: App): EntryState {
  const { language, languageOfLink } = app.getState();
  const raftlight = serializeSession(app.getState(), app.playhead.position());
  return languageOfLink ? { raftlight, language } : { raftlight };
}

function getUnloadState(app: App): EntryState {
  return { ...getEntryState(app), questions: serializeDebugQueries(app.getState()) };
}

async function restoreQuestions(app: App, questions: SerializedDebugQueries | undefined): Promise<void> {
  if (questions === undefined) return;
  const { restoreDebugQueries } = await loadWithRetry('rest', () => import('../state/restore-debug-queries.ts'));
  restoreDebugQueries(app, questions);
}

async function openEntry(app: App, hash: string, state: EntryState | null, startFresh: () => void): Promise<void> {
  await loadSessionDependencies(state?.raftlight);
  const restored = restoreSession(state?.raftlight);
  const { recorded } = (state?.raftlight ?? {}) as Partial<SerializedSession>;
  if (restored === null && recorded !== undefined)
    routeStore.setState(parseRouteHash(hash) ?? parseRouteHash(recorded), true);
  if (restored === null) return openFresh(app, hash, startFresh);
  await applyLinkLanguage(app, state?.language);
  app.getState().openSession(restored);
}

const UNLOAD_STATE_KEY = getStorageKey('left');

interface UnloadState extends EntryState {
  /** Where in the history of the tab that was. */
  readonly from?: string;
}

/**
 * What a page that goes away leaves for the one that comes back by a reload: a history entry that is written so late is
 * not the one that is loaded again.
 */
function saveUnloadState(entry: EntryState, { persisted }: PageTransitionEvent): void {
  // Who keeps a page alive goes elsewhere, and does not load it again.
  const saved: UnloadState = { ...entry, ...(!persisted && { from: getHistoryPosition() }) };
  try {
    sessionStorage.setItem(UNLOAD_STATE_KEY, JSON.stringify(saved));
  } catch {
    // Storage is full or forbidden: then the entry has what the page last came to rest at.
  }
}

/**
 * What was left in this tab, if it is this page that comes back. Its address may have been on its way to another one. A
 * reload without a network first leads to a page of the browser, and then is none for the browser.
 */
function loadUnloadState(): EntryState | null {
  try {
    const saved = JSON.parse(sessionStorage.getItem(UNLOAD_STATE_KEY) ?? 'null') as UnloadState | null;
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    return navigation?.type === 'reload' || saved?.from === getHistoryPosition() ? saved : null;
  } catch {
    return null;
  }
}

/** Not an untouched first visit. A run that is too long for a link has the same address. */
function hasUserProgress(saved: EntryState | null): boolean {
  const { firstVisit, branches = [] } = (saved?.raftlight ?? {}) as Partial<SerializedSession>;
  return firstVisit === false || branches.some(({ actions }) => actions?.length !== 0);
}

function getHistoryPosition(): string {
  return `${history.length} ${location.href}`;
}

/** Only when the page has arrived: until then it may have to be loaded once more. */
function clearUnloadState(): void {
  try {
    sessionStorage.removeItem(UNLOAD_STATE_KEY);
  } catch {
    // Then nothing was left.
  }
}

/**
 * Browsers refuse entries from some pages: from a disk, in a frame without an origin, too many at once, too large. Then
 * the address alone is tried, and then the page goes on without.
 */
function writeHistoryEntry(isNew: boolean, state: EntryState, address: string): void {
  const text = JSON.stringify(state);
  if (!isNew && text === history.state && address === location.href.slice(location.origin.length)) return;
  for (const data of [text, null]) {
    try {
      if (isNew) history.pushState(data, '', address);
      else history.replaceState(data, '', address);
      return;
    } catch {
      // The next one, or none.
    }
  }
}

/** An entry is kept as text, which browsers copy ten times as fast. One that is an object opens, too. */
function parseEntryState(data: unknown): EntryState | null {
  return (typeof data === 'string' ? JSON.parse(data) : data) as EntryState | null;
}

async function openFresh(app: App, hash: string, startFresh: () => void): Promise<void> {
  // Behind a place stands the cluster of a first visit.
  const wasPresenting = ['stage', 'speaker'].includes(app.getState().view.mode ?? '');
  const outcome = await openUrlHash(app, parseRouteHash(hash) === null ? hash : '#/');
  // Never settles during the reload, so that the address keeps the link.
  if (mayNeedNewerVersion(outcome) && !wasPresenting && (await reloadIfOutdated())) return new Promise(() => undefined);
  if (!['fine', 'differs', 'written'].includes(outcome.kind)) startFresh();
  if (outcome.kind !== 'home') await loadMessages(app.getState().language);
  const messages = getMessages(app.getState().language);
  const notices = [describeLinkProblem(outcome, messages)];
  const request = outcome.kind === 'written' ? outcome.request : null;
  for (const { openLink } of getTools()) notices.push((await openLink?.(app.getState().view, request)) ?? null);
  const text = notices.filter(Boolean).join(' ');
  if (text !== '') app.getState().setNotice({ kind: 'problem', text });
}

/** Whether the link has something that this version does not know: a route, a scene, a parameter or a scenario member. */
function mayNeedNewerVersion(outcome: OpenLinkResult): boolean {
  if (outcome.kind === 'written') return outcome.slips.length > 0;
  if (outcome.kind === 'badLink') return ['foreign', 'newer', 'noScene'].includes(outcome.problem.kind);
  return outcome.kind === 'problem';
}

/** What has to be said about a link; null when it opened as it should. */
function describeLinkProblem(outcome: OpenLinkResult, text: Messages): string | null {
  switch (outcome.kind) {
    case 'fine':
    case 'home':
      return null;
    case 'problem':
      return outcome.message;
    case 'badLink':
      return outcome.problem.kind === 'noScene'
        ? text.links.noScene(outcome.problem.scene, outcome.problem.meant)
        : text.links.problems[outcome.problem.kind];
    case 'written':
      return text.slipsText(outcome.slips);
    case 'differs':
      return text.links.differs(outcome.step);
  }
}
