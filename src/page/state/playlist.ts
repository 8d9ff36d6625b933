import { SCENES } from 'virtual:scenes';
import {
  findSceneByName,
  formatPlaylist,
  indexInPlaylist,
  LECTURE_PLAYLIST,
  type Playlist,
  parsePlaylist,
  type SceneRef,
} from '../../run/scenario/playlist.ts';
import { formatSceneLink, type LinkViewOptions } from '../../run/scenario/scene-link.ts';
import { persistedValue } from './persisted.ts';
import { withLoadError } from './resource-loading.ts';
import { closeRoute } from './route.ts';
import { appStore } from './store.ts';
import type { AppState } from './types.ts';

/** A position within a playlist. */
interface PlaylistPosition {
  readonly list: Playlist;
  readonly index: number;
}

/**
 * Returns the current scene's position in the active playlist. Null if there is no playlist or the scene is not in it.
 */
export function getPlaylistPosition(state: Pick<AppState, 'view' | 'source'>): PlaylistPosition | null {
  const { view, source } = state;
  if (view.list === undefined || source.kind !== 'scene') return null;
  return findInList(parseCached(view.list), source);
}

function findInList(list: Playlist, ref: SceneRef): PlaylistPosition | null {
  const index = indexInPlaylist(list, ref);
  return index < 0 ? null : { list, index };
}

/** Returns the link options that preserve the active playlist. Empty if the current scene is not in one. */
export function getPlaylistLinkView(state: Pick<AppState, 'view' | 'source'>): LinkViewOptions {
  const { list } = state.view;
  return list !== undefined && getPlaylistPosition(state) !== null ? { list } : {};
}

let cached: { readonly text: string; readonly list: Playlist } = { text: '', list: [] };

function parseCached(text: string): Playlist {
  if (cached.text !== text) {
    const outcome = parsePlaylist(text);
    cached = { text, list: outcome.ok ? outcome.value : [] };
  }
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
  const next = SCENES[SCENES.indexOf(scene) + 1];
  return next === undefined ? null : { id: next.id, variant: null };
}

/** Loads and opens a scene. Every scene that a playlist can name is in the library. */
export async function openSceneByRef({ id, variant }: SceneRef): Promise<void> {
  // The scenario parser is not in the first chunk.
  const loading = import('../../run/scenario/scene.ts').then(({ loadSceneScenario }) => loadSceneScenario(id, variant));
  const found = await withLoadError('scene', loading);
  if (found.ok) appStore.getState().openScenario(found.value, { kind: 'scene', id, variant });
  closeRoute();
}

/** Makes a playlist the active one and opens the scene at `index`. */
export async function openPlaylist(list: Playlist, index = 0): Promise<void> {
  const ref = list[index];
  if (ref === undefined) return;
  await openSceneByRef(ref);
  appStore.setState(({ view }) => ({ view: { ...view, list: formatPlaylist(list) } }));
}

/** Returns the URL hash that opens a playlist at its first scene. */
export function buildPlaylistHash(list: Playlist): string {
  const [first] = list;
  if (first === undefined) throw new Error('an empty playlist has no link');
  return formatSceneLink({
    scene: first.id,
    variant: first.variant,
    position: null,
    view: { list: formatPlaylist(list) },
  });
}

/** Deactivates the playlist and stays on the current scene. */
export function leavePlaylist(): void {
  appStore.setState(({ view: { list: _, ...view } }) => ({ view }));
}

/** Returns view options for another mode, or for none. Keeps the playlist and drops all other options. */
export function withViewMode({ list }: LinkViewOptions, mode?: string): LinkViewOptions {
  return { ...(mode !== undefined && { mode }), ...(list !== undefined && { list }) };
}

/** The playlist that the user has put together. */
export const persistedUserPlaylist = persistedValue<Playlist>(
  'playlist',
  (text) => {
    const outcome = parsePlaylist(text ?? '');
    return outcome.ok ? outcome.value : [];
  },
  formatPlaylist,
);
