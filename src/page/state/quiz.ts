import { type CorrectAnswer, evaluateQuestion, isGuessCorrect } from '../../run/questions/answer.ts';
import { type ParsedQuestion, parseQuestionOfStop } from '../../run/questions/question.ts';
import type { Scenario, StopJson } from '../../run/scenario/types.ts';
import type { SceneStop } from '../../run/timeline/stop-finder.ts';
import { saveAnswerResult } from './answers.ts';
import { findOriginalSceneBranch } from './branching.ts';
import { createTimeline } from './engine.ts';
import { findStopByIndex, getRevealFinder, getStopFinder } from './scene-stops.ts';
import { toScenarioWithActions } from './session.ts';
import {
  type App,
  currentBranch,
  currentTimeline,
  isEmbedded,
  STOP_SEARCH_LIMIT,
  searchRunAhead,
  seekToCursor,
  simulateUntilFound,
} from './store.ts';
import { findNextSceneGenerator, getTools } from './tool.ts';
import type { AppState, GuessesByStop, RunCursor } from './types.ts';

/** A question is asked, then the run goes to where it is decided, and there it is resolved. */
type QuestionStage = 'asked' | 'running' | 'resolved';

/** The question that is on, and how far it is. */
export interface ActiveQuestion {
  readonly beat: number;
  readonly stage: QuestionStage;
}

function runToCompletion<T>(search: Generator<number, T>): T {
  let next = search.next();
  while (next.done !== true) next = search.next();
  return next.value;
}

/** Where a question is decided; the run is played on as far as needed. Null when that moment does not come. */
function findRevealStop(state: AppState, beat: number): SceneStop | null {
  return runToCompletion(
    simulateUntilFound(currentTimeline(state), () => findStopByIndex(getRevealFinder(state), beat)),
  );
}

/** The same for somebody who waits: a long way shows progress, and can be stopped. */
function withRevealStop(app: App, beat: number, callback: (stop: SceneStop | null) => void): void {
  searchRunAhead(app, () => findStopByIndex(getRevealFinder(app.getState()), beat), callback, STOP_SEARCH_LIMIT);
}

/** The question at the cursor, or the one whose run is on its way there; null when there is none. */
export function getActiveQuestion(state: AppState): ActiveQuestion | null {
  const { beats = [] } = state.scenario;
  if (!beats.some(({ question }) => question !== undefined)) return null;
  const { cursor, guesses } = state;
  if (!state.playing) {
    const here = getStopFinder(state).at(cursor);
    if (here !== null && beats[here]?.question !== undefined) return { beat: here, stage: getStageAtStop(state, here) };
  }
  for (const beat of Object.keys(guesses)
    .map(Number)
    .sort((a, b) => b - a)) {
    const stop = findStopByIndex(getRevealFinder(state), beat);
    const asked = findStopByIndex(getStopFinder(state), beat);
    if (asked === null || compareCursors(asked, cursor) > 0) continue;
    if (stop === null || compareCursors(cursor, stop) < 0) return { beat, stage: 'running' };
    return compareCursors(cursor, stop) === 0 ? { beat, stage: 'resolved' } : null;
  }
  return null;
}

export interface DisplayedQuestion extends ActiveQuestion {
  readonly json: StopJson;
}

/** The question on show, with the stop that asks it. Once its answer has been told, the stop where it was decided speaks. */
export function getDisplayedQuestion(state: AppState): DisplayedQuestion | null {
  const active = getActiveQuestion(state);
  const json = active === null ? undefined : state.scenario.beats?.[active.beat];
  if (active === null || json === undefined) return null;
  return active.stage === 'resolved' && (state.told === active.beat || state.playing) ? null : { ...active, json };
}

/** Whether a question waits for its answer. The picture then leaves out the marks that would give it away. */
export function isAwaitingAnswer(state: AppState): boolean {
  return getActiveQuestion(state)?.stage === 'asked';
}

function getStageAtStop(state: AppState, beat: number): QuestionStage {
  if (state.guesses[beat] === undefined) return 'asked';
  return state.scenario.beats?.[beat]?.reveal === undefined ? 'resolved' : 'running';
}

/** Negative: `a` comes before `b` in the run. */
export function compareCursors(a: RunCursor, b: RunCursor): number {
  return a.step !== b.step ? a.step - b.step : a.atUs - b.atUs;
}

