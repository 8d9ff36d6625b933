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

/** What a playlist keeps of a scene. Stops are numbered from 1, and both ends are included. */
export interface StopSelection {
  readonly from?: number;
  readonly to?: number;
  /** The run shows the outcome and the explanation of each question, without asking it. */
  readonly questions?: false;
}

/** A what-if that was tried in class. It has its whole run, so that it outlasts any change of its scene. */
export interface ClassWhatIf {
  readonly id: string;
  /** The stop of the whole scene at which it was tried, counted from 1. The opening is 0. */
  readonly stop: number;
  /** Set once that stop has been deleted, or the run before it has changed. */
  readonly stopLost?: true;
  readonly title: string;
  readonly outcome: string;
  readonly scenario: Scenario;
  /** The steps at which it leaves its scene, and at which `outcome` is true. */
  readonly startStep: number;
  readonly endStep: number;
}

interface ItemOptions {
  /** Overrides the estimate. */
  readonly minutes?: number;
  /** Those that the lecturer has kept. Never empty. */
  readonly whatIfs?: readonly ClassWhatIf[];
}

export interface SceneItem extends SceneRef, ItemOptions {
  /** Absent for a whole scene with its questions. */
  readonly selection?: StopSelection;
  readonly slide?: never;
}

export interface Slide {
  readonly title: string;
  /** Plain text, in which an indented line is code. Empty with `markdown`. With `picture`, it is for screen readers. */
  readonly text: string;
  readonly markdown?: string;
  /** The hash of a picture that fills the slide (pictures.ts). */
  readonly picture?: string;
  /** The speaker notes. Never empty. */
  readonly notes?: string;
  readonly pdf?: PdfOrigin;
}

/** Where a slide's picture came from, for replacing it with a page of a revised PDF. */
interface PdfOrigin {
  readonly file: string;
  /** The page's own title. A slide with another has been renamed. */
  readonly title: string;
  /** Set if a revised PDF no longer has the page. */
  readonly pageLost?: true;
}

interface SlideItem extends Partial<Record<keyof SceneRef | 'selection', never>>, ItemOptions {
  readonly slide: Slide;
}

export type PlaylistItem = SceneItem | SlideItem;

/** Items in presentation order. A scene may appear more than once, so only its index identifies an item. */
export type Playlist = readonly PlaylistItem[];

/** A playlist with its name, as a file or a link has it. */
export interface Lecture {
  /** Stays the same through all edits, so that a student's progress outlasts a newer link. */
  readonly id?: string | undefined;
  readonly title?: string | undefined;
  /** The ID of each item that has another than its default one, by that default (item-ids.ts). Never empty. */
  readonly itemIds?: Readonly<Record<string, string>> | undefined;
  /** Where the lecturer has uploaded its web page. */
  readonly address?: string | undefined;
  readonly list: Playlist;
}

/** The most items in a list of names, and in version 1 of the format. */
export const MAX_PLAYLIST_LENGTH = 80;

export const MAX_LECTURE_ITEMS = 500;

/** The scenes of the 90-minute lecture. The remaining scenes are for homework and labs. */
export const LECTURE_PLAYLIST: readonly SceneRef[] = SCENES.filter(
  ({ lectureMinutes }) => lectureMinutes !== undefined,
).map(({ id }) => ({ id, variant: null }));

const toPlaylist = (...ids: readonly string[]): readonly SceneRef[] => ids.map((id) => ({ id, variant: null }));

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

export const PLAYLIST_VERSION = 2;

type SceneJson = string | (OwnScene & { readonly id: string });
export type ItemJson = SceneJson | SlideItem | (StopSelection & ItemOptions & { readonly scene: SceneJson });

interface PlaylistJson extends Omit<Lecture, 'list'> {
  readonly raftlightPlaylist: number;
  readonly scenes: readonly ItemJson[];
}

/** Writes version 1 wherever that can hold the lecture, so that older releases open it. */
export function lectureToJson({ id, title, itemIds, address, list }: Lecture): PlaylistJson {
  const hasNewMembers = list.some(({ slide }) => (slide?.picture ?? slide?.notes) !== undefined);
  return {
    raftlightPlaylist: hasNewMembers || list.length > MAX_PLAYLIST_LENGTH ? PLAYLIST_VERSION : 1,
    ...(id && { id }),
    ...(title && { title }),
    ...(address && { address }),
    scenes: list.map(itemToJson),
    ...(itemIds && { itemIds }),
  };
}

