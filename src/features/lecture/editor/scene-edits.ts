import { validateScene } from '#analysis/questions/check.ts';
import { omit } from '#base/omit.ts';
import { usToMs } from '#base/time.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import { toggleDebugger } from '#page/layout/panes.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { openTool } from '#page/scene/tools.ts';
import { findForkStep } from '#page/scene/what-if-changes.ts';
import { withScriptRuntime } from '#page/script/open.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { findOriginalSceneBranch, getCurrentRun, isSceneDraft, listLineage } from '#page/store/current-run.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { getRunStops, getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { getStopId, keepStopId } from '#page/store/scene/stop-ids.ts';
import { withStopsOrNone } from '#page/store/scene/stop-list.ts';
import { closeScriptEditor, showScriptDraft } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { AppState, History, ScenarioOrigin } from '#page/store/types.ts';
import { isDebuggerShown } from '#page/store/view/pane-choice.ts';
import { unfoldActions } from '#page/store/view/view-actions.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { parseScenario, parseScenarioText } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { type FocusJson, getStops, type Scenario, type StopJson, type TriggerJson } from '#scenario/types.ts';
import { compareBySending, listWaitingCalls } from '#story/commands/calls.ts';
import { describeSceneProblem } from '#texts/describe/query-problems.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { beginDraft, updateSceneEditor } from '../editor-state.ts';
import { getLectureTexts } from '../texts/index.ts';
import { findLeftScene } from './open-scene.ts';
import { toPlainText } from './plain-text.ts';
import { rewriteScript, withScriptTitle } from './script-stops.ts';
import { findStopGap } from './stop-gaps.ts';
import { hasInvalidInput } from './unfinished-inputs.ts';

/** The actions of the editor on the open scene. They change its stops, never its run. */

export const BLANK_TEXT = { en: '' } as const;

/** Gives a stop a blank question. One about a waiting read needs what the clients were told before, so it hides nothing. */
function withBlankQuestion(stop: StopJson, world: World): StopJson {
  const asking = { ...stop, question: BLANK_TEXT, choices: [BLANK_TEXT, BLANK_TEXT] };
  const newest = listWaitingCalls(world).sort(compareBySending).at(-1);
  return newest?.operation.kind === 'get' ? { ...asking, focus: { hides: 'nothing', ...stop.focus } } : asking;
}

/** Shows the editor: for the item of a lecture whose run is being changed, or else for the open run as a scene of its own. */
export function openSceneEditor(tool: 'sceneEditor' | 'stopEditor' = 'sceneEditor'): void {
  openTool(tool);
  if (appStore.getState().sceneEditor !== undefined) returnToScene();
  closeScriptEditor();
  if (isDebuggerShown(appStore.getState())) toggleDebugger();

  const state = appStore.getState();
  state.pause();
  const { kind } = getCurrentRun(state);
  if ((kind === 'scene' || kind === 'script') && !isSceneDraft(state)) beginDraft(toEditedOrigin(state));
  updateSceneEditor({ problems: [], isChangingRun: false });
}

/** Leaves a what-if that the preview shows. */
export function returnToScene(): void {
  const state = appStore.getState();
  const scene = findLeftScene(state);
  if (scene !== null) state.switchBranch(scene.id);
}

export function goToStop(stopIndex: number): void {
  returnToScene();
  seekToStop(stopIndex);
}

/** Opens the workspace, where the author's actions change the scene. A script opens with its text. */
export function changeRun(): void {
  returnToScene();
  const state = appStore.getState();
  const text = state.scenario.script?.text;
  const line = getStopAtCursor(state)?.line;
  updateSceneEditor({ isChangingRun: true });
  if (text === undefined) return unfoldActions();

  showScriptDraft(text);
  if (line !== undefined) withScriptRuntime(({ moveToLine }) => moveToLine(line));
}

export function requestTextFocus(): void {
  updateSceneEditor({ focusRequests: (appStore.getState().sceneEditor?.focusRequests ?? 0) + 1 });
}

/** Opens a scene of "Your work" in the editor. */
export async function editSavedScene(text: string, id: string): Promise<void> {
  const { setNotice } = appStore.getState();
  const parsed = parseScenarioText(text);
  if (!parsed.ok) {
    setNotice({ kind: 'problem', text: parsed.error.map(formatScenarioProblem).join(' ') });
    return;
  }

  const navigation = beginNavigation();
  await loadProtocol(parsed.value.scenario);
  if (navigation.isSuperseded()) return;

  openTool('sceneEditor', {
    scenario: parsed.value.scenario,
    source: { kind: 'custom', isDraft: true },
    fields: { recordIds: { scene: id } },
  });
  openSceneEditor();
}

/** Returns the origin of a run that is edited as a scene. A draft that adds to a received run is a reply to it. */
function toEditedOrigin({ source }: AppState): ScenarioOrigin {
  if (source.kind === 'custom') return { ...omit(source, 'editOf'), isDraft: true };
  return source.kind === 'link' ? { kind: 'custom', isDraft: true, isReply: true } : { kind: 'custom', isDraft: true };
}

