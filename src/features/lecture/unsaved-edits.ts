import { getPlaylistPosition, getSourceSceneRef } from '#page/scene/playlist.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { toScenarioWithActions } from '#page/store/branches/scenario-actions.ts';
import { findOriginalSceneBranch } from '#page/store/current-run.ts';
import { watchStore } from '#page/store/page-store.ts';
import { persistedWork } from '#page/store/persisted-work.ts';
import { savedScenes, savePiece } from '#page/store/saved-work.ts';
import { hasSceneWork } from '#page/store/scene/edited-scene.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { formatPlaylist, formatSceneRef, getItemName, type SceneRef } from '#scenario/library/playlist.ts';
import { getStops } from '#scenario/types.ts';

/** Keeps the changes to the scenes of the user's playlist until they are saved or discarded, and each draft in "Your work". */

/** By scene, the text of its script, or else its scenario as JSON. */
const unsavedEdits = persistedWork<ReadonlyMap<string, string>>('playlistEdits', {
  read: (stored) =>
    new Map(Object.entries(JSON.parse(stored ?? '{}') as object).map(([scene, edit]) => [scene, String(edit)])),
  write: (edits) => JSON.stringify(Object.fromEntries(edits)),
  merge: (stored, copy) => new Map([...stored, ...copy]),
});

/** Null for a scene that is written in the scene editor. */
export function getSavedScriptText({ own }: SceneRef): string | null {
  return own?.scenario.beats === undefined ? (own?.scenario.script?.text ?? null) : null;
}

export function findUnsavedEdit(scene: SceneRef): string | null {
  return unsavedEdits.get().get(formatSceneRef(scene)) ?? null;
}

/** Lists the scenes of the active playlist that a presentation would show without the user's changes. */
export function listUnsavedScenes(state: AppState): SceneRef[] {
  const position = getPlaylistPosition(state);
  const own = persistedUserPlaylist.get();
  if (position === null || state.view.list !== formatPlaylist(own)) return [];

  // A scene that is open with its changes is presented with them.
  const edited = state.source.kind === 'custom' ? getItemName(position.item) : null;
  return listOwnPlaylistScenes().filter((scene) => formatSceneRef(scene) !== edited && findUnsavedEdit(scene) !== null);
}

/** Has a scene once, however often the playlist repeats it. */
function listOwnPlaylistScenes(): SceneRef[] {
  const scenes = persistedUserPlaylist.get().filter((item) => item.slide === undefined);
  return [...new Map(scenes.map((scene) => [formatSceneRef(scene), scene])).values()];
}

/** Null forgets the edit. Those of scenes that have left the playlist are dropped too. */
export function setUnsavedEdit(scene: SceneRef, edit: string | null): void {
  const key = formatSceneRef(scene);
  const listed = listOwnPlaylistScenes().map(formatSceneRef);

  unsavedEdits.update((edits) => {
    const others = new Map([...edits].filter(([other]) => other !== key && listed.includes(other)));
    return edit === null ? others : others.set(key, edit);
  });
}

function findOpenScene({ source }: AppState): SceneRef | undefined {
  const open = getSourceSceneRef(source);
  if (open === null) return undefined;
  return listOwnPlaylistScenes().find((scene) => formatSceneRef(scene) === formatSceneRef(open));
}

function recordEdit(state: AppState, before: AppState): void {
  const { scenario, scriptDraft, source } = state;
  const isRetyped = scriptDraft !== null && before.scriptDraft !== null && scriptDraft !== before.scriptDraft;
  const isRunChanged = scenario !== before.scenario || currentTimeline(state).spec !== currentTimeline(before).spec;
  if (!isRetyped && !isRunChanged) return;

  const scene = findOpenScene(state);
  if (scene === undefined || scene !== findOpenScene(before)) return;

  const savedText = getSavedScriptText(scene);
  if (savedText !== null && isRetyped) setUnsavedEdit(scene, scriptDraft.trimEnd() === savedText ? null : scriptDraft);
  // A what-if that is tried while the draft is presented has no stops, and is no edit.
  const isWhatIf = findOriginalSceneBranch(state) !== null;
  if (savedText === null && source.kind === 'custom' && source.isDraft === true && !isWhatIf)
    setUnsavedEdit(scene, JSON.stringify(toScenarioWithActions(scenario, currentTimeline(state))));
}

/** Empty unless the user is writing a scene. */
function formatDraft(state: AppState): string {
  return hasSceneWork(state) ? JSON.stringify(toScenarioWithActions(state.scenario, currentTimeline(state))) : '';
}

/** Whether the user has come here by undo, Back or opening something, and not by an edit. */
function hasTravelled({ undoStack, redoStack }: AppState, before: AppState): boolean {
  return redoStack.length > 0 || (undoStack !== before.undoStack && undoStack.at(-1)?.isEdit === false);
}

function saveDraft(state: AppState, before: AppState): void {
  const { scenario } = state;
  const isChanged = scenario !== before.scenario || currentTimeline(state).spec !== currentTimeline(before).spec;
  if (!isChanged || !hasSceneWork(state)) return;

  const [first] = getStops(scenario);
  const title = [scenario.title, (first?.question ?? first?.text)?.en].filter(Boolean).join(': ');
  // An older text must not take the place of a newer one.
  const edited = hasTravelled(state, before) ? '' : formatDraft(before);
  savePiece(savedScenes, { text: formatDraft(state), title }, edited);
}

watchStore(appStore, recordEdit);
watchStore(appStore, saveDraft);
