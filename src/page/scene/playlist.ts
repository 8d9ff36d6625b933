import { SCENES } from 'virtual:scenes';
import { hash64 } from '#base/hash.ts';
import { COURSE_CHAPTERS, isCoursePlaylist } from '#scenario/library/course.ts';
import {
  findSceneByName,
  formatPlaylist,
  formatSceneRef,
  indexInPlaylist,
  LECTURE_PLAYLIST,
  MAX_PLAYLIST_LENGTH,
  type Playlist,
  restorePlaylist,
  type SceneRef,
} from '#scenario/library/playlist.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { beginNavigation } from '../store/navigation.ts';
import { mergeLists, persistedWork } from '../store/persisted-work.ts';
import { findScriptRefusal } from '../store/ports.ts';
import { withLoadError } from '../store/resource-loading.ts';
import { appStore } from '../store/store.ts';
import type { AppState, ScenarioOrigin } from '../store/types.ts';
import { enterPlaylist, leavePlaylist } from '../store/view/page-actions.ts';
import { closeRoute } from '../store/view/route.ts';
import { openTool } from './tools.ts';

/** A position within a playlist. */
interface PlaylistPosition {
  readonly list: Playlist;
  readonly index: number;
}

/**
 * Returns the current scene's position in the active playlist. Null if there is no playlist or the scene is not in it.
 */
export function getPlaylistPosition(state: Pick<AppState, 'view' | 'source'>): PlaylistPosition | null {
  const ref = getSourceSceneRef(state.source);
  return ref === null ? null : findInList(getActivePlaylist(state), ref);
}

/** Returns the scene whose place in a playlist a scenario takes, or null. The result has no `own`. */
export function getSourceSceneRef(source: ScenarioOrigin): SceneRef | null {
  if (source.kind === 'scene') return { id: source.id, variant: source.variant };
  if (source.kind === 'own') return { id: source.id, variant: null };
  return source.kind === 'custom' ? (source.editOf ?? null) : null;
}

function findInList(list: Playlist, ref: SceneRef): PlaylistPosition | null {
  const index = indexInPlaylist(list, ref);
  return index < 0 ? null : { list, index };
}

/** Returns the link options that preserve the active playlist. Empty if the current scene is not in one. */
export function getPlaylistLinkView(state: Pick<AppState, 'view' | 'source'>): LinkViewOptions {
  const { list } = state.view;
  return list !== undefined && (getPlaylistPosition(state) !== null || isUnlistedCourseStep(state)) ? { list } : {};
}

/** The course's playlists have neither its tasks nor all of its sequels. */
function isUnlistedCourseStep({ view, source }: Pick<AppState, 'view' | 'source'>): boolean {
  if (!isCourseActive({ view })) return false;
  if (source.kind === 'task') return COURSE_CHAPTERS.some(({ task }) => task === source.name);
  return source.kind === 'scene' && COURSE_CHAPTERS.some(({ sequel }) => sequel === source.id);
}

let cached: { readonly text: string; readonly list: Playlist } = { text: '', list: [] };

/** Empty if no playlist is active. The same text gives the same array. */
export function getActivePlaylist({ view: { list: text = '' } }: Pick<AppState, 'view'>): Playlist {
  if (cached.text !== text) cached = { text, list: restorePlaylist(text) };
  return cached.list;
}

/**
 * Returns the current scene's position in the active playlist or, if there is none, in the 90-minute lecture. Null if
 * the scene is not in that list.
 */
export function getPresentationPosition(state: Pick<AppState, 'view' | 'source'>): PlaylistPosition | null {
  const { view, source } = state;
  if (view.list !== undefined || source.kind !== 'scene') return getPlaylistPosition(state);
  return findInList(LECTURE_PLAYLIST, source);
}

/** Returns the next or previous scene of the presentation. Null at either end of the list, or if there is no list. */
export function getAdjacentScene(state: Pick<AppState, 'view' | 'source'>, direction: 1 | -1): SceneRef | null {
  const position = getPresentationPosition(state);
  return position === null ? null : (position.list[position.index + direction] ?? null);
}