/** Returns the cursor's position in scenario format: after a step, or at a time between two steps. */
function getCursorPosition(): TriggerJson {
  const { step, atUs } = appStore.playhead.position();
  const { index } = currentTimeline(appStore.getState());
  return atUs > index.atUs(step) ? { at: atUs / 1000 } : { afterStep: step };
}

/** Pauses and opens the stop at the cursor, adding it if there is none. With `asks`, the stop gets a question. */
export function addStopAtCursor(asks: boolean): void {
  appStore.getState().pause();
  openSceneEditor('stopEditor');
  // Adding a stop turns a what-if into the scene. A detour is an unrelated run, so return to the scene first.
  if (listLineage(appStore.getState()).some(({ isDetour }) => isDetour)) returnToScene();

  const state = appStore.getState();
  const stops = getStops(state.scenario);
  const here = getStopAtCursor(state);
  const index = here !== null && stops.includes(here) ? stops.indexOf(here) : stops.length;
  const stop: StopJson = stops[index] ?? { ...getCursorPosition(), text: BLANK_TEXT };
  const getsQuestion = asks && stop.question === undefined;
  const edited = getsQuestion ? keepStopId(withBlankQuestion(stop, getWorldAtCursor(state)), stop) : stop;
  const sorted = sortStops(currentTimeline(state), [...listSenderStops(state), ...stops.toSpliced(index, 1, edited)]);
  if (edited !== stops[index] && !changeShownScenario({ stops: sorted })) return;

  // The line of a script is a stop too, and the new one follows it at the same moment.
  if (here !== null && !stops.includes(here)) seekToStop(toRunStopIndex(appStore.getState(), sorted.indexOf(edited)));
  requestTextFocus();
}

/** In a what-if of a linked scene, returns the scene's stops that lie before the change. A reply keeps them. */
function listSenderStops(state: AppState): readonly StopJson[] {
  const original = findOriginalSceneBranch(state);
  if (original === null || state.source.kind !== 'link') return [];

  const { stops = [], timeline } = original;
  const forkStep = findForkStep(state, original);
  const positions = new StopFinder(timeline, stops.map(triggerFromJson)).all();
  const shared = positions.filter(({ step }) => step <= forkStep).flatMap(({ stopIndex }) => stops[stopIndex] ?? []);
  // The answer to a question may lie after the change.
  return shared.filter(({ reveal }) => reveal === undefined);
}

/**
 * Converts an index among the stored stops, which are edited, to one among the run's. Those also include the lines of a
 * script.
 */
export function toRunStopIndex(state: AppState, storedIndex: number): number {
  const stop = getStops(state.scenario)[storedIndex];
  return stop === undefined ? -1 : getRunStops(state).indexOf(stop);
}

/** Moves a stop to the cursor. If it passes the moment of its answer, the answer shows at once. */
export function moveStopToCursor(stop: StopJson, index: number): void {
  appStore.getState().pause();
  const state = appStore.getState();
  const { at = Infinity, afterStep = Infinity } = stop.reveal ?? {};
  const isPastReveal = at <= usToMs(state.cursor.atUs) || afterStep <= state.cursor.step;
  const placed: StopJson = { ...omit(stop, 'at', 'afterStep', 'when', 'momentLost'), ...getCursorPosition() };
  const moved = keepStopId(isPastReveal ? omit(placed, 'reveal') : placed, stop);

  const sorted = sortStops(currentTimeline(state), getStops(state.scenario).with(index, moved));
  changeScene({ stops: sorted });
}

/** Replaces a stop by its edited version. Typing into one of its fields is one undo step. */
export function changeStop(index: number, stop: StopJson, field?: string): void {
  const stops = getStops(appStore.getState().scenario);
  const edited = keepStopId(stop, stops[index]);
  const history = field === undefined ? 'push' : { group: `stop ${getStopId(edited)} ${field}` };
  changeScene({ stops: stops.with(index, edited) }, history);
}

/** Makes the run play up to the cursor before it shows a question's answer. */
export function revealAtCursor(stop: StopJson, index: number): void {
  appStore.getState().pause();
  changeStop(index, { ...stop, reveal: getCursorPosition() });
}

export function toggleQuestion(stop: StopJson, index: number): void {
  const plain = omit(stop, 'question', 'choices', 'answer', 'tap', 'reveal', 'because', 'answerFocus');
  seekToStop(toRunStopIndex(appStore.getState(), index));
  const world = getWorldAtCursor(appStore.getState());
  changeStop(index, stop.question === undefined ? withBlankQuestion(stop, world) : plain);
}

/** Sets what the picture hides while a stop's question is open. */
export function setHiddenValues(stop: StopJson, index: number, hides: NonNullable<FocusJson['hides']>): void {
  changeStop(index, { ...stop, focus: { ...stop.focus, hides } });
}

