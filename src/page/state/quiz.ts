import { type CorrectAnswer, evaluateQuestion, isGuessCorrect } from '../../run/questions/answer.ts';
import { type ParsedQuestion, parseQuestionOfStop } from '../../run/questions/question.ts';
import type { Scenario, StopJson } from '../../run/scenario/types.ts';
import type { SceneStop } from '../../run/timeline/stop-finder.ts';
import { keepAnswer } from './answers.ts';
import { beatsOf, revealsOf, stopOf } from './beats.ts';
import { planOf } from './branching.ts';
import { runOf } from './engine.ts';
import { scenarioOf } from './session.ts';
import {
  type App,
  currentBranch,
  currentTimeline,
  goTo,
  isEmbedded,
  lookAhead,
  playUntil,
  TO_A_STOP,
} from './store.ts';
import { nextOf, tools } from './tool.ts';
import type { AppState, Cursor, Guesses } from './types.ts';

/** A question is asked, then the run goes to where it is decided, and there it is resolved. */
type Stage = 'asked' | 'running' | 'resolved';

/** The question that is on, and how far it is. */
export interface OnQuestion {
  readonly beat: number;
  readonly stage: Stage;
}

function atOnce<T>(search: Generator<number, T>): T {
  let next = search.next();
  while (next.done !== true) next = search.next();
  return next.value;
}

/** Where a question is decided; the run is played on as far as needed. Null when that moment does not come. */
function resolvedAt(state: AppState, beat: number): SceneStop | null {
  return atOnce(playUntil(currentTimeline(state), () => stopOf(revealsOf(state), beat)));
}

/** The same for somebody who waits: a long way shows progress, and can be stopped. */
function whenResolved(app: App, beat: number, goOn: (stop: SceneStop | null) => void): void {
  lookAhead(app, () => stopOf(revealsOf(app.getState()), beat), goOn, TO_A_STOP);
}

/** The question at the cursor, or the one whose run is on its way there; null when there is none. */
export function questionAt(state: AppState): OnQuestion | null {
  const { beats = [] } = state.scenario;
  if (!beats.some(({ question }) => question !== undefined)) return null;
  const { cursor, guesses } = state;
  if (!state.playing) {
    const here = beatsOf(state).at(cursor);
    if (here !== null && beats[here]?.question !== undefined) return { beat: here, stage: stageHere(state, here) };
  }
  for (const beat of Object.keys(guesses)
    .map(Number)
    .sort((a, b) => b - a)) {
    const stop = stopOf(revealsOf(state), beat);
    const asked = stopOf(beatsOf(state), beat);
    if (asked === null || comparePlaces(asked, cursor) > 0) continue;
    if (stop === null || comparePlaces(cursor, stop) < 0) return { beat, stage: 'running' };
    return comparePlaces(cursor, stop) === 0 ? { beat, stage: 'resolved' } : null;
  }
  return null;
}

export interface ShownQuestion extends OnQuestion {
  readonly json: StopJson;
}

/** The question on show, with the stop that asks it. Once its answer has been told, the stop where it was decided speaks. */
export function shownQuestion(state: AppState): ShownQuestion | null {
  const on = questionAt(state);
  const json = on === null ? undefined : state.scenario.beats?.[on.beat];
  if (on === null || json === undefined) return null;
  return on.stage === 'resolved' && (state.told === on.beat || state.playing) ? null : { ...on, json };
}

/** Whether a question waits for its answer. The picture then leaves out the marks that would give it away. */
export function isAsking(state: AppState): boolean {
  return questionAt(state)?.stage === 'asked';
}

function stageHere(state: AppState, beat: number): Stage {
  if (state.guesses[beat] === undefined) return 'asked';
  return state.scenario.beats?.[beat]?.reveal === undefined ? 'resolved' : 'running';
}

/** Negative: `a` comes before `b` in the run. */
export function comparePlaces(a: Cursor, b: Cursor): number {
  return a.step !== b.step ? a.step - b.step : a.atUs - b.atUs;
}

/** All stops of a scene that its run reaches, in their order; the run is played as far as needed. */
export function stopsOf(scene: AppState): readonly SceneStop[] {
  const count = scene.scenario.beats?.length ?? 0;
  const finder = beatsOf(scene);
  atOnce(playUntil(currentTimeline(scene), () => (finder.all().length < count ? null : true)));
  return finder.all();
}

