import { SCENES, type SceneEntry } from 'virtual:scenes';
import { fail, ok, type Result } from '#base/result.ts';
import type { Scenario } from '../types.ts';
import { COURSE_PARTS, isCoursePlaylist } from './course.ts';

/** A scene that the user has written or edited. The playlist carries all of it. */
interface OwnScene {
  readonly minutes: number;
  readonly scenario: Scenario;
}

/** A scene of the library, a variant of it, or a scene of the user's own. */
export interface SceneRef {
  readonly id: string;
  readonly variant: string | null;
  /** Present for an own scene. Its id starts with `own-` and stays the same when the scene is edited. */
  readonly own?: OwnScene;
}

/** Scenes in presentation order, without duplicates. */
export type Playlist = readonly SceneRef[];

/** Longer playlists would make links too long to send. */
export const MAX_PLAYLIST_LENGTH = 80;

/** The scenes of the 90-minute lecture. The remaining scenes are for homework and labs. */
export const LECTURE_PLAYLIST: Playlist = SCENES.filter(({ lectureMinutes }) => lectureMinutes !== undefined).map(
  ({ id }) => ({ id, variant: null }),
);

const toPlaylist = (...ids: readonly string[]): Playlist => ids.map((id) => ({ id, variant: null }));

/** The playlists that links can refer to by name, so their scenes never change. No scene has one of these names. */
export const NAMED_PLAYLISTS = {
  /** While one of these two lists is active, the steps of the course lead to each other. */
  course: toPlaylist(...COURSE_PARTS[0].chapters.map(({ scene }) => scene)),
  'course-2': toPlaylist(...COURSE_PARTS[1].chapters.flatMap(({ scene, sequel }) => [scene, sequel ?? []].flat())),
  /** The 45-minute lecture, in the order of the course. */
  'short-lecture': toPlaylist(
    'same-log',
    'first-election',
    'split-vote',
    'shared-voter',
    'when-it-is-done',
    'how-many-may-die',
    'two-leaders',
    'leftover-entry',
    'up-to-date-log',
    'last-trap',
  ),
  /** The second 45-minute lecture, in the order of part two of the course. */
  'short-lecture-2': toPlaylist(
    'too-far-behind',
    'voting-from-a-snapshot',
    'old-and-new',
    'removed-but-running',
    'rival-changes',
    'asked-twice',
    'ask-before-reading',
    'lease',
  ),
  /** Only links and stored playlists name `path` and `lecture-45`. */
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

/** Returns whether a formatted playlist is for self-study, and not a lecture. */
export function isSelfStudyPlaylist(formatted: string): boolean {
  return formatted === 'path' || isCoursePlaylist(formatted);
}

/** Formats a scene reference as in links: `old-term-trap/off`. */
export function formatSceneRef({ id, variant }: SceneRef): string {
  return variant === null ? id : `${id}/${variant}`;
}

export const PLAYLIST_VERSION = 1;

interface PlaylistJson {
  readonly raftlightPlaylist: typeof PLAYLIST_VERSION;
  readonly scenes: readonly (string | (OwnScene & { readonly id: string }))[];
}

export function playlistToJson(list: Playlist): PlaylistJson {
  const scenes = list.map((ref) => (ref.own === undefined ? formatSceneRef(ref) : { id: ref.id, ...ref.own }));
  return { raftlightPlaylist: PLAYLIST_VERSION, scenes };
}

/** Returns whether a formatted playlist has own scenes. It then does not fit into the query of a scene link. */
export function hasOwnScenes(formatted: string): boolean {
  return formatted.startsWith('{');
}

/**
 * The inverse of `formatPlaylist`, for text that the page has stored itself. Own scenes are validated only when they are
 * opened, and a scene that has left the library is dropped, so that it does not take the user's own scenes with it.
 */
export function restorePlaylist(formatted: string): Playlist {
  if (!hasOwnScenes(formatted)) {
    const read = parsePlaylist(formatted);
    return read.ok ? read.value : [];
  }
  return (JSON.parse(formatted) as PlaylistJson).scenes.flatMap((item) =>
    typeof item === 'string'
      ? (parseSceneRef(item) ?? [])
      : { id: item.id, variant: null, own: { minutes: item.minutes, scenario: { ...item.scenario } } },
  );
}

/**
 * Formats a playlist as text: a name such as `lecture`, a list such as `same-log,old-term-trap/off`, or JSON if it has
 * own scenes.
 */
export function formatPlaylist(list: Playlist): string {
  if (list.some(({ own }) => own !== undefined)) return JSON.stringify(playlistToJson(list));
  const written = list.map(formatSceneRef).join(',');
  return (
    Object.entries(NAMED_PLAYLISTS).find(([, named]) => named.map(formatSceneRef).join(',') === written)?.[0] ?? written
  );
}

/**
 * Parses a playlist from a link or user input, resolving aliases such as figure numbers. The error is an English
 * message that names the offending entry.
 */
export function parsePlaylist(text: string): Result<Playlist, string> {
  for (const [name, named] of Object.entries(NAMED_PLAYLISTS)) if (text === name) return ok(named);

  const words = text.split(',').filter((word) => word !== '');
  if (words.length === 0)
    return fail('The playlist in this link is empty. List scenes from the library, separated by commas.');
  if (words.length > MAX_PLAYLIST_LENGTH)
    return fail(`The playlist in this link is longer than ${MAX_PLAYLIST_LENGTH} scenes.`);

  const list: SceneRef[] = [];
  for (const word of words) {
    const found = parseSceneRef(word);
    if (found === null) {
      return fail(
        `The playlist in this link lists “${word.slice(0, 60)}”, which is not in the library. Correct the link, or open the scene without the list.`,
      );
    }
    if (list.some((other) => formatSceneRef(other) === formatSceneRef(found))) {
      return fail(`The playlist in this link lists “${word}” twice. A scene can appear only once.`);
    }
    list.push(found);
  }
  return ok(list);
}

/** Finds a scene by its id or by an alias, such as a figure number. */
export function findSceneByName(name: string, scenes: readonly SceneEntry[] = SCENES): SceneEntry | undefined {
  return scenes.find(({ id, aliases }) => id === name || aliases?.includes(name) === true);
}

/** Redirects a reference to a scene that was merged into another one. Any other reference is returned unchanged. */
export function resolveMergedScene(ref: SceneRef, scenes: readonly SceneEntry[] = SCENES): SceneRef {
  const name = formatSceneRef(ref);
  for (const { id, merged = {} } of scenes)
    if (Object.hasOwn(merged, name)) return { id, variant: merged[name] ?? null };
  return ref;
}

export function parseSceneRef(word: string): SceneRef | null {
  const [written = '', part = null, ...more] = word.split('/');
  const { id: name, variant } = resolveMergedScene({ id: written, variant: part });
  const scene = findSceneByName(name);
  if (scene === undefined || more.length > 0) return null;
  if (variant !== null && scene.variants?.includes(variant) !== true) return null;
  return { id: scene.id, variant };
}

/**
 * Returns the index of a scene in a playlist, or -1. A variant that is not listed falls back to the index of its base
 * scene.
 */
export function indexInPlaylist(list: Playlist, { id, variant }: SceneRef): number {
  const exact = list.findIndex((other) => other.id === id && other.variant === variant);
  return exact >= 0 ? exact : list.findIndex((other) => other.id === id && other.variant === null);
}
