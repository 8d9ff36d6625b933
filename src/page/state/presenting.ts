import type { SceneRef } from '../../run/scenario/playlist.ts';
import type { SceneStop } from '../../run/timeline/stop-finder.ts';
import { isFollowing } from './audience.ts';
import { beatsOf } from './beats.ts';
import { planOf } from './branching.ts';
import { display } from './display.ts';
import { appStore } from './hooks.ts';
import { naming } from './missing.ts';
import { neighbourOf, openRef, withMode } from './playlist.ts';
import { comparePlaces, type OnQuestion, questionAt, SHOWN, showWithoutGuess } from './quiz.ts';
import { type App, currentTimeline, goTo, isEmbedded, isInRoom, lookAhead, TO_A_STOP } from './store.ts';
import { nextOf, tools } from './tool.ts';
import type { AppState } from './types.ts';

/** Whose next scene is being loaded: until it is there, an impatient press is none. */
const loading = new WeakSet<App>();

async function openOnce(app: App, ref: SceneRef): Promise<void> {
  loading.add(app);
  await openRef(app, ref).finally(() => loading.delete(app));
}

/** From a scene that a tool has made to the one that it makes next. */
export async function makeNext(app: App): Promise<void> {
  const make = nextOf(app.getState().source);
  if (make === null || loading.has(app)) return;
  loading.add(app);
  await naming('scene', make(app)).finally(() => loading.delete(app));
}

/** From the desk to the picture for a room, or to the speaker's window. The moment stays. */
export function present(mode: 'stage' | 'speaker'): void {
  appStore.getState().pause();
  appStore.setState(({ view }) => ({ view: withMode(view, mode), firstVisit: false }));
  if (mode === 'stage' && !document.fullscreenElement) toggleFullScreen();
}

export function leaveRoom(app: App): void {
  if (document.fullscreenElement) toggleFullScreen();
  if (isFollowing(app.getState())) return;
  display.setState({ blank: false, frozen: false, hand: 'none' });
  app.setState(({ view }) => ({ view: withMode(view) }));
}

/** The full screen was asked for, and the browser has not given it: not yet, or it never will. */
let isFullScreenDue = false;

export function toggleFullScreen(): void {
  isFullScreenDue = !document.fullscreenElement;
  if (!document.fullscreenEnabled) return;
  const change = isFullScreenDue ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  const given = (): void => {
    isFullScreenDue = false;
  };
  void change.then(given, () => undefined);
}

/** To the room and back. A room that was opened by a link, a second window and a frame fill the screen first. */
export function toggleRoom(app: App): void {
  const state = app.getState();
  if (isEmbedded(state) || isFollowing(state) || state.view.mode === 'speaker') toggleFullScreen();
  else if (!isInRoom(state)) present('stage');
  else if (document.fullscreenElement || isFullScreenDue) leaveRoom(app);
  else toggleFullScreen();
}

/** A press so soon after the run has come to a stop by itself was meant for the run: nobody has read the stop. In real ms. */
const TOO_SOON_MS = 350;

export function isTooSoon(app: App): boolean {
  return performance.now() - app.playhead.stoppedMs <= TOO_SOON_MS;
}

/** What the arrows do: they go from stop to stop, and from event to event where there is no stop to go to. */
export function turn(app: App, direction: 1 | -1): void {
  const state = app.getState();
  const isRoom = isInRoom(state);
  const hasStops = state.scenario.beats !== undefined;
  if (display.getState().blank) display.setState({ blank: false });
  else if (tools().some((tool) => tool.turn?.(direction))) return;
  else if (direction === -1 && !hasStops) state.stepBack();
  else if (direction === -1 && !isRoom && isAtStart(app)) state.seekStep(0);
  else if (direction === -1) void presentPrevious(app);
  else if (!hasStops || (!isRoom && isAtEnd(state))) state.stepForward();
  else if (!isRoom || !isTooSoon(app)) void presentNext(app);
}

/**
 * What comes next in a scene: show the answer to the question that is on, play to the next stop, or, while the run plays,
 * be there at once. Done when the scene that may follow is loaded.
 */
export async function presentNext(app: App): Promise<void> {
  if (loading.has(app)) return;
  const state = app.getState();
  if (!state.playing && isAtEnd(state)) return goOnWithLecture(app);
  const question = questionAt(state);
  if (state.playing) skip(app);
  else if (question?.stage === 'asked' || question?.stage === 'running') showWithoutGuess(app, question.beat);
  else if (question?.stage === 'resolved' && hasOwnWords(state, question)) app.setState({ told: question.beat });
  else state.play();
  if (app.getState().playing && app.playhead.reducedMotion()) skip(app);
}