/** What a beat asks. It has been read before the scenario was opened. */
function questionIn(state: AppState, beat: StopJson): ParsedQuestion | null {
  return parseQuestionOfStop(beat, currentTimeline(state).spec.servers);
}

/** What is right about the question of a beat, in the run on show; null when this run does not decide it. */
export function rightAnswer(state: AppState, beat: number): CorrectAnswer | null {
  const json = state.scenario.beats?.[beat];
  const resolved = resolvedAt(state, beat);
  // Only now: where it is asked is found when the run has been played as far as that.
  const asked = stopOf(beatsOf(state), beat);
  const question = json === undefined ? null : questionIn(state, json);
  if (question === null || asked === null || resolved === null) return null;
  return evaluateQuestion(currentTimeline(state), question, asked.step, resolved.step);
}

/**
 * The scene by itself, as its link opens it: without branches and without what was done to the cluster since. Of a scene
 * that somebody is writing, what was done is a part.
 */
export function sceneAlone(state: AppState): AppState {
  const isReady = state.source.kind === 'scene' || nextOf(state.source) !== null;
  // In a what-if the stops rest on the branch that was left.
  const { beats = state.scenario.beats } = planOf(state) ?? {};
  const scenario = { ...state.scenario, ...(beats !== undefined && { beats }) };
  return inPlaceOf(state, isReady ? scenario : scenarioOf(scenario, currentTimeline(state)));
}

/** The same page with nothing but another scenario on show. */
export function inPlaceOf(state: AppState, scenario: Scenario): AppState {
  return { ...state, scenario, branches: [{ ...currentBranch(state), timeline: runOf(scenario) }] };
}

/** Commits to an answer, and lets the run go to where it is decided. */
export function guess(app: App, beat: number, guessed: Guesses[number]): void {
  whenResolved(app, beat, (stop) => {
    judge(app, beat, guessed, stop && rightAnswer(app.getState(), beat));
    playTo(app, stop);
  });
}

function judge(app: App, beat: number, guessed: Guesses[number], answer: CorrectAnswer | null): void {
  const state = app.getState();
  const { source } = state;
  if (source.kind === 'scene' && answer !== null && !isEmbedded(state)) {
    keepAnswer(source.id, source.variant, beat, isGuessCorrect(answer, guessed));
  }
  if (answer !== null) for (const { answered } of tools()) answered?.(source, isGuessCorrect(answer, guessed));
  app.setState({ guesses: { ...state.guesses, [beat]: guessed } });
}

/** Stands for a guess where the answer was shown to a room that had made its own. */
export const SHOWN = -1;

/** Shows what is so although nobody has answered here. */
export function showWithoutGuess(app: App, beat: number): void {
  whenResolved(app, beat, (stop) => {
    const { guesses } = app.getState();
    if (guesses[beat] === undefined) app.setState({ guesses: { ...guesses, [beat]: SHOWN } });
    playTo(app, stop);
  });
}

/** Plays to where a question is decided. */
function playTo(app: App, stop: SceneStop | null): void {
  const cursor = app.playhead.settle();
  if (stop === null || comparePlaces(stop, cursor) <= 0) return;
  app.getState().play();
  app.setState({ playUntil: { step: stop.step, atUs: stop.atUs } });
}

/** Forgets the answer to a question, and goes back to where it is asked. */
export function askAgain(app: App, beat: number): void {
  const state = app.getState();
  const { [beat]: _, ...guesses } = state.guesses;
  const asked = stopOf(beatsOf(state), beat);
  app.setState({ guesses, told: null });
  if (asked !== null) goTo(app, asked);
}

/** What the key of a number does: it gives that answer to the question that is on. Null where there is none such. */
export function answerFor(app: App, number: number): (() => void) | null {
  const state = app.getState();
  const on = questionAt(state);
  if (on?.stage !== 'asked') return null;
  const choice = state.scenario.beats?.[on.beat]?.choices?.[number - 1];
  return choice === undefined ? null : () => guess(app, on.beat, number - 1);
}
