import type { CorrectAnswer, RunStop } from '#analysis/questions/answer.ts';
import { isGuessCorrect } from '#analysis/questions/guess.ts';
import { runToCompletion } from '#base/job.ts';
import { type Scenario, withStops } from '#scenario/types.ts';
import { compareCursors, type SceneStop } from '#timeline/stop-finder.ts';
import { getBranchScenario } from '../store/branches/branching.ts';
import { toScenarioWithActions } from '../store/branches/scenario-actions.ts';
import { findOriginalSceneBranch, getCurrentBranch, getCurrentRun } from '../store/current-run.ts';
import { findNextSceneGenerator, getFeatures } from '../store/feature.ts';
import { searchRunAhead } from '../store/navigation-actions.ts';
import { createTimeline } from '../store/new-place.ts';
import { STOP_SEARCH_LIMIT, simulateUntilFound } from '../store/playback/look-ahead.ts';
import { runAnalysis } from '../store/run-analysis.ts';
import { schedulePause, storeGuess, withdrawGuess } from '../store/scene/scene-actions.ts';
import { findRevealByIndex, findStopByIndex, getRunStops, getStopFinder } from '../store/scene/scene-stops.ts';
import { findStopList } from '../store/scene/stop-list.ts';
import { skipsQuestions, toSceneStopIndex, withAllStops } from '../store/scene/stop-selection.ts';
import { currentTimeline, isEmbedded } from '../store/selectors.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import type { AppState, GuessesByStop } from '../store/types.ts';
import { saveAnswerResult } from './answers.ts';

/** A question is 'asked', then 'running' while the run plays to the reveal, and 'resolved' once it is there. */
type QuestionStage = 'asked' | 'running' | 'resolved';

/** The active question: the index of the stop that asks it, and its stage. */
export interface ActiveQuestion {
  readonly stopIndex: number;
  readonly stage: QuestionStage;
}

/** Returns where a question is answered, extending the run as needed. Null if the run never gets there. */
function findRevealStop(state: AppState, stopIndex: number): SceneStop | null {
  return runToCompletion(simulateUntilFound(currentTimeline(state), () => findRevealByIndex(state, stopIndex)));
}

/** Time-sliced version of `findRevealStop`: a long search shows progress and can be cancelled. */
function withRevealStop(stopIndex: number, callback: (stop: SceneStop | null) => void): void {
  searchRunAhead(appStore, () => findRevealByIndex(appStore.getState(), stopIndex), callback, STOP_SEARCH_LIMIT);
}

/** Returns the question at the cursor, or the one whose reveal the run is heading for. Null if there is none. */
export function getActiveQuestion(state: AppState): ActiveQuestion | null {
  const stops = getRunStops(state);
  if (!stops.some(({ question }) => question !== undefined)) return null;

  const { cursor, guesses } = state;
  if (!state.playing) {
    const here = getStopFinder(state).at(cursor);
    if (here !== null && stops[here]?.question !== undefined)
      return { stopIndex: here, stage: getStageAtStop(state, here) };
  }

  for (const stopIndex of Object.keys(guesses)
    .map(Number)
    .sort((a, b) => b - a)) {
    const stop = findRevealByIndex(state, stopIndex);
    const asked = findStopByIndex(getStopFinder(state), stopIndex);
    if (asked === null || compareCursors(asked, cursor) > 0) continue;
    if (stop === null || compareCursors(cursor, stop) < 0) return { stopIndex, stage: 'running' };
    return compareCursors(cursor, stop) === 0 ? { stopIndex, stage: 'resolved' } : null;
  }
  return null;
}

export interface DisplayedQuestion extends ActiveQuestion {
  readonly json: RunStop;
}

/**
 * Returns the displayed question and its stop. Null once the answer is dismissed, so that the reveal stop's text shows. A
 * skipped question shows only its answer.
 */
export function getDisplayedQuestion(state: AppState): DisplayedQuestion | null {
  const active = getActiveQuestion(state);
  const json = active === null ? undefined : getRunStops(state)[active.stopIndex];
  if (active === null || json === undefined) return null;
  if (active.stage !== 'resolved' && skipsQuestions(state)) return null;
  return active.stage === 'resolved' && (state.dismissedStop === active.stopIndex || state.playing)
    ? null
    : { ...active, json };
}

/** Returns whether the scene is paused at time 0 with no question shown. Step 0 alone could also be its first stop. */
export function isAtSceneStart(state: AppState): boolean {
  return state.cursor.step === 0 && state.cursor.atUs === 0 && !state.playing && getDisplayedQuestion(state) === null;
}

/** Returns the stop whose question awaits an answer, or null. It stays open until a step away from it has been played. */
export function findOpenQuestion(state: AppState): number | null {
  const question = getActiveQuestion(state);
  if (question?.stage === 'asked') return question.stopIndex;
  return state.glide === null ? null : findOpenQuestion({ ...state, cursor: state.glide.from, glide: null });
}

/** Returns whether a question awaits an answer. The picture then hides the marks that would give it away. */
export function isAwaitingAnswer(state: AppState): boolean {
  return findOpenQuestion(state) !== null;
}

/** Returns whether an unanswered question lies at or after the cursor. The run's future would give its answer away. */
export function isQuestionAhead(state: AppState): boolean {
  const { cursor, guesses } = state;
  return getRunStops(state).some(({ question }, stopIndex) => {
    if (question === undefined || guesses[stopIndex] !== undefined) return false;
    const stop = findStopByIndex(getStopFinder(state), stopIndex);
    return stop === null || compareCursors(stop, cursor) >= 0;
  });
}

