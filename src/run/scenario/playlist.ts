import { SCENES, type SceneEntry } from 'virtual:scenes';
import { fail, ok, type Result } from '../../base/result.ts';

/** A scene of the library, or a variant of it. */
export interface SceneRef {
  readonly id: string;
  readonly variant: string | null;
}

/** Scenes in the order in which they are to be shown, each once. */
export type Playlist = readonly SceneRef[];

/** Longer ones would make links that cannot be sent. */
export const MAX_PLAYLIST_LENGTH = 80;

/** The lecture of ninety minutes. Its other scenes are for home and for the laboratory. */
export const LECTURE_PLAYLIST: Playlist = SCENES.filter(({ lectureMinutes }) => lectureMinutes !== undefined).map(
  ({ id }) => ({ id, variant: null }),
);

const toPlaylist = (...ids: readonly string[]): Playlist => ids.map((id) => ({ id, variant: null }));

/** The lists that links know by name; no scene is called so. */
export const NAMED_PLAYLISTS = {
  /** For whoever learns Raft alone. `path` of the texts tells the story that joins them. */
  path: toPlaylist(
    'same-log',
    'first-election',
    'split-vote',
    'one-vote-per-term',
    'lagging-commit',
    'two-leaders',
    'repairing-logs',
    'who-could-win',
    'old-term-trap',
    'deposed-leader-commits',
  ),
  'lecture-45': toPlaylist(
    'same-log',
    'how-many-may-die',
    'first-election',
    'split-vote',
    'two-leaders',
    'lagging-commit',
    'consistency-check',
    'repairing-logs',
    'best-leader',
    'old-term-trap',
    'joint-consensus',
  ),
  lecture: LECTURE_PLAYLIST,
};

/** `old-term-trap/off`, as links write it. */
export function formatSceneRef({ id, variant }: SceneRef): string {
  return variant === null ? id : `${id}/${variant}`;
}

/** What a link carries: `lecture`, or `same-log,old-term-trap/off`. */
export function formatPlaylist(list: Playlist): string {
  const written = list.map(formatSceneRef).join(',');
  return (
    Object.entries(NAMED_PLAYLISTS).find(([, named]) => named.map(formatSceneRef).join(',') === written)?.[0] ?? written
  );
}

/**
 * Reads what a link or a person wrote; names of figures become the scenes that they stand for. The problem is an English
 * sentence that names the word which is not in the library.
 */
export function parsePlaylist(text: string): Result<Playlist, string> {
  for (const [name, named] of Object.entries(NAMED_PLAYLISTS)) if (text === name) return ok(named);
  const words = text.split(',').filter((word) => word !== '');
  if (words.length === 0) return fail('The playlist of this link is empty. Name scenes of the library, with commas.');
  if (words.length > MAX_PLAYLIST_LENGTH)
    return fail(`The playlist of this link is longer than ${MAX_PLAYLIST_LENGTH} scenes.`);
  const list: SceneRef[] = [];
  for (const word of words) {
    const found = parseSceneRef(word);
    if (found === null) {
      return fail(
        `The playlist of this link names “${word.slice(0, 60)}”, which is not in the library. Correct the link, or open the scene without the list.`,
      );
    }
    if (list.some((other) => formatSceneRef(other) === formatSceneRef(found))) {
      return fail(`The playlist of this link names “${word}” twice. Each scene stands in a playlist once.`);
    }
    list.push(found);
  }
  return ok(list);
}

/** A scene by its name or by another name of it, such as the number of a figure. */
export function findSceneByName(name: string, scenes: readonly SceneEntry[] = SCENES): SceneEntry | undefined {
  return scenes.find(({ id, aliases }) => id === name || aliases?.includes(name) === true);
}

/** Where a scene stands that has become a variant of another one. Every other scene stands where it is said to. */
export function resolveMergedScene(ref: SceneRef, scenes: readonly SceneEntry[] = SCENES): SceneRef {
  const name = formatSceneRef(ref);
  for (const { id, merged = {} } of scenes)
    if (Object.hasOwn(merged, name)) return { id, variant: merged[name] ?? null };
  return ref;
}

function parseSceneRef(word: string): SceneRef | null {
  const [written = '', part = null, ...more] = word.split('/');
  const { id: name, variant } = resolveMergedScene({ id: written, variant: part });
  const scene = findSceneByName(name);
  if (scene === undefined || more.length > 0) return null;
  if (variant !== null && scene.variants?.includes(variant) !== true) return null;
  return { id: scene.id, variant };
}

/** Where in a playlist a scene stands; -1 when it is not in it. A variant stands where its scene does, if only that is in it. */
export function indexInPlaylist(list: Playlist, { id, variant }: SceneRef): number {
  const exact = list.findIndex((other) => other.id === id && other.variant === variant);
  return exact >= 0 ? exact : list.findIndex((other) => other.id === id && other.variant === null);
}
