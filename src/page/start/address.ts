import { isLinkTooLong } from '../../run/scenario/link.ts';
import { getMessages, loadMessages, type Messages } from '../../texts/index.ts';
import { isRunLong } from '../shared/paced.ts';
import { keyOf } from '../state/kept.ts';
import { beforeReload, keepTrying, tryAgain } from '../state/missing.ts';
import { closePlace, hashOfPlace, type OpenedPlace, openedPlace, placeAt } from '../state/place.ts';
import { listView } from '../state/playlist.ts';
import { type WrittenQuestions, writtenQuestions } from '../state/questions.ts';
import { prepareSession, restoreSession, type Session, sessionOf } from '../state/session.ts';
import { linkHash, type Opening, openHash, speak } from '../state/share.ts';
import { type App, currentTimeline, isEmbedded } from '../state/store.ts';
import { tools } from '../state/tool.ts';
import type { AppState } from '../state/types.ts';
import { reloadIfOutdated } from './offline.ts';

/** How long the page stands still before its address is brought up to date, in real milliseconds. */
const SETTLE_MS = 250;

/** The history entry's own data: everything that a reload, back or forward must bring back. */
interface EntryState {
  readonly raftlight?: unknown;
  /** The language that a link asked for. */
  readonly language?: string;
  /** Only where the page is loaded again: going back and forward changes no breakpoints. */
  readonly questions?: WrittenQuestions | undefined;
}

/** A link, or an entry of the history, on its way to be shown. */
interface Arrival {
  /** What is on show because a file did not come; null while files come. */
  instead: AppState['branches'] | null;
}

/** What is known of the entry of the history at which the page stands. */
interface Entry {
  /** The timeline that it holds. */
  shown: unknown;
  opening: Arrival | null;
}

/** The address of the page without the moment. Whoever chose a language has overruled what the address asked for. */
function pathOf(app: App): string {
  return location.pathname + (app.getState().languageOfLink ? location.search : '');
}

/**
 * Keeps address bar and browser history in step with the page. The address is a link to the moment on show, or names the
 * place that is open; the history entry also keeps the whole session (all branches), because a link carries only one.
 */
export async function keepAddress(app: App, startFresh: () => void, isStarted: boolean): Promise<void> {
  const entry: Entry = { shown: null, opening: null };
  const update = inTurn(() => sync(app, entry));
  let isFollowing = false;
  const follow = (): void => {
    if (isFollowing) return;
    isFollowing = true;
    // The link of a long run is not made in the task that draws the page.
    openedPlace.subscribe(() => update(isRunLong(app.getState()) ? 1 : 0));
    app.subscribe((now, before) => {
      // Whoever changes the run from a place, by the menu or with a file, wants to see it.
      const isChanged = now.branches !== before.branches || now.view.mode !== before.view.mode;
      if (isChanged && entry.opening === null) closePlace();
      update(SETTLE_MS);
    });
  };
  const open = async (hash: string, state: EntryState | null): Promise<void> => {
    const mine: Arrival = { instead: null };
    entry.opening = mine;
    await keepTrying('link', async () => {
      if (entry.opening !== mine) return;
      mine.instead = null;
      await openEntry(app, hash, state, startFresh).catch((error: unknown) => {
        mine.instead = app.getState().branches;
        follow();
        throw error;
      });
    });
    if (entry.opening !== mine) return;
    entry.shown = currentTimeline(app.getState());
    entry.opening = null;
    forgetLeft();
    if (openedPlace.getState() !== null) app.getState().pause();
  };

  addEventListener('popstate', (event) => {
    const state = entryIn(event.state);
    const place = placeAt(location.hash);
    const isKept = keepsRun(app, place, state);
    openedPlace.setState(place, true);
    if (isKept) app.getState().pause();
    else void open(location.hash, state);
  });
  addEventListener('pagehide', (event) => {
    if (!isEmbedded(app.getState()) && entry.opening === null) keepLeft(leavingState(app), event);
  });
  beforeReload(() => entry.opening === null && keepEntry(false, leavingState(app), location.href));
  const left = takenUp();
  const state = left ?? entryIn(history.state);
  if (isStarted && !isUnderWay(left)) entry.shown = currentTimeline(app.getState());
  else await open(location.hash, state);
  follow();
  // What a person did while this file was on its way has no address yet.
  if (isStarted || placeAt(location.hash) !== openedPlace.getState()) update(0);
  await recall(app, state?.questions);
}

