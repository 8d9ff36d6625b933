import type { SceneRef } from '../../run/scenario/playlist.ts';
import type { SceneStop } from '../../run/timeline/stop-finder.ts';
import { isAudienceWindow } from './audience.ts';
import { findOriginalSceneBranch } from './branching.ts';
import { appStore } from './hooks.ts';
import { getAdjacentScene, openSceneByRef, withViewMode } from './playlist.ts';
import { overlayStore } from './presentation-overlay.ts';
import {
  type ActiveQuestion,
  compareCursors,
  getActiveQuestion,
  REVEALED_WITHOUT_GUESS,
  revealAnswerWithoutGuess,
} from './quiz.ts';
import { withLoadError } from './resource-loading.ts';
import { getStopFinder } from './scene-stops.ts';
import {
  type App,
  currentTimeline,
  isEmbedded,
  isPresentationMode,
  STOP_SEARCH_LIMIT,
  searchRunAhead,
  seekToCursor,
} from './store.ts';
import { findNextSceneGenerator, getTools } from './tool.ts';
import type { AppState } from './types.ts';

/** Apps that are loading their next scene. Further key presses are ignored until it has loaded. */
const loading = new WeakSet<App>();

async function openOnce(app: App, ref: SceneRef): Promise<void> {
  loading.add(app);
  await openSceneByRef(app, ref).finally(() => loading.delete(app));
}

/** If a tool generated the current scene, opens the next one that it generates. */
export async function openNextGeneratedScene(app: App): Promise<void> {
  const make = findNextSceneGenerator(app.getState().source);
  if (make === null || loading.has(app)) return;
  loading.add(app);
  await withLoadError('scene', make(app)).finally(() => loading.delete(app));
}

/** Switches to presentation mode or to the speaker view, keeping the current position. */
export function startPresenting(mode: 'stage' | 'speaker'): void {
  appStore.getState().pause();
  appStore.setState(({ view }) => ({ view: withViewMode(view, mode), firstVisit: false }));
  if (mode === 'stage' && !document.fullscreenElement) toggleFullScreen();
}

export function exitPresentationMode(app: App): void {
  if (document.fullscreenElement) toggleFullScreen();
  if (isAudienceWindow(app.getState())) return;
  overlayStore.setState({ blank: false, frozen: false, hand: 'none' });
  app.setState(({ view }) => ({ view: withViewMode(view) }));
}

/** True if full screen was requested and has not been granted, whether still pending or denied. */
let isFullScreenPending = false;

export function toggleFullScreen(): void {
  isFullScreenPending = !document.fullscreenElement;
  if (!document.fullscreenEnabled) return;
  const change = isFullScreenPending ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  const onGranted = (): void => {
    isFullScreenPending = false;
  };
  void change.then(onGranted, () => undefined);
}

/**
 * Toggles presentation mode. A presentation opened by a link enters full screen first. The audience window, the speaker
 * view and embedded pages toggle only full screen.
 */
export function togglePresentationMode(app: App): void {
  const state = app.getState();
  if (isEmbedded(state) || isAudienceWindow(state) || state.view.mode === 'speaker') toggleFullScreen();
  else if (!isPresentationMode(state)) startPresenting('stage');
  else if (document.fullscreenElement || isFullScreenPending) exitPresentationMode(app);
  else toggleFullScreen();
}

/**
 * A key press within this many wall-clock ms of an automatic pause was meant for the playback, and would skip the stop
 * unread.
 */
const KEY_GRACE_PERIOD_MS = 350;

export function hasJustAutoPaused(app: App): boolean {
  return performance.now() - app.playhead.stoppedMs <= KEY_GRACE_PERIOD_MS;
}

/** Handles the arrow keys: moves to the adjacent stop, or to the adjacent event if there is no such stop. */
export function navigateByArrowKey(app: App, direction: 1 | -1): void {
  const state = app.getState();
  const isPresenting = isPresentationMode(state);
  const hasStops = state.scenario.beats !== undefined;
  if (overlayStore.getState().blank) overlayStore.setState({ blank: false });
  else if (getTools().some((tool) => tool.onArrowKey?.(direction))) return;
  else if (direction === -1 && !hasStops) state.stepBack();
  else if (direction === -1 && !isPresenting && isAtFirstStop(app)) state.seekStep(0);
  else if (direction === -1) void rewindToPreviousStop(app);
  else if (!hasStops || (!isPresenting && isAtSceneEnd(state))) state.stepForward();
  else if (!isPresenting || !hasJustAutoPaused(app)) void advanceScene(app);
}

/**
 * Advances a scene: reveals the answer to the open question, plays to the next stop or, during playback, skips there.
 * Resolves once any following scene has loaded.
 */
export async function advanceScene(app: App): Promise<void> {
  if (loading.has(app)) return;
  const state = app.getState();
  if (!state.playing && isAtSceneEnd(state)) return openNextScene(app);
  const question = getActiveQuestion(state);
  if (state.playing) skipToNextStop(app);
  else if (question?.stage === 'asked' || question?.stage === 'running') revealAnswerWithoutGuess(app, question.beat);
  else if (question?.stage === 'resolved' && hasUnreadStopText(state, question)) app.setState({ told: question.beat });
  else state.play();
  if (app.getState().playing && app.playhead.reducedMotion()) skipToNextStop(app);
}

