import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { prepareSlide } from '#page/scene/playlist.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { loadScriptStops } from '#page/scene/script-stops.ts';
import { keepEarlierRuns, withCurrentBranch } from '#page/store/branches/branching.ts';
import { captureDocument, PAUSE_AND_DESELECT, type PlaceChange, watchPlace } from '#page/store/change-place.ts';
import { findOriginalSceneBranch, isShownToOthers } from '#page/store/current-run.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { createPlace, createTimeline } from '#page/store/new-place.ts';
import { watchStore } from '#page/store/page-store.ts';
import { getRecordId } from '#page/store/place.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { hasSceneWork } from '#page/store/scene/edited-scene.ts';
import { changeOrigin } from '#page/store/scene/scene-actions.ts';
import { getRunStops, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { withStopsOrNone } from '#page/store/scene/stop-list.ts';
import { isPresentationMode } from '#page/store/selectors.ts';
import { appStore, changePlace } from '#page/store/store.ts';
import type { AppState, Place, RunDocument, ScenarioOrigin } from '#page/store/types.ts';
import { PLAIN_PICTURE } from '#page/store/view/pane-choice.ts';
import type { SceneItem } from '#scenario/library/playlist.ts';
import { loadPlaylistScene } from '#scenario/library/scene.ts';
import { SLIDE_SCENARIO } from '#scenario/library/slide.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { onPageEnd, onPageStart } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { closeSceneEditor, NEW_EDITOR } from '../editor-state.ts';
import { findSavedLecture, type LectureEntry, lectureStore } from '../saved-lectures.ts';
import { getEditedLecture, keepScene } from './lecture-changes.ts';
import { getOpenScenario, getSceneState, toSavedScenario } from './open-scene.ts';
import { saveOpenScene, synced, withStoredTitle } from './save-scene.ts';

/**
 * The stored lecture owns its scenes, and the editor's run follows it. An edit of the run is saved. Whatever else brings
 * a run, such as Back or a reload, gives way to the stored scene, and so never overwrites newer work.
 */

/** The run behind a lecture without items, and behind a scene that cannot be opened. */
const NO_RUN = { scenario: SLIDE_SCENARIO, source: { kind: 'slide', slide: { title: '', text: '' } } } as const;

async function createEntryPlace(lectureId: string, entry: LectureEntry | undefined): Promise<Place> {
  const { language } = appStore.getState();
  const sceneEditor = { ...NEW_EDITOR, lectureId, itemKey: entry?.key };
  const fields = { sceneEditor, panes: PLAIN_PICTURE, recordIds: entry === undefined ? {} : { script: entry.key } };
  if (entry === undefined) return createPlace({ ...NO_RUN, fields }, language);

  const { slide } = entry.item;
  const loaded = await loadWithRetry('scene', () => loadPlaylistScene(entry.item));
  if (!loaded.ok) {
    const problems = loaded.error.map(formatScenarioProblem);
    return createPlace({ ...NO_RUN, fields: { ...fields, sceneEditor: { ...sceneEditor, problems } } }, language);
  }

  await loadScriptStops(loaded.value);
  if (slide !== undefined) await prepareSlide(slide);
  const source: ScenarioOrigin = slide === undefined ? { kind: 'custom', isDraft: true } : { kind: 'slide', slide };
  return createPlace({ scenario: loaded.value, source, fields }, language);
}

function show(entry: LectureEntry | undefined, stopIndex: number, change: PlaceChange): void {
  changePlace(change);
  synced().scenario = entry?.item.own?.scenario;
  if (getRunStops(appStore.getState()).length > 0) seekToStop(stopIndex);
}

/**
 * Opens an item of a lecture in the editor, by default the first. With `amends`, that is part of the latest undo step,
 * which has added or removed an item. Resolves to false if the user has opened something else meanwhile.
 */
export async function openEntry(lectureId: string, key?: string, amends = false): Promise<boolean> {
  const navigation = beginNavigation();
  const { entries = [] } = findSavedLecture(lectureId) ?? {};
  const entry = entries.find((other) => other.key === key) ?? entries[0];
  const place = await createEntryPlace(lectureId, entry);
  if (navigation.isSuperseded()) return false;

  if (isPresentationMode(appStore.getState())) exitPresentationMode();
  const history = amends ? 'skip' : 'push';
  const stopIndex = (entry?.item.selection?.from ?? 1) - 1;
  show(entry, stopIndex, { place, isNew: !amends, cause: 'navigation', history, overrides: { route: null } });
  return true;
}

const withoutTexts = (scenario: Scenario) => omit(withStopsOrNone(scenario, []), 'title');

/**
 * Returns the stored scene with this tab's branches and notes. They fit if only its texts have changed, and else stay
 * beside it.
 */
function keepOwnWork(now: AppState, stored: Place, isSameRun: boolean): RunDocument {
  const { branches, branchId, notes, sharedMoment } = getSceneState(now);
  if (isSameRun) return { ...stored, branches, branchId, notes, sharedMoment };

  const { mainBranch, branchName } = getTexts(now.language).shell;
  const hasOwnBranches = branches.length > 1 || branches.some(({ name }) => name !== mainBranch);
  const hasRemarks = notes.length > 0 || sharedMoment !== stored.sharedMoment;
  return hasOwnBranches || hasRemarks ? keepEarlierRuns(now, stored, branchName) : stored;
}

/** Replaces the open scene by its stored version, at the same stop. */
function followScene(entry: LectureEntry, item: SceneItem, place: Place): void {
  const now = appStore.getState();
  const stored = toSavedScenario(place.scenario, createTimeline(place.scenario));
  const open = withStoredTitle(getOpenScenario(now), item);
  synced().scenario = item.own?.scenario;
  if (isDeepEqual(stored, open)) return;

  const isSameRun = isDeepEqual(withoutTexts(stored), withoutTexts(open));
  const followed: Place = {
    ...place,
    ...keepOwnWork(now, place, isSameRun),
    runId: now.runId,
    recordIds: now.recordIds,
    scriptDraft: now.scriptDraft === null ? null : (place.scenario.script?.text ?? null),
    sceneEditor: place.source.kind === 'slide' ? place.sceneEditor : now.sceneEditor,
  };
  show(entry, getStopFinder(now).at(now.cursor) ?? 0, { place: followed, cause: 'sync', history: 'amend' });
}

/** Makes the editor show what is stored, if it does not. */
async function followLecture(): Promise<void> {
  const state = appStore.getState();
  const { lectureId, itemKey } = state.sceneEditor ?? {};
  if (lectureId === undefined || isShownToOthers(state)) return;

  const lecture = getEditedLecture();
  if (lecture === undefined) {
    closeSceneEditor();
    return;
  }

  // A change of the run would close a page that covers it, such as Teach. The editor catches up when it is back in sight.
  if (state.route !== null) return;

  const entry = lecture.entries.find(({ key }) => key === itemKey) ?? lecture.entries[0];
  const isSameEntry = entry?.key === itemKey;
  if (isSameEntry && entry === undefined) return;
  if (isSameEntry && entry?.item.slide !== undefined) {
    const source = { kind: 'slide', slide: entry.item.slide } as const;
    if (state.source.kind === 'slide' && !isDeepEqual(state.source, source)) changeOrigin(source);
    return;
  }

  const place = await createEntryPlace(lectureId, entry);
  const now = appStore.getState();
  // Whatever has happened meanwhile has been saved, or has started this again.
  if (now.scenario !== state.scenario || now.editId !== state.editId || getEditedLecture() !== lecture) return;
  if (now.route !== null) return;

  if (isSameEntry && entry?.item.id !== undefined) {
    followScene(entry, entry.item, place);
    return;
  }

  // The open item is gone. What was written in a what-if of a slide has not been stored anywhere.
  if (hasSceneWork(now)) keepScene(getRecordId(now, 'scene'), getOpenScenario(now));
  // With its `runId`, the place takes over the history entry, and Forward still works.
  show(entry, 0, { place: { ...place, runId: now.runId }, cause: 'sync', history: 'amend' });
}

/** Returns to the scene from a what-if that a presentation has left open. The next edit would otherwise save that. */
function leaveWhatIf(): void {
  const state = appStore.getState();
  const scene = findOriginalSceneBranch(state);
  const document = scene && withCurrentBranch(captureDocument(appStore), scene.id);
  if (document !== null) changePlace({ document, cause: 'sync', history: 'skip', overrides: PAUSE_AND_DESELECT });
  void followLecture();
}

function isEditingLecture(state: AppState): boolean {
  return state.sceneEditor?.lectureId !== undefined && !isShownToOthers(state);
}

watchPlace((cause, state, before) => {
  if (cause === 'sync' || !isEditingLecture(state)) return;

  const isRunChanged = state.scenario !== before.scenario || state.branches !== before.branches;
  if (cause !== 'edit' || state.source.kind === 'slide') void followLecture();
  else if (isRunChanged && before.source.kind !== 'slide') saveOpenScene(state, before);
});

// The editor does not follow its lecture while a presentation or another page covers it.
watchStore(appStore, (state, before) => {
  if (!isEditingLecture(state)) return;
  if (isShownToOthers(before)) queueMicrotask(leaveWhatIf);
  else if (state.route === null && before.route !== null) queueMicrotask(() => void followLecture());
});

onPageStart(() => {
  // This tab's own edits of a scene are on the screen already.
  const follow = (): void => {
    const { itemKey } = appStore.getState().sceneEditor ?? {};
    const item = getEditedLecture()?.entries.find(({ key }) => key === itemKey)?.item;
    if (item?.id === undefined || item.own?.scenario !== synced().scenario) queueMicrotask(() => void followLecture());
  };
  onPageEnd(lectureStore.subscribe(follow));
  void followLecture();
});
