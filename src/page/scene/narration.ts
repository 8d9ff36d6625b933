import { lazyModule } from '#base/lazy-module.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Topic } from '#story/moment/subject.ts';
import { isQuietStep } from '#timeline/step-index.ts';
import { getCurrentRun, getRunRules, hasStops } from '../store/current-run.ts';
import { isPictureMoving } from '../store/playback/drawn-moment.ts';
import { getFixedSpeed } from '../store/playback/playback-speed.ts';
import { getStopAtCursor } from '../store/scene/scene-stops.ts';
import { currentTimeline } from '../store/selectors.ts';
import type { AppState } from '../store/types.ts';
import { isDebuggerShown } from '../store/view/pane-choice.ts';
import { FIRST_MOMENT_US } from './first-run.ts';
import { getStopFocus, parseFocus, type StopFocus } from './focus.ts';
import { isAtSceneEnd } from './presenting.ts';
import { getDisplayedQuestion } from './quiz.ts';

/** The module that writes headlines from the story. Until it has loaded, the headline describes the cluster's state. */
export const narrator = lazyModule(() => import('./narrator.ts'));

/** Above this speed, facts follow each other too fast to be read. */
const MAX_NARRATED_SPEED = 0.05;

/** Returns whether the headline tells the story's current fact. A scene has its own texts until it has ended. */
export function isNarrated(state: AppState): boolean {
  const { scenario, playing } = state;
  const { base } = getCurrentRun(state);
  if (isSmallProtocol(scenario) || base === 'recording') return false;
  if (playing && (getFixedSpeed(state) ?? 0) > MAX_NARRATED_SPEED) return false;
  return !hasStops(state) || isAtSceneEnd(state);
}

/** Returns whether the user has asked for the event at the cursor, by stepping to it, choosing it or selecting it. */
export function isEventRequested({ playing, hasStepped, isChoosing, selection, cursor }: AppState): boolean {
  return !playing && (hasStepped || isChoosing || (selection?.kind === 'event' && selection.step === cursor.step));
}

/** Returns whether the user goes from row to row. Playback that is paused rests between two events. */
export function isStepping(state: AppState): boolean {
  const { playing, glide, cursor } = state;
  const timeline = currentTimeline(state);
  const isAtEvent = cursor.atUs === timeline.index.atUs(cursor.step) && !isQuietStep(timeline, cursor.step);
  return !playing && (glide !== null || isAtEvent);
}

/** Returns what the headline tells of, which the picture then stresses. The debugger is about the current event. */
export function getTopic(state: AppState): Topic {
  const isTold = isNarrated(state) && !isAtFirstScreen(state);
  const story: Topic = isTold ? { kind: 'story', isStepping: isStepping(state) } : { kind: 'nothing' };
  if (isPictureMoving(state)) return story;

  const pointed = narrator.peek()?.findPointedStop(state);
  if (pointed !== undefined) return { kind: 'stop', stop: pointed, keepsMessages: true };
  if (isDebuggerShown(state)) return { kind: 'event' };

  const { headline } = getRunRules(state);
  if (headline === 'stop') {
    const question = getDisplayedQuestion(state);
    if (question?.stage === 'resolved') return { kind: 'answer', stop: question.json };
    const stop = getStopAtCursor(state);
    if (stop !== null) return { kind: 'stop', stop };
  }

  if (isEventRequested(state) || headline === 'event' || isSmallProtocol(state.scenario)) return { kind: 'event' };
  return story;
}

/** Returns what the ring and the table leave undimmed: the mark that a note points at, or else the stop's focus. */
export function getPictureFocus(state: AppState): StopFocus {
  const pointed = narrator.peek()?.findPointedStop(state)?.focus;
  return pointed === undefined ? getStopFocus(state) : parseFocus(pointed);
}

/**
 * Whether the first visit is still at its first screen. That shows before the story has loaded, and must not change
 * when it has.
 */
function isAtFirstScreen(state: AppState): boolean {
  const { step, atUs } = state.cursor;
  return state.firstVisit && atUs >= FIRST_MOMENT_US && currentTimeline(state).index.atUs(step) < FIRST_MOMENT_US;
}
