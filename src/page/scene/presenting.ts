import { isArranged } from '#scenario/library/playlist.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import type { SceneStop } from '#timeline/stop-finder.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { getOpenSlide } from '../store/current-run.ts';
import { findNextSceneGenerator, getFeatures } from '../store/feature.ts';
import { searchRunAhead } from '../store/navigation-actions.ts';
import { watchStore } from '../store/page-store.ts';
import { STOP_SEARCH_LIMIT } from '../store/playback/look-ahead.ts';
import { withLoadError } from '../store/resource-loading.ts';
import { dismissAnswer, showAnswerAgain, showClosingScreen, withdrawGuess } from '../store/scene/scene-actions.ts';
import { findSettledStop, getRunStops, getStopFinder } from '../store/scene/scene-stops.ts';
import { getStopSelection } from '../store/scene/stop-selection.ts';
import { isEmbedded, isPresentationMode, isProjectorWindow } from '../store/selectors.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { enterViewMode } from '../store/view/page-actions.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import { takeWayBack } from '../store/ways-back.ts';
import { playStep } from './played-step.ts';
import { getActivePlaylist, getAdjacentItem, type ItemTarget, openItem } from './playlist.ts';
import { exitPresentationMode, isFullScreenPending, toggleFullScreen } from './presentation-exit.ts';
import { type ActiveQuestion, getActiveQuestion, REVEALED_WITHOUT_GUESS, revealAnswerWithoutGuess } from './quiz.ts';
import { loadScriptStops } from './script-stops.ts';

/**
 * Enters presentation mode, and moves through a scene with the two keys of a clicker.
 *
 * Take a scene whose stop 2 asks a question that is resolved at stop 3, its last. From stop 1, successive presses of the
 * forward key play to the question, reveal its answer, show the text of stop 3, and open the playlist's next item or
 * the closing screen. A press during playback skips to where that would pause.
 */

/** Whether the next scene is loading. Further key presses are ignored meanwhile. */
const nextScene = pageState(() => ({ isLoading: false }));

async function openOnce(target: ItemTarget): Promise<void> {
  nextScene().isLoading = true;
  // The story was the recap of the scene that ends here.
  const showPicture = (): void => updateOverlay({ showsStory: false, showsCode: false });
  await openItem(target, showPicture).finally(() => (nextScene().isLoading = false));
}

/** If a feature generated the current scene, opens the next one that it generates. */
async function openNextGeneratedScene(): Promise<void> {
  const make = findNextSceneGenerator(appStore.getState().source);
  if (make === null || nextScene().isLoading) return;
  nextScene().isLoading = true;
  await withLoadError('scene', make()).finally(() => (nextScene().isLoading = false));
}

/** Calls `present` at once, unless a feature has to ask the user first. */
export function confirmPresenting(present: () => void): void {
  const isAsking = getFeatures().some(({ askBeforePresenting }) => askBeforePresenting?.(present));
  if (!isAsking) present();
}

/** Switches to presentation mode or to the speaker view, keeping the current position. */
export function startPresenting(mode: 'presentation' | 'speaker'): void {
  appStore.getState().pause();
  enterViewMode(mode);
  if (mode === 'presentation' && !document.fullscreenElement) toggleFullScreen();
}

/**
 * Toggles presentation mode. A presentation opened by a link enters full screen first. The projector window, the
 * speaker view and embedded pages toggle only full screen.
 */
export function togglePresentationMode(): void {
  const state = appStore.getState();
  if (isEmbedded(state) || isProjectorWindow(state) || state.linkOptions.mode === 'speaker') toggleFullScreen();
  else if (!isPresentationMode(state)) confirmPresenting(() => startPresenting('presentation'));
  else if (document.fullscreenElement || isFullScreenPending()) exitPresentationMode();
  else toggleFullScreen();
}

/**
 * A key press within this many wall-clock ms of an automatic pause was meant for the playback, and would skip the stop
 * unread.
 */
const KEY_GRACE_PERIOD_MS = 350;

export function hasJustAutoPaused(): boolean {
  return performance.now() - appStore.playhead.stoppedMs <= KEY_GRACE_PERIOD_MS;
}