/** Between the picture and a place, the run stays as it is, unless the entry of the history has another one. */
function keepsRun(app: App, place: OpenedPlace | null, state: EntryState | null): boolean {
  if (state === null) return place !== null;
  const isSame = JSON.stringify(state.raftlight) === JSON.stringify(entryState(app).raftlight);
  return isSame && (place ?? openedPlace.getState()) !== null;
}

/** Writes the moment on show into the history, and after it the place that is open: "back" leads from there to the moment. */
async function sync(app: App, entry: Entry): Promise<void> {
  const instead = entry.opening?.instead ?? null;
  if (instead !== null && instead !== app.getState().branches) {
    // The person went on with something else: that is an entry of its own, and "back" leads to what did not come.
    entry.opening = null;
    entry.shown = 'nothing';
    tryAgain();
  }
  const write = (isNew: boolean, hash: string): void => {
    if (entry.opening !== null) return;
    // In a frame, "back" belongs to the page around it.
    keepEntry(isNew && !isEmbedded(app.getState()), entryState(app), pathOf(app) + hash);
  };
  const { playing, progress } = app.getState();
  const timeline = currentTimeline(app.getState());
  const { hash: before } = location;
  const named = placeAt(before);
  // In play the moment changes all the time: then only what a person has done gives a link.
  const isWritten =
    playing && timeline === entry.shown && (timeline.spec.actions.length === 0 || history.state !== null);
  const needsLink = named === null ? !isWritten : openedPlace.getState() === null;
  if (needsLink && progress === null && entry.opening === null) {
    const hash = await hashOfMoment(app);
    if (location.hash !== before) return;
    // A new run or branch is a new entry, so that "back" undoes it; moving in time is not.
    write(named !== null || timeline !== entry.shown, hash);
    entry.shown = timeline;
  }
  const place = openedPlace.getState();
  if (place !== null) write(named === null || hashOfPlace(named) !== hashOfPlace(place), hashOfPlace(place));
}