/** Makes a stop highlight the server, the client or the entry that is selected in the picture, or else nothing. */
export function highlightSelection(stop: StopJson, index: number): void {
  const { selection } = appStore.getState();
  const focus = { ...omit(stop.focus ?? {}, 'light') } as { -readonly [Member in keyof FocusJson]: FocusJson[Member] };
  if (selection?.kind === 'server' || selection?.kind === 'client') focus.light = formatAddress(selection.id);
  if (selection?.kind === 'entry') focus.light = { index: selection.index, term: selection.term };
  changeStop(index, Object.keys(focus).length === 0 ? omit(stop, 'focus') : { ...stop, focus });
}

/** Sets the scene's title. A script gets it in its text too, where it outlasts the next edit. */
export function writeSceneTitle(typed: string): void {
  const title = toPlainText(typed).replaceAll('\n', ' ');
  returnToScene();
  const { script } = appStore.getState().scenario;
  const isValid = parseScenario({ raftlight: 1, servers: 1, title }).ok;
  const text = script && isValid ? withScriptTitle(script.text, title, script.lines[0]?.line ?? Infinity) : undefined;
  if (text === undefined || !rewriteScript(text, 'scene title', { title }))
    changeScene({ title }, { group: 'scene title' });
}

export function deleteStop(index: number): void {
  const before = appStore.getState();
  if (!changeScene({ stops: getStops(before.scenario).toSpliced(index, 1) })) return;

  const { editId, language, setNotice, undo } = appStore.getState();
  const { author } = getLectureTexts(language);
  setNotice({
    kind: 'info',
    text: author.removed(toRunStopIndex(before, index) + 1),
    action: { label: author.undo, run: undo },
    holds: () => appStore.getState().editId === editId,
  });
}

/** Sorts the stops that the run has reached in run order, followed by the rest. */
function sortStops(timeline: Timeline, stops: readonly StopJson[]): readonly StopJson[] {
  const reached = new StopFinder(timeline, stops.map(triggerFromJson)).all().map(({ stopIndex }) => stopIndex);
  const later = stops.map((_, stopIndex) => stopIndex).filter((stopIndex) => !reached.includes(stopIndex));
  return [...reached, ...later].map((stopIndex) => stops[stopIndex]).filter((stop) => stop !== undefined);
}

type SceneChange = Pick<Scenario, 'title' | 'secret'> & { readonly stops?: readonly StopJson[] };

/** Applies an edit to the open scene, by default as one undo step. If the result is invalid, reports why and returns false. */
export function changeScene(change: SceneChange, history?: History): boolean {
  returnToScene();
  return changeShownScenario(change, history);
}

function changeShownScenario(change: SceneChange, history?: History): boolean {
  const state = appStore.getState();
  const { stops = getStops(state.scenario), ...settings } = change;
  const parsed = parseScenario(withStopsOrNone({ ...state.scenario, ...settings }, stops));
  updateSceneEditor({ problems: parsed.ok ? [] : parsed.error.map(formatScenarioProblem) });
  if (!parsed.ok) return false;

  const scenario = parsed.value;
  for (const [index, stop] of getStops(scenario).entries()) keepStopId(stop, stops[index]);
  // The guesses may belong to stops that have changed.
  const edit = { scenario, source: toEditedOrigin(state), guesses: {}, firstGuesses: {}, dismissedStop: null };
  state.reviseRun((_, now) => ({ ...now, ...edit }), history);
  return true;
}

/** Lists the fields that the author has left empty or invalid. */
function listGaps(state: AppState): string[] {
  const { scenario, language } = state;
  const { gaps } = getLectureTexts(language).author;

  const found: string[] = [];
  for (const [index, json] of getStops(scenario).entries()) {
    const stop = toRunStopIndex(state, index) + 1;
    const gap = findStopGap(omit(json, 'momentLost'));
    if (gap !== null && gap !== 'momentLost') found.push(gaps[gap](stop));
    else if (hasInvalidInput(state, json)) found.push(gaps.invalid(stop));
  }
  return found;
}

/** Simulates the current branch as a scene of its own, reports what is missing or impossible, and plays it. */
export function checkAndPlay(): void {
  const state = appStore.getState();
  const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  const found = validateScene(Timeline.of(scenarioToSpec(scenario)), scenario);
  const texts = getLectureTexts(state.language);

  const problems = listGaps(state);
  for (const problem of found) {
    // The lines of a script are stops too.
    if (problem.kind === 'noStops' && getRunStops(state).length > 0) continue;
    const inRun =
      'stopIndex' in problem ? { ...problem, stopIndex: toRunStopIndex(state, problem.stopIndex) } : problem;
    problems.push(describeSceneProblem(inRun, texts));
  }
  updateSceneEditor({ problems });
  if (getRunStops(state).length > 0) {
    state.seekStep(0);
    state.play();
  }
  if (problems.length === 0) state.setNotice({ kind: 'info', text: texts.author.fine });
}