/** Returns whether the question is resolved at a different stop whose own text has not been shown yet. */
function hasUnreadStopText(state: AppState, question: ActiveQuestion): boolean {
  const here = getStopFinder(state).at(state.cursor);
  return here !== null && here !== question.beat && state.told !== question.beat;
}

/** Returns whether the scene has no further stops or answers to show. */
export function isAtSceneEnd(state: AppState): boolean {
  const question = getActiveQuestion(state);
  if (question !== null && (question.stage !== 'resolved' || hasUnreadStopText(state, question))) return false;
  const stops = getStopFinder(state).all();
  return (
    stops.length === (state.scenario.beats?.length ?? 0) &&
    stops.every((stop) => compareCursors(stop, state.cursor) <= 0)
  );
}

/** Opens the next generated or playlist scene. If there is none, resumes playback. */
async function openNextScene(app: App): Promise<void> {
  const { source } = app.getState();
  if (findNextSceneGenerator(source) !== null) return openNextGeneratedScene(app);
  const next = getAdjacentScene(app.getState(), 1);
  if (next === null) app.getState().play();
  else await openOnce(app, next);
}

/** Jumps to where playback would pause: the question's answer or the next stop, whichever comes first. */
function skipToNextStop(app: App): void {
  const { playUntil, jumpBeat, pause } = app.getState();
  pause();
  const stop = playUntil === null ? null : getStopFinder(app.getState()).nearest(app.playhead.position(), 1);
  const to = stop !== null && playUntil !== null && compareCursors(stop, playUntil) < 0 ? stop : playUntil;
  if (to === null) jumpBeat(1);
  else seekToCursor(app, to);
}

/**
 * Goes to the previous stop or, from the first stop, to the last one of the previous scene. Reopens a question there.
 */
export async function rewindToPreviousStop(app: App): Promise<void> {
  if (loading.has(app)) return;
  const { told, playing, pause } = app.getState();
  // Playback has only just left a stop, so pause there.
  if (playing && getStopFinder(app.getState()).at(app.playhead.position()) !== null) {
    pause();
    return;
  }
  const question = getActiveQuestion(app.getState());
  if (question?.stage === 'resolved' && told === question.beat) {
    app.setState({ told: null });
    return;
  }
  const before = isAtFirstStop(app) ? getAdjacentScene(app.getState(), -1) : null;
  if (before !== null) await openPreviousScene(app, before);
  else app.getState().jumpBeat(-1);
  reopenQuestion(app);
}

/** Returns whether the cursor is on the root branch, paused, with no stop before it. */
function isAtFirstStop(app: App): boolean {
  const { branches, branchId, playing } = app.getState();
  const isOwnRun = branches.find(({ id }) => id === branchId)?.parent === null;
  return isOwnRun && !playing && getStopFinder(app.getState()).nearest(app.playhead.position(), -1) === null;
}

async function openPreviousScene(app: App, before: SceneRef): Promise<void> {
  await openOnce(app, before);
  const beats = app.getState().scenario.beats ?? [];
  if (beats.length > 0) seekToStop(app, beats.length - 1);
}

function reopenQuestion(app: App): void {
  const question = getActiveQuestion(app.getState());
  const { guesses } = app.getState();
  // Keep a reader's own answer. Presentation mode always reopens, because it has no "ask again" button.
  if (question === null || (guesses[question.beat] !== REVEALED_WITHOUT_GUESS && !isPresentationMode(app.getState())))
    return;
  const { [question.beat]: _, ...others } = guesses;
  app.setState({ guesses: others, told: null });
}

/** Returns the stop at or before the cursor, or null. */
export function findStopAtOrBeforeCursor(app: App): SceneStop | null {
  const state = app.getState();
  const cursor = app.playhead.position();
  const finder = getStopFinder(state);
  return (
    finder.all().find((stop) => stop.step === cursor.step && stop.atUs === cursor.atUs) ?? finder.nearest(cursor, -1)
  );
}

/** Returns from a branch to the point where it left the scene. In the scene itself, returns to the latest stop. */
export function returnToOriginalScene(app: App): void {
  const original = findOriginalSceneBranch(app.getState());
  if (original !== null) app.getState().switchBranch(original.id);
  else if (app.getState().scenario.beats !== undefined)
    seekToCursor(app, findStopAtOrBeforeCursor(app) ?? { step: 0, atUs: 0 });
}

/** Seeks to the stop with the given index. */
export function seekToStop(app: App, beat: number): void {
  const beats = getStopFinder(app.getState());
  const known = beats.all().length;
  // A stop at a given time is final only once all steps at that time have been simulated.
  const isSettled = (stop: SceneStop): boolean => stop.atUs < currentTimeline(app.getState()).nextAtUs;
  const find = (): SceneStop | null => beats.all().find((stop) => stop.beat === beat && isSettled(stop)) ?? null;
  const arrive = (found: SceneStop | null): void => {
    const stop = found ?? beats.all().at(-1);
    // One search covers a virtual minute and a scene can be longer, so retry as long as new stops are found.
    if (found === null && beats.all().length > known) seekToStop(app, beat);
    else if (stop !== undefined) seekToCursor(app, stop);
  };
  searchRunAhead(app, find, arrive, STOP_SEARCH_LIMIT);
}