/** Handles an arrow key in a scene. Returns false where its stops end, and the rows of the story take over. */
export function stepByStop(direction: 1 | -1): boolean {
  const state = appStore.getState();
  const isPresenting = isPresentationMode(state);
  // A reader of an arranged playlist gets the chosen stops too, and not the rest of each run.
  const isArrangedItem = isArranged(getActivePlaylist(state)) && getAdjacentItem(state, direction) !== null;
  const leadsOn = isPresenting || isArrangedItem || getOpenSlide(state) !== null;
  if (direction === 1 && !leadsOn && isAtSceneEnd(state)) return false;

  const hasOpening = !leadsOn && getStopSelection(state.source).from === undefined;
  if (direction === -1 && hasOpening && isAtFirstStop()) playStep(() => state.seekStep(0));
  else if (direction === -1) void rewindToPreviousStop();
  else if (!isPresenting || !hasJustAutoPaused()) void advanceScene();
  return true;
}

/**
 * Advances a scene: reveals the answer to the open question, plays to the next stop or, during playback, skips there.
 * Resolves once any following scene has loaded.
 */
export async function advanceScene(): Promise<void> {
  if (nextScene().isLoading) return;
  const state = appStore.getState();
  if (!state.playing && isAtSceneEnd(state)) return openNextScene();

  const question = getActiveQuestion(state);
  if (state.playing) skipToNextStop();
  else if (question?.stage === 'asked' || question?.stage === 'running')
    revealAnswerWithoutGuess(question.stopIndex, skipToNextStop);
  else if (question?.stage === 'resolved' && hasUnreadStopText(state, question)) showStopText(question);
  else if (isNextStopImmediate(state)) playStep(() => state.jumpToStop(1));
  else state.play();

  // With reduced motion, playback starts before the skip, so that a feature can schedule an earlier pause.
  if (appStore.getState().playing && appStore.playhead.reducedMotion()) skipToNextStop();
}

/**
 * Dismisses an answer, and shows the text of its stop. An answer comes before the crashes, cuts and repairs at its
 * time, and the text of a stop at that time after them.
 */
function showStopText({ stopIndex }: ActiveQuestion): void {
  dismissAnswer(stopIndex);

  const state = appStore.getState();
  const finder = getStopFinder(state);
  if (finder.nearest(state.cursor, 1)?.stopIndex === finder.at(state.cursor)) state.jumpToStop(1);
}

/**
 * Whether the next stop is at the cursor's time. A line such as a crash or a question takes no virtual time, so
 * playback would have nothing to do.
 */
function isNextStopImmediate(state: AppState): boolean {
  return getStopFinder(state).nearest(state.cursor, 1)?.atUs === state.cursor.atUs;
}

/** Returns whether the question is resolved at a different stop whose own text has not been shown yet. */
function hasUnreadStopText(state: AppState, question: ActiveQuestion): boolean {
  const here = getStopFinder(state).at(state.cursor);
  return here !== null && here !== question.stopIndex && state.dismissedStop !== question.stopIndex;
}

/** Returns whether the scene has no further stops or answers to show. */
export function isAtSceneEnd(state: AppState): boolean {
  const question = getActiveQuestion(state);
  if (question !== null && (question.stage !== 'resolved' || hasUnreadStopText(state, question))) return false;

  const stops = getStopFinder(state).all();
  return stops.length === getRunStops(state).length && stops.every((stop) => compareCursors(stop, state.cursor) <= 0);
}

/** Opens the next generated scene or item. A presentation without one returns to its lecture, or ends. */
async function openNextScene(): Promise<void> {
  const state = appStore.getState();
  if (findNextSceneGenerator(state.source) !== null) return openNextGeneratedScene();

  const next = getAdjacentItem(state, 1);
  if (next !== null) return openOnce(next);
  if (!isPresentationMode(state)) return;

  if (state.wayBack?.reason === 'lecture') takeWayBack('lecture');
  else showClosingScreen(true);
}

