import { validateScene } from '#analysis/questions/check.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { usToMs } from '#base/time.ts';
import { loadSceneStops, peekSceneStops } from '#page/scene/item-stops.ts';
import { createOwnSceneId, estimateMinutes, listScenarioStops } from '#page/scene/own-scene.ts';
import {
  activatePlaylist,
  getActivePlaylist,
  getPlaylistPosition,
  getSourceSceneRef,
  openPlaylist,
} from '#page/scene/playlist.ts';
import { buildPlaylistSchedule } from '#page/scene/playlist-schedule.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { withUnmodifiedScene } from '#page/scene/quiz.ts';
import { inheritsOpenRun, openTool } from '#page/scene/tools.ts';
import { updateUserPlaylist } from '#page/scene/update-playlist.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { findForkStep } from '#page/scene/what-if-changes.ts';
import { withScriptRuntime } from '#page/script/open.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { findOriginalSceneBranch, getCurrentRun, isSceneDraft, isStandaloneRun } from '#page/store/current-run.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { createInitialSnapshot } from '#page/store/new-place.ts';
import { changeOrigin } from '#page/store/scene/scene-actions.ts';
import { getRunStops, getStopAtCursor } from '#page/store/scene/scene-stops.ts';
import { withStopsOrNone } from '#page/store/scene/stop-list.ts';
import { toItemOrigin } from '#page/store/scene/stop-selection.ts';
import { showScriptDraft } from '#page/store/script/script.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import { getScenarioTitle } from '#page/store/texts.ts';
import type { AppState, ScenarioOrigin } from '#page/store/types.ts';
import { openRoute } from '#page/store/view/route.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import {
  formatSceneRef,
  getItemName,
  MAX_PLAYLIST_LENGTH,
  type Playlist,
  type PlaylistItem,
  type SceneItem,
  withSelection,
} from '#scenario/library/playlist.ts';
import { parseScenario, parseScenarioText } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import {
  getChoiceText,
  getStops,
  isClaimChoice,
  type Scenario,
  type StopJson,
  type TriggerJson,
} from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { describeSceneProblem } from '#texts/describe/query-problems.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { beginDraft, closeSceneEditor, updateSceneEditor } from './editor-state.ts';
import { getLectureTexts } from './texts/index.ts';
import { hasInvalidInput } from './unfinished-inputs.ts';
import { findUnsavedEdit, getSavedScriptText, setUnsavedEdit } from './unsaved-edits.ts';

/** The actions of the scene editor. They change the stops of the open scenario, never its run. */

export const BLANK_TEXT = { en: '' } as const;
export const BLANK_QUESTION = { question: BLANK_TEXT, choices: [BLANK_TEXT, BLANK_TEXT] } as const;
const MAX_TITLE_LENGTH = 200;

/** The store's `editId` after the latest change of the scene. Null makes the next change an undo step of its own. */
const lastSceneEdit = pageState<{ id: number | null }>(() => ({ id: null }));

export function openSceneEditor(tool: 'sceneEditor' | 'stopEditor' = 'sceneEditor'): void {
  openTool(tool);
  const state = appStore.getState();
  if (getCurrentRun(state).kind === 'scene' && !isSceneDraft(state)) beginDraft(toEditedOrigin(state));
  updateSceneEditor({ problems: [] });
}