/** All stops of a scene that its run reaches, in their order; the run is played as far as needed. */
export function findAllSceneStops(scene: AppState): readonly SceneStop[] {
  const count = scene.scenario.beats?.length ?? 0;
  const finder = getStopFinder(scene);
  runToCompletion(simulateUntilFound(currentTimeline(scene), () => (finder.all().length < count ? null : true)));
  return finder.all();
}

/** What a beat asks. It has been read before the scenario was opened. */
function parseStopQuestion(state: AppState, beat: StopJson): ParsedQuestion | null {
  return parseQuestionOfStop(beat, currentTimeline(state).spec.servers);
}

/** What is right about the question of a beat, in the run on show; null when this run does not decide it. */
export function computeCorrectAnswer(state: AppState, beat: number): CorrectAnswer | null {
  const json = state.scenario.beats?.[beat];
  const resolved = findRevealStop(state, beat);
  // Only now: where it is asked is found when the run has been played as far as that.
  const asked = findStopByIndex(getStopFinder(state), beat);
  const question = json === undefined ? null : parseStopQuestion(state, json);
  if (question === null || asked === null || resolved === null) return null;
  return evaluateQuestion(currentTimeline(state), question, asked.step, resolved.step);
}

/**
 * The scene by itself, as its link opens it: without branches and without what was done to the cluster since. Of a scene
 * that somebody is writing, what was done is a part.
 */
export function withUnmodifiedScene(state: AppState): AppState {
  const isReady = state.source.kind === 'scene' || findNextSceneGenerator(state.source) !== null;
  // In a what-if the stops rest on the branch that was left.
  const { beats = state.scenario.beats } = findOriginalSceneBranch(state) ?? {};
  const scenario = { ...state.scenario, ...(beats !== undefined && { beats }) };
  return withReplacedScenario(state, isReady ? scenario : toScenarioWithActions(scenario, currentTimeline(state)));
}

/** The same page with nothing but another scenario on show. */
export function withReplacedScenario(state: AppState, scenario: Scenario): AppState {
  return { ...state, scenario, branches: [{ ...currentBranch(state), timeline: createTimeline(scenario) }] };
}

/** Commits to an answer, and lets the run go to where it is decided. */
export function submitGuess(app: App, beat: number, guessed: GuessesByStop[number]): void {
  withRevealStop(app, beat, (stop) => {
    recordGuess(app, beat, guessed, stop && computeCorrectAnswer(app.getState(), beat));
    playToReveal(app, stop);
  });
}

function recordGuess(app: App, beat: number, guessed: GuessesByStop[number], answer: CorrectAnswer | null): void {
  const state = app.getState();
  const { source } = state;
  if (source.kind === 'scene' && answer !== null && !isEmbedded(state)) {
    saveAnswerResult(source.id, source.variant, beat, isGuessCorrect(answer, guessed));
  }
  if (answer !== null) for (const { onAnswered } of getTools()) onAnswered?.(source, isGuessCorrect(answer, guessed));
  app.setState({ guesses: { ...state.guesses, [beat]: guessed } });
}

/** Stands for a guess where the answer was shown to a room that had made its own. */
export const REVEALED_WITHOUT_GUESS = -1;

/** Shows what is so although nobody has answered here. */
export function revealAnswerWithoutGuess(app: App, beat: number): void {
  withRevealStop(app, beat, (stop) => {
    const { guesses } = app.getState();
    if (guesses[beat] === undefined) app.setState({ guesses: { ...guesses, [beat]: REVEALED_WITHOUT_GUESS } });
    playToReveal(app, stop);
  });
}

/** Plays to where a question is decided. */
function playToReveal(app: App, stop: SceneStop | null): void {
  const cursor = app.playhead.settle();
  if (stop === null || compareCursors(stop, cursor) <= 0) return;
  app.getState().play();
  app.setState({ playUntil: { step: stop.step, atUs: stop.atUs } });
}

/** Forgets the answer to a question, and goes back to where it is asked. */
export function resetQuestion(app: App, beat: number): void {
  const state = app.getState();
  const { [beat]: _, ...guesses } = state.guesses;
  const asked = findStopByIndex(getStopFinder(state), beat);
  app.setState({ guesses, told: null });
  if (asked !== null) seekToCursor(app, asked);
}

/** What the key of a number does: it gives that answer to the question that is on. Null where there is none such. */
export function getAnswerKeyHandler(app: App, number: number): (() => void) | null {
  const state = app.getState();
  const active = getActiveQuestion(state);
  if (active?.stage !== 'asked') return null;
  const choice = state.scenario.beats?.[active.beat]?.choices?.[number - 1];
  return choice === undefined ? null : () => submitGuess(app, active.beat, number - 1);
}