async function hashOfMoment(app: App): Promise<string> {
  const state = app.getState();
  if (state.firstVisit && currentTimeline(state).spec.actions.length === 0) return '#/';
  const hash = await linkHash(app, isEmbedded(state) ? state.view : listView(state));
  // The link to a recorded run names a place, which is not on show.
  return placeAt(hash) !== null || isLinkTooLong(location.href.replace(/#.*$/, '') + hash) ? '#/' : hash;
}

/**
 * Does something after so many milliseconds, and never twice at the same time: the link of a long run takes a while, and
 * what has changed by then is written after it.
 */
function inTurn(work: () => Promise<void>): (delayMs: number) => void {
  let isDue = false;
  let last = Promise.resolve();
  const begin = (): Promise<void> => {
    isDue = false;
    return work();
  };
  const queue = (): void => {
    last = last.then(begin, begin);
  };
  return (delayMs) => {
    if (delayMs === 0) queue();
    else if (!isDue) setTimeout(queue, delayMs);
    isDue = true;
  };
}

function entryState(app: App): EntryState {
  const { language, languageOfLink } = app.getState();
  const raftlight = sessionOf(app.getState(), app.playhead.position());
  return languageOfLink ? { raftlight, language } : { raftlight };
}

function leavingState(app: App): EntryState {
  return { ...entryState(app), questions: writtenQuestions(app.getState()) };
}

async function recall(app: App, questions: WrittenQuestions | undefined): Promise<void> {
  if (questions === undefined) return;
  const { recallQuestions } = await keepTrying('rest', () => import('../state/recall-questions.ts'));
  recallQuestions(app, questions);
}

async function openEntry(app: App, hash: string, state: EntryState | null, startFresh: () => void): Promise<void> {
  await prepareSession(state?.raftlight);
  const restored = restoreSession(state?.raftlight);
  const { recorded } = (state?.raftlight ?? {}) as Partial<Session>;
  if (restored === null && recorded !== undefined) openedPlace.setState(placeAt(hash) ?? placeAt(recorded), true);
  if (restored === null) return openFresh(app, hash, startFresh);
  await speak(app, state?.language);
  app.getState().openSession(restored);
}

const LEFT = keyOf('left');

interface Left extends EntryState {
  /** Where in the history of the tab that was. */
  readonly from?: string;
}

/**
 * What a page that goes away leaves for the one that comes back by a reload: a history entry that is written so late is
 * not the one that is loaded again.
 */
function keepLeft(entry: EntryState, { persisted }: PageTransitionEvent): void {
  // Who keeps a page alive goes elsewhere, and does not load it again.
  const left: Left = { ...entry, ...(!persisted && { from: placeInHistory() }) };
  try {
    sessionStorage.setItem(LEFT, JSON.stringify(left));
  } catch {
    // Storage is full or forbidden: then the entry has what the page last came to rest at.
  }
}

/**
 * What was left in this tab, if it is this page that comes back. Its address may have been on its way to another one. A
 * reload without a network first leads to a page of the browser, and then is none for the browser.
 */
function takenUp(): EntryState | null {
  try {
    const left = JSON.parse(sessionStorage.getItem(LEFT) ?? 'null') as Left | null;
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    return navigation?.type === 'reload' || left?.from === placeInHistory() ? left : null;
  } catch {
    return null;
  }
}

/** Not an untouched first visit. A run that is too long for a link has the same address. */
function isUnderWay(left: EntryState | null): boolean {
  const { firstVisit, branches = [] } = (left?.raftlight ?? {}) as Partial<Session>;
  return firstVisit === false || branches.some(({ actions }) => actions?.length !== 0);
}

function placeInHistory(): string {
  return `${history.length} ${location.href}`;
}

/** Only when the page has arrived: until then it may have to be loaded once more. */
function forgetLeft(): void {
  try {
    sessionStorage.removeItem(LEFT);
  } catch {
    // Then nothing was left.
  }
}

/**
 * Browsers refuse entries from some pages: from a disk, in a frame without an origin, too many at once, too large. Then
 * the address alone is tried, and then the page goes on without.
 */
function keepEntry(isNew: boolean, state: EntryState, address: string): void {
  const text = JSON.stringify(state);
  if (!isNew && text === history.state && address === location.href.slice(location.origin.length)) return;
  for (const kept of [text, null]) {
    try {
      if (isNew) history.pushState(kept, '', address);
      else history.replaceState(kept, '', address);
      return;
    } catch {
      // The next one, or none.
    }
  }
}

/** An entry is kept as text, which browsers copy ten times as fast. One that is an object opens, too. */
function entryIn(kept: unknown): EntryState | null {
  return (typeof kept === 'string' ? JSON.parse(kept) : kept) as EntryState | null;
}

async function openFresh(app: App, hash: string, startFresh: () => void): Promise<void> {
  // Behind a place stands the cluster of a first visit.
  const wasPresenting = ['stage', 'speaker'].includes(app.getState().view.mode ?? '');
  const outcome = await openHash(app, placeAt(hash) === null ? hash : '#/');
  // Never settles during the reload, so that the address keeps the link.
  if (mayNeedNewerVersion(outcome) && !wasPresenting && (await reloadIfOutdated())) return new Promise(() => undefined);
  if (!['fine', 'differs', 'written'].includes(outcome.kind)) startFresh();
  if (outcome.kind !== 'home') await loadMessages(app.getState().language);
  const words = getMessages(app.getState().language);
  const said = [noticeOf(outcome, words)];
  const request = outcome.kind === 'written' ? outcome.request : null;
  for (const { openLink } of tools()) said.push((await openLink?.(app.getState().view, request)) ?? null);
  const text = said.filter(Boolean).join(' ');
  if (text !== '') app.getState().setNotice({ kind: 'problem', text });
}

/** Whether the link has something that this version does not know: a route, a scene, a parameter or a scenario member. */
function mayNeedNewerVersion(outcome: Opening): boolean {
  if (outcome.kind === 'written') return outcome.slips.length > 0;
  if (outcome.kind === 'badLink') return ['foreign', 'newer', 'noScene'].includes(outcome.problem.kind);
  return outcome.kind === 'problem';
}

/** What has to be said about a link; null when it opened as it should. */
function noticeOf(outcome: Opening, text: Messages): string | null {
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