/** Opens a scene of a playlist in its editor, with the changes that the user has not saved yet. */
export async function editPlaylistScene(list: Playlist, index: number): Promise<void> {
  const scene = list[index];
  if (scene?.id === undefined) return;

  const unsaved = findUnsavedEdit(scene);
  const savedText = getSavedScriptText(scene);

  // An unsaved scene may have edited code although the saved one has none.
  const parsed = unsaved !== null && savedText === null ? parseScenarioText(unsaved) : null;
  const unsavedScenario = parsed?.ok === true ? parsed.value.scenario : null;
  if (unsavedScenario !== null) await loadProtocol(unsavedScenario);

  // Saving compares the edited scene with this one.
  await loadSceneStops(scene);
  await openPlaylist(list, index);
  // The user may have opened something else meanwhile.
  if (getSourceSceneRef(appStore.getState().source)?.id !== scene.id) return;

  const offerDiscard = (): void => {
    const { language, setNotice, editId } = appStore.getState();
    const { restored, discard } = getLectureTexts(language).author;
    const run = (): void => {
      setUnsavedEdit(scene, null);
      void editPlaylistScene(list, index);
    };
    setNotice({
      kind: 'info',
      text: restored,
      action: { label: discard, run },
      holds: () => appStore.getState().editId === editId,
    });
  };

  if (savedText === null) editTimedScene(unsavedScenario, offerDiscard);
  else editSavedScript(savedText, unsaved, offerDiscard);
}

/** Opens a scene of "Your work" in the editor. */
export async function editSavedScene(text: string): Promise<void> {
  const { setNotice } = appStore.getState();
  const parsed = parseScenarioText(text);
  if (!parsed.ok) {
    setNotice({ kind: 'problem', text: parsed.error.map(formatScenarioProblem).join(' ') });
    return;
  }

  const navigation = beginNavigation();
  await loadProtocol(parsed.value.scenario);
  if (navigation.isSuperseded()) return;

  openTool('sceneEditor', { scenario: parsed.value.scenario, source: { kind: 'custom', isDraft: true } });
  openSceneEditor();
}

function editSavedScript(savedText: string, unsaved: string | null, onRestored: () => void): void {
  showScriptDraft(savedText);
  if (unsaved === null) return;

  withScriptRuntime(({ editScript }) => {
    editScript({ text: unsaved, line: unsaved.split('\n').length });
    onRestored();
  });
}

function editTimedScene(unsaved: Scenario | null, onRestored: () => void): void {
  const origin = toEditedOrigin(appStore.getState());
  if (unsaved !== null) openTool('sceneEditor', { scenario: unsaved, source: origin });
  else changeOrigin(origin);

  closeSceneEditor();
  openSceneEditor();
  if (unsaved !== null) onRestored();
}

/** Begins a new scene with the user's current run. A prepared scene or a feature's run gives way to a new cluster. */
export function startOwnRun(): void {
  const state = appStore.getState();
  const { kind, base } = getCurrentRun(state);
  const isOwnRun = base !== 'recording' && (kind === 'whatIf' || isStandaloneRun(state));
  const keepsRun = isOwnRun && inheritsOpenRun('sceneEditor');
  if (keepsRun) changeOrigin({ kind: 'custom' });
  else openTool('sceneEditor', { scenario: omit(defaultScenario, 'title', 'about'), source: { kind: 'custom' } });

  closeSceneEditor();
  openSceneEditor();
  if (!keepsRun) state.play();
}

/** A what-if has no stops. Writing some makes a new scene, which does not replace the one that it branched from. */
function toEditedOrigin(state: AppState): ScenarioOrigin {
  const { source } = state;
  if (source.kind === 'custom')
    return { ...(findOriginalSceneBranch(state) === null ? source : omit(source, 'editOf')), isDraft: true };
  if (source.kind === 'link') return { kind: 'custom', isDraft: true, isReply: true };
  const editOf = getCurrentRun(state).kind === 'whatIf' ? null : getSourceSceneRef(source);
  return editOf === null ? { kind: 'custom', isDraft: true } : { kind: 'custom', isDraft: true, editOf };
}

/** Returns the cursor's position in scenario format: after a step, or at a time between two steps. */
export function getCursorPosition(): TriggerJson {
  const { step, atUs } = appStore.playhead.position();
  const { index } = currentTimeline(appStore.getState());
  return atUs > index.atUs(step) ? { at: atUs / 1000 } : { afterStep: step };
}

