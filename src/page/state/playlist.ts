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
import { loadSceneScenario } from '../../run/scenario/scene.ts';
import { formatSceneLink, type LinkViewOptions } from '../../run/scenario/scene-link.ts';
import { persistedValue } from './persisted.ts';
import { withLoadError } from './resource-loading.ts';
import { closeRoute } from './route.ts';
import type { App } from './store.ts';
import type { AppState } from './types.ts';

/** Where in a playlist the page stands. */
interface PlaylistPosition {
  readonly list: Playlist;
  readonly index: number;
}

/** The scene on show in the playlist that the page was opened with; null without one, and beside it. */
export function getPlaylistPosition(state: Pick<AppState, 'view' | 'source'>): PlaylistPosition | null {
  const { view, source } = state;
  if (view.list === undefined || source.kind !== 'scene') return null;
  return findInList(parseCached(view.list), source);
}

function findInList(list: Playlist, ref: SceneRef): PlaylistPosition | null {
  const index = indexInPlaylist(list, ref);
  return index < 0 ? null : { list, index };
}

/** How a link within the playlist of the page asks to be looked at; beside the playlist, and without one, like any other. */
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
 * The list in which a presenter goes on: the playlist, or, where the page was opened without one, the lecture of ninety
 * minutes. Null for a scene that is in neither.
 */
export function getPresentationPosition(state: Pick<AppState, 'view' | 'source'>): PlaylistPosition | null {
  const { view, source } = state;
  if (view.list !== undefined || source.kind !== 'scene') return getPlaylistPosition(state);
  return findInList(LECTURE_PLAYLIST, source);
}

/** What a presenter shows after or before the scene on show; null at the ends of the list, and without one. */
export function getAdjacentScene(state: Pick<AppState, 'view' | 'source'>, direction: 1 | -1): SceneRef | null {
  const position = getPresentationPosition(state);
  return position === null ? null : (position.list[position.index + direction] ?? null);
}

/** The scene that a reader goes on with: in the playlist or, without one, in the library. Null after the last one. */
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

/** Opens a scene of a playlist; the library has all scenes that a playlist can name. */
export async function openSceneByRef(app: App, { id, variant }: SceneRef): Promise<void> {
  const found = await withLoadError('scene', loadSceneScenario(id, variant));
  if (found.ok) app.getState().openScenario(found.value, { kind: 'scene', id, variant });
  closeRoute();
}

/** Opens a playlist at one of its scenes; the page stands in it from then on. */
export async function openPlaylist(app: App, list: Playlist, index = 0): Promise<void> {
  const ref = list[index];
  if (ref === undefined) return;
  await openSceneByRef(app, ref);
  app.setState(({ view }) => ({ view: { ...view, list: formatPlaylist(list) } }));
}

/** What brings somebody else to the first scene of a playlist, after the address of the page. */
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

/** The page goes on without its playlist. */
export function leavePlaylist(app: App): void {
  app.setState(({ view: { list: _, ...view } }) => ({ view }));
}

/** The same way of looking in another mode, or in none: what belongs to a mode goes with it, the playlist stays. */
export function withViewMode({ list }: LinkViewOptions, mode?: string): LinkViewOptions {
  return { ...(mode !== undefined && { mode }), ...(list !== undefined && { list }) };
}

/** The playlist that the person puts together. */
export const persistedUserPlaylist = persistedValue<Playlist>(
  'playlist',
  (text) => {
    const outcome = parsePlaylist(text ?? '');
    return outcome.ok ? outcome.value : [];
  },
  formatPlaylist,
);