function getStageAtStop(state: AppState, stopIndex: number): QuestionStage {
  if (state.guesses[stopIndex] === undefined) return 'asked';
  if (getRunStops(state)[stopIndex]?.reveal === undefined) return 'resolved';

  // Editing a scene's actions can move the reveal before its question. The question is then resolved immediately.
  const reveal = findRevealByIndex(state, stopIndex);
  return reveal !== null && compareCursors(reveal, state.cursor) <= 0 ? 'resolved' : 'running';
}

/** Returns all stops that a scene's run reaches, in order, extending the run as needed. */
export function findAllSceneStops(scene: AppState): readonly SceneStop[] {
  const count = getRunStops(scene).length;
  const finder = getStopFinder(scene);
  runToCompletion(simulateUntilFound(currentTimeline(scene), () => (finder.all().length < count ? null : true)));
  return finder.all();
}

/** Returns the correct answer to a stop's question in the current run, or null if this run does not determine it. */
export function computeCorrectAnswer(state: AppState, stopIndex: number): CorrectAnswer | null {
  const json = getRunStops(state)[stopIndex];
  if (json?.key !== undefined) return json.key;

  const resolved = findRevealStop(state, stopIndex);
  // Must come after the reveal search, which extends the run far enough for this stop to be found.
  const asked = findStopByIndex(getStopFinder(state), stopIndex);
  if (json === undefined || asked === null || resolved === null) return null;

  return runAnalysis.get().evaluateStop(currentTimeline(state), json, asked.step, resolved.step);
}

/**
 * Returns the state with only the scene as its link opens it: with all stops, and without branches or user actions. For a scene being
 * authored, the user's actions are part of it.
 */
export function withUnmodifiedScene(shown: AppState): AppState {
  const state = withAllStops(shown);
  const { base, original } = getCurrentRun(state);
  if (base === 'script') {
    const script = original === null ? state.scenario : getBranchScenario(state, original);
    // That is how a reader gets a script: as a scene, without its text.
    return { ...withReplacedScenario(state, script), source: { kind: 'link' }, scriptDraft: null };
  }

  const isReady = ['scene', 'own'].includes(state.source.kind) || findNextSceneGenerator(state.source) !== null;
  // After branching, the stops are stored on the original branch.
  const stops = findOriginalSceneBranch(state)?.stops ?? findStopList(state.scenario);
  const scenario = stops === undefined ? { ...state.scenario } : withStops(state.scenario, stops);
  return withReplacedScenario(state, isReady ? scenario : toScenarioWithActions(scenario, currentTimeline(state)));
}

/** Returns a copy of the state that has only the given scenario, on a single branch. */
export function withReplacedScenario(state: AppState, scenario: Scenario): AppState {
  return {
    ...state,
    scenario,
    branches: [{ ...getCurrentBranch(state), timeline: createTimeline(scenario) }],
  };
}

/** Records the user's guess and plays the run to the reveal. */
export function submitGuess(stopIndex: number, guessed: GuessesByStop[number]): void {
  withRevealStop(stopIndex, (stop) => {
    recordGuess(stopIndex, guessed, stop && computeCorrectAnswer(appStore.getState(), stopIndex));
    playToReveal(stop);
  });
}

function recordGuess(stopIndex: number, guessed: GuessesByStop[number], answer: CorrectAnswer | null): void {
  const state = appStore.getState();
  const { source } = state;
  if (source.kind === 'scene' && answer !== null && !isEmbedded(state)) {
    saveAnswerResult(source.id, source.variant, toSceneStopIndex(state, stopIndex), isGuessCorrect(answer, guessed));
  }
  if (answer !== null)
    for (const { onAnswered } of getFeatures()) onAnswered?.(source, isGuessCorrect(answer, guessed));
  storeGuess(stopIndex, guessed);
}

/** Stored in place of a guess when the answer was revealed without one, for example to an audience. */
export const REVEALED_WITHOUT_GUESS = -1;

/** Plays the run to the reveal without requiring a guess. Calls `onUnreached` if the run never gets there. */
export function revealAnswerWithoutGuess(stopIndex: number, onUnreached?: () => void): void {
  withRevealStop(stopIndex, (stop) => {
    const { guesses } = appStore.getState();
    if (guesses[stopIndex] === undefined) storeGuess(stopIndex, REVEALED_WITHOUT_GUESS);
    if (stop === null) onUnreached?.();
    else playToReveal(stop);
  });
}

/** Plays until the stop at which the question is answered. */
function playToReveal(stop: SceneStop | null): void {
  const cursor = appStore.playhead.settle();
  if (stop === null || compareCursors(stop, cursor) <= 0) return;
  appStore.getState().play();
  schedulePause(stop);
}

/** Clears the guess and returns to the stop that asks the question. */
export function resetQuestion(stopIndex: number): void {
  const state = appStore.getState();
  const asked = findStopByIndex(getStopFinder(state), stopIndex);
  withdrawGuess(stopIndex);
  if (asked !== null) seekToCursor(asked);
}

/**
 * Returns a handler that submits the given 1-based choice for the open question, or null if there is no such choice.
 */
export function getAnswerKeyHandler(number: number): (() => void) | null {
  const state = appStore.getState();
  const active = getDisplayedQuestion(state);
  if (active?.stage !== 'asked') return null;
  const choice = getRunStops(state)[active.stopIndex]?.choices?.[number - 1];
  return choice === undefined ? null : () => submitGuess(active.stopIndex, number - 1);
}