/** Pauses and opens the stop at the cursor, adding it if there is none. With `asks`, the stop gets a question. */
export function addStopAtCursor(asks: boolean): void {
  appStore.getState().pause();
  openSceneEditor('stopEditor');
  const state = appStore.getState();
  const stops = getStops(state.scenario);
  const here = getStopAtCursor(state);
  const index = here !== null && stops.includes(here) ? stops.indexOf(here) : stops.length;
  const stop: StopJson = stops[index] ?? { ...getCursorPosition(), text: BLANK_TEXT };
  const edited = asks && stop.question === undefined ? { ...stop, ...BLANK_QUESTION } : stop;
  const sorted = sortStops(currentTimeline(state), [...listSenderStops(state), ...stops.toSpliced(index, 1, edited)]);
  lastSceneEdit().id = null;
  if (edited !== stops[index] && !changeScene({ stops: sorted })) return;

  const openStop = sorted.indexOf(edited);
  // The line of a script is a stop too, and the new one follows it at the same moment.
  if (here !== null && !stops.includes(here)) seekToStop(toRunStopIndex(appStore.getState(), openStop));
  const focusRequests = (appStore.getState().sceneEditor?.focusRequests ?? 0) + 1;
  updateSceneEditor({ openStop, focusRequests });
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

/** The run has the lines of a script as stops too, between the stored ones that are edited. */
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
  const moved = isPastReveal ? omit(placed, 'reveal') : placed;

  const sorted = sortStops(currentTimeline(state), getStops(state.scenario).with(index, moved));
  lastSceneEdit().id = null;
  if (changeScene({ stops: sorted })) updateSceneEditor({ openStop: sorted.indexOf(moved) });
}