/** Whether a question is resolved at another stop, which still has to say what it has to say. */
function hasOwnWords(state: AppState, question: OnQuestion): boolean {
  const here = beatsOf(state).at(state.cursor);
  return here !== null && here !== question.beat && state.told !== question.beat;
}

/** Whether the scene has nothing more to say. */
export function isAtEnd(state: AppState): boolean {
  const question = questionAt(state);
  if (question !== null && (question.stage !== 'resolved' || hasOwnWords(state, question))) return false;
  const stops = beatsOf(state).all();
  return (
    stops.length === (state.scenario.beats?.length ?? 0) &&
    stops.every((stop) => comparePlaces(stop, state.cursor) <= 0)
  );
}

/** From the last stop of a scene to the one that follows in its playlist; nowhere where none does. */
async function goOnWithLecture(app: App): Promise<void> {
  const { source } = app.getState();
  if (nextOf(source) !== null) return makeNext(app);
  const next = neighbourOf(app.getState(), 1);
  if (next === null) app.getState().play();
  else await openOnce(app, next);
}

/** To where play would stop: a question's answer, or the next stop, whichever comes first. */
function skip(app: App): void {
  const { playUntil, jumpBeat, pause } = app.getState();
  pause();
  const stop = playUntil === null ? null : beatsOf(app.getState()).nearest(app.playhead.position(), 1);
  const to = stop !== null && playUntil !== null && comparePlaces(stop, playUntil) < 0 ? stop : playUntil;
  if (to === null) jumpBeat(1);
  else goTo(app, to);
}

/** Back to the stop before, at the first one to the last of the scene before; a question there is open again. */
export async function presentPrevious(app: App): Promise<void> {
  if (loading.has(app)) return;
  const { told, playing, pause } = app.getState();
  // It has just begun to play on: there it stays.
  if (playing && beatsOf(app.getState()).at(app.playhead.position()) !== null) {
    pause();
    return;
  }
  const question = questionAt(app.getState());
  if (question?.stage === 'resolved' && told === question.beat) {
    app.setState({ told: null });
    return;
  }
  const before = isAtStart(app) ? neighbourOf(app.getState(), -1) : null;
  if (before !== null) await goBackInLecture(app, before);
  else app.getState().jumpBeat(-1);
  reopenQuestion(app);
}

/** Whether no stop of the scene's own run lies before. */
function isAtStart(app: App): boolean {
  const { branches, branchId, playing } = app.getState();
  const isOwnRun = branches.find(({ id }) => id === branchId)?.parent === null;
  return isOwnRun && !playing && beatsOf(app.getState()).nearest(app.playhead.position(), -1) === null;
}

async function goBackInLecture(app: App, before: SceneRef): Promise<void> {
  await openOnce(app, before);
  const beats = app.getState().scenario.beats ?? [];
  if (beats.length > 0) goToBeat(app, beats.length - 1);
}

function reopenQuestion(app: App): void {
  const question = questionAt(app.getState());
  const { guesses } = app.getState();
  // A reader's own answer stays. A room has no button that asks again.
  if (question === null || (guesses[question.beat] !== SHOWN && !isInRoom(app.getState()))) return;
  const { [question.beat]: _, ...others } = guesses;
  app.setState({ guesses: others, told: null });
}

/** The stop at or before the cursor, in the scene's own run: where one was before improvising. */
export function lastStop(app: App): SceneStop | null {
  const state = app.getState();
  const cursor = app.playhead.position();
  const finder = beatsOf(state);
  return (
    finder.all().find((stop) => stop.step === cursor.step && stop.atUs === cursor.atUs) ?? finder.nearest(cursor, -1)
  );
}

/** From a what-if to the moment at which it left the scene; in the scene itself to its last stop. */
export function backToScene(app: App): void {
  const plan = planOf(app.getState());
  if (plan !== null) app.getState().switchBranch(plan.id);
  else if (app.getState().scenario.beats !== undefined) goTo(app, lastStop(app) ?? { step: 0, atUs: 0 });
}

/** Goes to a stop by its number. */
export function goToBeat(app: App, beat: number): void {
  const beats = beatsOf(app.getState());
  const known = beats.all().length;
  // A stop at a time is only settled when all of that time has been played.
  const isSettled = (stop: SceneStop): boolean => stop.atUs < currentTimeline(app.getState()).nextAtUs;
  const find = (): SceneStop | null => beats.all().find((stop) => stop.beat === beat && isSettled(stop)) ?? null;
  const arrive = (found: SceneStop | null): void => {
    const stop = found ?? beats.all().at(-1);
    // The search gives up after a minute, but a scene may take longer from its first stop to its last.
    if (found === null && beats.all().length > known) goToBeat(app, beat);
    else if (stop !== undefined) goTo(app, stop);
  };
  lookAhead(app, find, arrive, TO_A_STOP);
}