export function itemToJson(item: PlaylistItem): ItemJson {
  if (item.slide !== undefined) return item;

  const { id, variant: _, own, selection, ...options } = item;
  const scene = own === undefined ? formatSceneRef(item) : { id, ...own };
  return hasOptions(item) ? { scene, ...selection, ...options } : scene;
}

/** Returns null for a scene that is not in the library. */
export function itemFromJson(json: ItemJson): PlaylistItem | null {
  if (typeof json === 'string') return parseSceneRef(json);
  if ('slide' in json) return json;
  if ('id' in json) return { id: json.id, variant: null, own: { minutes: json.minutes, scenario: json.scenario } };

  const { scene, from = 1, to, questions = true, ...options } = json;
  const ref = itemFromJson(scene) as SceneRef | null;
  return ref && withSelection({ ...ref, ...options }, { from, to, questions });
}

/** Leaves out the defaults, so that two items that mean the same are equal. */
export function withSelection(
  { selection: _, ...item }: SceneItem,
  { from = 1, to, questions = true }: { from?: number; to?: number | undefined; questions?: boolean },
): SceneItem {
  const selection = { ...(from > 1 && { from }), ...(to !== undefined && { to }), ...(!questions && { questions }) };
  return Object.keys(selection).length === 0 ? item : { ...item, selection };
}

function hasOptions({ slide, selection, minutes, whatIfs }: PlaylistItem): boolean {
  return (slide ?? selection ?? minutes ?? whatIfs) !== undefined;
}

/** Returns the name of an item's scene, or `slide`. Several items can have the same name. */
export function getItemName(item: PlaylistItem): string {
  return item.slide === undefined ? formatSceneRef(item) : 'slide';
}

/** Whether a playlist is more than a sequence of different scenes: it has a slide, an option or a repetition. */
export function isArranged(list: Playlist): boolean {
  return list.some(hasOptions) || new Set(list.map(getItemName)).size < list.length;
}

/** Returns whether a formatted playlist is JSON, which does not fit into the query of a scene link. */
export function needsListLink(formatted: string): boolean {
  return formatted.startsWith('{');
}

/**
 * The inverse of `formatLecture`, for text that the page has stored itself. Own scenes are validated only when they are
 * opened, and a scene that has left the library is dropped, so that it does not take the user's own scenes with it.
 */
export function restoreLecture(formatted: string): Lecture {
  if (!needsListLink(formatted)) {
    const read = parsePlaylist(formatted);
    return { list: read.ok ? read.value : [] };
  }
  const { raftlightPlaylist: _, scenes, ...name } = JSON.parse(formatted) as PlaylistJson;
  return { ...name, list: scenes.flatMap((json) => itemFromJson(json) ?? []) };
}

export function formatLecture(lecture: Lecture): string {
  return lecture.id || lecture.title || lecture.itemIds || lecture.address
    ? JSON.stringify(lectureToJson(lecture))
    : formatPlaylist(lecture.list);
}

/** Formats a playlist as text: a name such as `lecture`, a list such as `same-log,old-term-trap/off`, or else JSON. */
export function formatPlaylist(list: Playlist): string {
  if (isArranged(list) || list.some(({ own }) => own !== undefined)) return JSON.stringify(lectureToJson({ list }));
  const written = list.map(getItemName).join(',');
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
    return fail('The lecture in this link is empty. List scenes from the library, separated by commas.');
  if (words.length > MAX_PLAYLIST_LENGTH)
    return fail(`The lecture in this link is longer than ${MAX_PLAYLIST_LENGTH} scenes.`);

  const list: SceneRef[] = [];
  for (const word of words) {
    const found = parseSceneRef(word);
    if (found === null) {
      return fail(
        `The lecture in this link lists “${word.slice(0, 60)}”, which is not in the library. Correct the link, or open the scene without the list.`,
      );
    }
    if (list.some((other) => formatSceneRef(other) === formatSceneRef(found))) {
      return fail(`The lecture in this link lists “${word}” twice. To repeat a scene, build the lecture under Teach.`);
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

function parseSceneRef(word: string): SceneRef | null {
  const [written = '', part = null, ...more] = word.split('/');
  const { id: name, variant } = resolveMergedScene({ id: written, variant: part });
  const scene = findSceneByName(name);
  if (scene === undefined || more.length > 0) return null;
  if (variant !== null && scene.variants?.includes(variant) !== true) return null;
  return { id: scene.id, variant };
}