export function deleteStop(index: number): void {
  const before = appStore.getState();
  updateSceneEditor({ openStop: null });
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

/** Whether `after` still has every member and item of `before`, at any depth. */
function keepsEveryField(before: unknown, after: unknown): boolean {
  if (after === undefined) return false;
  if (typeof before !== 'object' || before === null) return true;
  return Object.entries(before).every(([key, value]) => keepsEveryField(value, Reflect.get(Object(after), key)));
}

/** Adding or moving a stop, or deleting any part of one, begins an undo step, which the typing in its fields continues. */
function applySceneEdit(state: AppState, scenario: Scenario): void {
  const [before, after] = [getStops(state.scenario), getStops(scenario)];
  const amends =
    state.editId === lastSceneEdit().id && after.length === before.length && keepsEveryField(before, after);
  // The guesses may belong to stops that have changed.
  const edit = { scenario, source: toEditedOrigin(state), guesses: {}, firstGuesses: {}, dismissedStop: null };
  appStore.getState().reviseRun((_, now) => ({ ...now, ...edit }), amends);
  lastSceneEdit().id = appStore.getState().editId;
}

/** Applies an edit to the open scenario. If the result is invalid, reports why and returns false. */
export function changeScene(
  change: Pick<Scenario, 'title' | 'secret'> & { readonly stops?: readonly StopJson[] },
): boolean {
  const state = appStore.getState();
  const { stops = getStops(state.scenario), ...settings } = change;
  const parsed = parseScenario(withStopsOrNone({ ...state.scenario, ...settings }, stops));
  updateSceneEditor({ problems: parsed.ok ? [] : parsed.error.map(formatScenarioProblem) });
  if (parsed.ok) applySceneEdit(state, parsed.value);
  return parsed.ok;
}

/** Lists the fields that the author has left empty or invalid. */
function listGaps(state: AppState): string[] {
  const { scenario, language } = state;
  const { gaps } = getLectureTexts(language).author;

  const found: string[] = [];
  for (const [index, json] of getStops(scenario).entries()) {
    const { question, choices = [], answer } = json;
    const stop = toRunStopIndex(state, index) + 1;
    const hasEmptyChoice = choices.some((choice) => getChoiceText(choice).en.trim() === '');
    const needsAnswer = choices.length > 0 && !choices.some(isClaimChoice);

    if (question?.en.trim() === '') found.push(gaps.question(stop));
    else if (hasEmptyChoice) found.push(gaps.choice(stop));
    else if (needsAnswer && answer === undefined) found.push(gaps.answer(stop));
    else if (hasInvalidInput(state, json)) found.push(gaps.invalid(stop));
  }
  return found;
}

/** Simulates the current branch as a scene of its own, and reports what is missing or impossible. True if nothing is. */
export function checkScene(): boolean {
  const state = appStore.getState();
  const scenario = toScenarioWithActions(state.scenario, currentTimeline(state));
  const found = validateScene(Timeline.of(scenarioToSpec(scenario)), scenario);
  const texts = getLectureTexts(state.language);

  const problems = listGaps(state);
  for (const problem of found) {
    const inRun =
      'stopIndex' in problem ? { ...problem, stopIndex: toRunStopIndex(state, problem.stopIndex) } : problem;
    problems.push(describeSceneProblem(inRun, texts));
  }
  updateSceneEditor({ problems });
  return problems.length === 0;
}

/**
 * Returns the list that saving changes, and the index of the scene that it replaces, or -1. A user without a playlist
 * who edits a scene of the active one gets a copy of that list.
 */
export function findSaveTarget(
  state: AppState,
  own: Playlist,
  mode: SaveMode = 'replace',
): { readonly list: Playlist; readonly index: number } {
  const origin = toEditedOrigin(state);
  const editOf = getSourceSceneRef(origin);
  const isEdited = (item?: PlaylistItem): boolean =>
    editOf !== null && item !== undefined && getItemName(item) === formatSceneRef(editOf);
  const openIndex = getPlaylistPosition(state)?.index ?? -1;
  const find = (list: Playlist): number => (isEdited(list[openIndex]) ? openIndex : list.findIndex(isEdited));
  const active = getActivePlaylist(state);
  const list = own.length === 0 && find(active) >= 0 ? active : own;
  return { list, index: mode === 'replace' ? find(list) : -1 };
}

/** Whether an edited scene takes the place of its original in the playlist, or is added beside it. */
export type SaveMode = 'replace' | 'add';

/** An edited scene starts from the whole scene's time slot, so that a small edit does not shift the lecture's plan. */
function planMinutes(scenario: Scenario, list: Playlist, index: number): number {
  const estimate = estimateMinutes(listScenarioStops(scenario));
  const replaced = list[index];
  if (replaced?.id === undefined) return estimate;

  const slot = buildPlaylistSchedule(list.with(index, withSelection(replaced, {})))[index]?.estimate ?? estimate;
  const growth = estimate - estimateMinutes(listSavedStops(replaced) ?? listScenarioStops(scenario));
  return Math.max(1, slot + growth);
}

/** Those of a library's scene have been loaded by the editor. */
function listSavedStops(item: SceneItem): readonly StopJson[] | undefined {
  return item.own === undefined ? peekSceneStops(item)?.stops : listScenarioStops(item.own.scenario);
}

/**
 * Puts a saved scene in the place of the item that was edited, and of every repetition of an own scene. A range names its
 * stops by number, so it stays only if their count does.
 */
function withSavedScene(list: Playlist, index: number, saved: SceneItem, keepsRanges: boolean): Playlist {
  return list.map((item, position) => {
    if (item.slide !== undefined || (position !== index && item.id !== saved.id)) return item;
    const replaced = { ...item, ...saved };
    return keepsRanges ? replaced : withSelection(replaced, { questions: item.selection?.questions ?? true });
  });
}

/** Saves the current branch in the user's playlist, which becomes the active one, and closes the editor. */
export function saveToPlaylist(): void {
  const state = appStore.getState();
  const problems = isPlaylistFull(state) ? [getLectureTexts(state.language).author.full] : listGaps(state);
  updateSceneEditor({ problems });
  if (problems.length > 0) return;

  const [first] = getStops(state.scenario);
  save(getScenarioTitle(state) || (first?.question ?? first?.text)?.en);
  closeSceneEditor();
}

/** The script stays in its editor. Without a title, it is named after its first line. */
export function saveScriptToPlaylist(mode: SaveMode): void {
  const state = appStore.getState();
  const text = state.scenario.script?.text ?? '';
  if (isPlaylistFull(state, mode)) {
    state.setNotice({ kind: 'problem', text: getLectureTexts(state.language).author.full });
    return;
  }

  const [first] = getRunStops(withUnmodifiedScene(state));
  save(getScenarioTitle(state) || (first?.question ?? first?.text)?.en, mode);
  showScriptDraft(state.scriptDraft ?? text);
}

function isPlaylistFull(state: AppState, mode?: SaveMode): boolean {
  const { list, index } = findSaveTarget(state, persistedUserPlaylist.get(), mode);
  return index < 0 && list.length >= MAX_PLAYLIST_LENGTH;
}

function save(fullTitle = '', mode?: SaveMode): void {
  const state = appStore.getState();
  const { list, index } = findSaveTarget(state, persistedUserPlaylist.get(), mode);
  const title = fullTitle.slice(0, MAX_TITLE_LENGTH);
  const scenario = canonicalScenario(
    toScenarioWithActions({ ...state.scenario, ...(title && { title }) }, currentTimeline(state)),
  );
  const replaced = list[index] as SceneItem | undefined;
  const saved: SceneItem = {
    id: replaced?.own === undefined ? createOwnSceneId(scenario, list) : replaced.id,
    variant: null,
    own: { minutes: planMinutes(scenario, list, index), scenario },
  };
  const keepsRanges = replaced === undefined || listSavedStops(replaced)?.length === listScenarioStops(scenario).length;

  let savedIndex = index;
  persistedUserPlaylist.update((stored) => {
    // If this write fails, it is repeated on whatever another tab has stored meanwhile.
    const items = stored.length === 0 ? list : stored;
    const isReplaced = (item?: PlaylistItem): boolean =>
      replaced !== undefined && item !== undefined && getItemName(item) === getItemName(replaced);
    const place = isReplaced(items[index]) ? index : items.findIndex(isReplaced);
    savedIndex = place < 0 ? items.length : place;
    return place < 0 ? [...items, saved] : withSavedScene(items, place, saved, keepsRanges);
  });
  const savedList = persistedUserPlaylist.get();
  activatePlaylist(savedList, savedIndex);
  const edited = getSourceSceneRef(state.source);
  if (edited !== null) setUnsavedEdit(edited, null);

  const { step, atUs } = appStore.playhead.settle();
  const offsetUs = atUs - currentTimeline(state).index.atUs(step);
  const { shell } = getLectureTexts(state.language);
  state.reviseRun(
    (_, { notes }) => ({
      ...createInitialSnapshot(scenario, toItemOrigin(savedList[savedIndex] ?? saved), shell),
      notes,
    }),
    false,
  );
  state.openAt(step, offsetUs);

  const hasRange = ({ selection }: PlaylistItem): boolean => (selection?.from ?? selection?.to) !== undefined;
  const hasLostRange = savedList.filter(hasRange).length < list.filter(hasRange).length;
  announceSaved(savedIndex, hasLostRange);
}

/** Adds a run that is not open. If the playlist has it already, the notice only says where. */
export function addToPlaylist(run: Scenario): void {
  const { language, setNotice } = appStore.getState();
  const scenario = canonicalScenario(run);
  const list = persistedUserPlaylist.get();
  const index = list.findIndex(({ own }) => isDeepEqual(own?.scenario, scenario));
  if (index >= 0) return announceSaved(index);
  if (list.length >= MAX_PLAYLIST_LENGTH)
    return setNotice({ kind: 'problem', text: getLectureTexts(language).author.full });

  const own = { minutes: estimateMinutes(listScenarioStops(scenario)), scenario };
  updateUserPlaylist((scenes) => [...scenes, { id: createOwnSceneId(scenario, scenes), variant: null, own }]);
  announceSaved(list.length);
}

function announceSaved(index: number, hasLostRange = false): void {
  const { language, setNotice } = appStore.getState();
  const { author, betweenSentences } = getLectureTexts(language);
  const text = author.saved(index + 1) + (hasLostRange ? betweenSentences + author.rangeLost : '');
  const action = { label: author.showPlaylist, run: () => openRoute('teach') };
  setNotice({ kind: 'info', text, action });
}