/** Returns the next scene in the playlist or, without one, in the library. Null after the last scene. */
export function getNextSceneForReader(state: Pick<AppState, 'view' | 'source'>): SceneRef | null {
  const { source } = state;
  const position = getPlaylistPosition(state);
  if (position !== null) return position.list[position.index + 1] ?? null;
  if (source.kind !== 'scene') return null;
  const scene = findSceneByName(source.id);
  if (scene === undefined) return null;
  const parts = [null, ...(scene.then ?? [])];
  const part = parts.indexOf(source.variant) + 1;
  const variant = part > 0 ? parts[part] : undefined;
  if (variant !== undefined) return { id: scene.id, variant };
  const next = SCENES[SCENES.findIndex(({ id }) => id === scene.id) + 1];
  return next === undefined ? null : { id: next.id, variant: null };
}

/** Loads and opens a scene, and calls `onOpened`. Does nothing if the user opens something else meanwhile. */
export async function openSceneByRef(ref: SceneRef, onOpened?: () => void): Promise<void> {
  const navigation = beginNavigation();
  // The scenario parser is not in the first chunk.
  const loading = import('#scenario/library/scene.ts').then(({ loadPlaylistScene }) => loadPlaylistScene(ref));
  const found = await withLoadError('scene', loading);
  if (navigation.isSuperseded()) return;

  const { language, setNotice } = appStore.getState();
  const refusal = found.ok && found.value.script !== undefined ? findScriptRefusal(language) : null;
  if (refusal !== null) {
    setNotice({ kind: 'problem', text: refusal });
    return;
  }

  if (found.ok) openTool('scene', { scenario: found.value, source: toSceneOrigin(ref) });
  else setNotice({ kind: 'problem', text: found.error.map(formatScenarioProblem).join(' ') });
  closeRoute();
  if (found.ok) onOpened?.();
}

export function toSceneOrigin({ id, variant, own }: SceneRef): ScenarioOrigin {
  return own === undefined ? { kind: 'scene', id, variant } : { kind: 'own', id };
}

/** Makes a playlist the active one and opens the scene at `index`, like `openSceneByRef`. */
export async function openPlaylist(list: Playlist, index = 0, onOpened?: () => void): Promise<void> {
  const ref = list[index];
  if (ref === undefined) return;
  await openSceneByRef(ref, () => {
    activatePlaylist(list);
    onOpened?.();
  });
}

export function activatePlaylist(list: Playlist): void {
  if (list.length === 0) leavePlaylist();
  else enterPlaylist(formatPlaylist(list));
}

export function isCourseActive({ view }: Pick<AppState, 'view'>): boolean {
  return isCoursePlaylist(view.list);
}

/** Deactivates the course, so that an exercise opened next does not offer the course's next step. */
export function leaveCourse(): void {
  if (isCourseActive(appStore.getState())) leavePlaylist();
}

/** The playlist that the user has put together. */
export const persistedUserPlaylist = persistedWork<Playlist>('playlist', {
  read: (text) => restorePlaylist(text ?? ''),
  write: formatPlaylist,
  merge: mergePlaylists,
});

/** Two versions of an own scene both stay. A list that is too long could not be read again, so library scenes give way. */
function mergePlaylists(stored: Playlist, copy: Playlist): Playlist {
  const getContent = (scene: SceneRef): string => JSON.stringify(scene.own?.scenario ?? formatSceneRef(scene));
  return mergeLists(stored, copy, getContent)
    .map((scene, index) =>
      index >= copy.length && scene.own !== undefined && copy.some(({ id }) => id === scene.id)
        ? { ...scene, id: `own-${hash64(getContent(scene))}` }
        : scene,
    )
    .filter(({ own }, index) => index < MAX_PLAYLIST_LENGTH || own !== undefined);
}

/** Edits the user's playlist. If it is the active one, the run goes on with the edited list. */
export function updateUserPlaylist(edit: (list: Playlist) => Playlist): void {
  const isActive = appStore.getState().view.list === formatPlaylist(persistedUserPlaylist.get());
  persistedUserPlaylist.update(edit);
  if (isActive) activatePlaylist(persistedUserPlaylist.get());
}