// Whatever else the presenter does in the run takes the closing screen away.
watchStore(appStore, (state, before) => {
  if (!state.isAtClosingScreen || !before.isAtClosingScreen || state.runId !== before.runId) return;
  const hasMoved = compareCursors(state.cursor, before.cursor) !== 0 || state.branchId !== before.branchId;
  if (hasMoved || state.playing || !isPresentationMode(state)) showClosingScreen(false);
});

/** Jumps to where playback would pause: the question's answer or the next stop, whichever comes first. */
function skipToNextStop(): void {
  const { playUntil, jumpToStop, pause } = appStore.getState();
  pause();

  const stop = playUntil === null ? null : getStopFinder(appStore.getState()).nearest(appStore.playhead.position(), 1);
  const to = stop !== null && playUntil !== null && compareCursors(stop, playUntil) < 0 ? stop : playUntil;

  // The author may have changed the run so that it never reaches the remaining stops.
  if (to === null) jumpToStop(1, () => void openNextScene());
  else seekToCursor(to);
}

/**
 * Goes to the previous stop or, from the first stop, to the last one of the previous scene. Reopens a question there.
 */
export async function rewindToPreviousStop(): Promise<void> {
  if (nextScene().isLoading) return;
  const { dismissedStop, isAtClosingScreen, playing, pause } = appStore.getState();
  if (isAtClosingScreen) {
    showClosingScreen(false);
    return;
  }

  // If playback is still at the stop that it started from, pause there instead of going back further.
  if (playing && getStopFinder(appStore.getState()).at(appStore.playhead.position()) !== null) {
    pause();
    return;
  }

  const question = getActiveQuestion(appStore.getState());
  if (question?.stage === 'resolved' && dismissedStop === question.stopIndex) {
    showAnswerAgain();
    return;
  }

  const before = isAtFirstStop() ? getAdjacentItem(appStore.getState(), -1) : null;
  if (before !== null) {
    await openPreviousScene(before);
    reopenQuestion();
    return;
  }

  playStep(() => {
    appStore.getState().jumpToStop(-1);
    reopenQuestion();
  });
}

/** Returns whether the cursor is on the root branch, paused, with no stop before it. */
function isAtFirstStop(): boolean {
  const { branches, branchId, playing } = appStore.getState();
  const isRootBranch = branches.find(({ id }) => id === branchId)?.parent === null;
  return (
    isRootBranch && !playing && getStopFinder(appStore.getState()).nearest(appStore.playhead.position(), -1) === null
  );
}

async function openPreviousScene(before: ItemTarget): Promise<void> {
  await openOnce(before);
  await loadScriptStops(appStore.getState().scenario);
  const stops = getRunStops(appStore.getState());
  if (stops.length > 0) seekToStop(stops.length - 1);
}

function reopenQuestion(): void {
  const question = getActiveQuestion(appStore.getState());
  const { guesses } = appStore.getState();

  // Do not discard a guess that the user made, except in presentation mode, which has no "ask again" button.
  if (
    question === null ||
    (guesses[question.stopIndex] !== REVEALED_WITHOUT_GUESS && !isPresentationMode(appStore.getState()))
  )
    return;

  withdrawGuess(question.stopIndex);
}

/** Returns the stop at or before the cursor, or null. */
export function findStopAtOrBeforeCursor(): SceneStop | null {
  const state = appStore.getState();
  const cursor = appStore.playhead.position();
  const finder = getStopFinder(state);
  return finder.all().find((stop) => compareCursors(stop, cursor) === 0) ?? finder.nearest(cursor, -1);
}

/** Seeks to the stop with the given index. */
export function seekToStop(stopIndex: number): void {
  const state = appStore.getState();
  const stops = getStopFinder(state);
  const known = stops.all().length;

  const arrive = (found: SceneStop | null): void => {
    const stop = found ?? stops.all().at(-1);
    // One search covers a virtual minute and a scene can be longer, so retry as long as new stops are found.
    if (found === null && stops.all().length > known) seekToStop(stopIndex);
    else if (stop !== undefined) seekToCursor(stop);
  };

  searchRunAhead(appStore, () => findSettledStop(state, stopIndex), arrive, STOP_SEARCH_LIMIT);
}
