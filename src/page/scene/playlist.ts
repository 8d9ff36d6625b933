import { SCENES } from 'virtual:scenes';
import { isDeepEqual } from '#base/deep-equal.ts';
import { lazyModule } from '#base/lazy-module.ts';
import { COURSE_CHAPTERS, isCoursePlaylist } from '#scenario/library/course.ts';
import {
  findSceneByName,
  formatLecture,
  formatSceneRef,
  getItemName,
  LECTURE_PLAYLIST,
  type Lecture,
  type Playlist,
  type PlaylistItem,
  restoreLecture,
  type SceneRef,
  type Slide,
} from '#scenario/library/playlist.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { getCurrentRun, type RunState } from '../store/current-run.ts';
import { beginNavigation } from '../store/navigation.ts';
import { pickPlaylist } from '../store/place.ts';
import { loadWithRetry, withLoadError } from '../store/resource-loading.ts';
import { toItemOrigin } from '../store/scene/stop-selection.ts';
import { appStore } from '../store/store.ts';
import type { AppState, ScenarioOrigin } from '../store/types.ts';
import { enterPlaylist, leavePlaylist } from '../store/view/page-actions.ts';
import { closeRoute } from '../store/view/route.ts';
import { loadScriptStops } from './script-stops.ts';
import { openTool } from './tools.ts';

/** An item to open, and its index in the active playlist if it comes from there. */
export interface ItemTarget {
  readonly item: PlaylistItem;
  readonly index?: number;
}

export interface PlaylistPosition extends Required<ItemTarget>, Lecture {}

type ListedState = Pick<AppState, 'linkOptions' | 'source'>;

/** Returns the open item's position in the active playlist. Null if there is no playlist or the run is not in it. */
export function getPlaylistPosition(state: ListedState): PlaylistPosition | null {
  return findInList(getActiveLecture(state), state.source, state.linkOptions.item);
}

/** Like `getPlaylistPosition`, but a what-if has the position of the item that it has left. */
export function getOriginalPosition(state: RunState, linkOptions: AppState['linkOptions']): PlaylistPosition | null {
  return getPlaylistPosition({ linkOptions, source: (getCurrentRun(state).original?.setup ?? state).source });
}

/** Returns the scene whose place in a playlist a scenario takes, or null. The result has no `own`. */
export function getSourceSceneRef(source: ScenarioOrigin): SceneRef | null {
  if (source.kind === 'scene') return { id: source.id, variant: source.variant };
  if (source.kind === 'own') return { id: source.id, variant: null };
  return source.kind === 'custom' ? (source.editOf ?? null) : null;
}

/** Whether a run is this item, or the user's edit of its scene. */
function isRunOfItem(source: ScenarioOrigin, item: PlaylistItem): boolean {
  if (source.kind !== 'custom') return isDeepEqual(source, toItemOrigin(item));
  return source.editOf !== undefined && formatSceneRef(source.editOf) === getItemName(item);
}

/**
 * Finds the open run's position in a playlist. The place keeps its index when another run opens, so `openIndex` counts
 * only while that item is the run. A scene that was opened by its name is the first such item. A variant that is not
 * listed takes the position of its scene.
 */
function findInList(lecture: Lecture, source: ScenarioOrigin, openIndex = -1): PlaylistPosition | null {
  const { list } = lecture;
  const isOpen = (item: PlaylistItem | undefined): boolean => item !== undefined && isRunOfItem(source, item);
  let index = isOpen(list[openIndex]) ? openIndex : list.findIndex(isOpen);

  const ref = getSourceSceneRef(source);
  if (index < 0 && ref !== null && ref.variant !== null)
    index = list.findIndex(({ id, variant, selection }) => id === ref.id && variant === null && !selection);

  const item = list[index];
  return item === undefined ? null : { ...lecture, index, item };
}

/** Returns the link options that preserve the active playlist. Empty unless the run is in one, or is a what-if of an item. */
export function getPlaylistLinkView(state: AppState): LinkViewOptions {
  const { linkOptions } = state;
  return getOriginalPosition(state, linkOptions) !== null || isUnlistedCourseStep(state)
    ? pickPlaylist(linkOptions)
    : {};
}

/**
 * Whether the run is a task or a sequel of the active course, whose playlists have neither its tasks nor all of its
 * sequels.
 */
function isUnlistedCourseStep({ linkOptions, source }: ListedState): boolean {
  if (!isCourseActive({ linkOptions })) return false;
  if (source.kind === 'task') return COURSE_CHAPTERS.some(({ task }) => task === source.name);
  return source.kind === 'scene' && COURSE_CHAPTERS.some(({ sequel }) => sequel === source.id);
}

let cached: { readonly text: string; readonly lecture: Lecture } = { text: '', lecture: { list: [] } };

/**
 * Returns the active playlist as a lecture, which has no items if none is active. The same text gives the same object.
 */
export function getActiveLecture({ linkOptions: { list: text = '' } }: Pick<AppState, 'linkOptions'>): Lecture {
  if (cached.text !== text) cached = { text, lecture: restoreLecture(text) };
  return cached.lecture;
}

export function getActivePlaylist(state: Pick<AppState, 'linkOptions'>): Playlist {
  return getActiveLecture(state).list;
}

/**
 * Returns the current scene's position in the active playlist or, if there is none, in the 90-minute lecture. Null if
 * the scene is not in that list.
 */
export function getPresentationPosition(state: ListedState): PlaylistPosition | null {
  const { linkOptions, source } = state;
  if (linkOptions.list !== undefined || source.kind !== 'scene') return getPlaylistPosition(state);
  return findInList({ list: LECTURE_PLAYLIST }, source);
}

/** Returns the next or previous item of the presentation. Null at either end of the list, or if there is no list. */
export function getAdjacentItem(state: ListedState, direction: 1 | -1): ItemTarget | null {
  const position = getPresentationPosition(state);
  if (position === null) return null;

  const index = position.index + direction;
  const item = position.list[index];
  return item === undefined ? null : { item, index };
}

/** Returns the next item in the playlist or, without one, the next scene in the library. Null after the last. */
export function getNextItemForReader(state: ListedState): ItemTarget | null {
  const { source } = state;
  if (getPlaylistPosition(state) !== null) return getAdjacentItem(state, 1);
  if (source.kind !== 'scene') return null;
  const scene = findSceneByName(source.id);
  if (scene === undefined) return null;
  const parts = [null, ...(scene.then ?? [])];
  const part = parts.indexOf(source.variant) + 1;
  const variant = part > 0 ? parts[part] : undefined;
  if (variant !== undefined) return { item: { id: scene.id, variant } };
  const next = SCENES[SCENES.findIndex(({ id }) => id === scene.id) + 1];
  return next === undefined ? null : { item: { id: next.id, variant: null } };
}

/** Loads and opens a whole scene, like `openItem`. */
export function openSceneByRef(ref: SceneRef, onOpened?: () => void): Promise<void> {
  return openItem({ item: ref }, onOpened);
}

/** Loads an item, opens it at its start, and calls `onOpened`. Does nothing if the user opens something else meanwhile. */
export async function openItem({ item, index }: ItemTarget, onOpened?: () => void): Promise<void> {
  const navigation = beginNavigation();
  // The scenario parser is not in the first chunk.
  const loading = import('#scenario/library/scene.ts').then(({ loadPlaylistScene }) => loadPlaylistScene(item));
  const found = await withLoadError('scene', loading);

  const { setNotice } = appStore.getState();
  const showStart = found.ok ? await prepareItemStart(item, found.value) : undefined;
  if (item.slide !== undefined) await prepareSlide(item.slide);
  if (navigation.isSuperseded()) return;

  if (found.ok) openTool('scene', { scenario: found.value, source: toItemOrigin(item) });
  else setNotice({ kind: 'problem', text: found.error.map(formatScenarioProblem).join(' ') });
  closeRoute();
  if (!found.ok) return;

  const { list } = appStore.getState().linkOptions;
  if (list !== undefined) enterPlaylist(list, index);
  onOpened?.();
  showStart?.();
}

/** Loads what a range of stops needs. Returns the function that goes to its first stop once the item is open, if it has one. */
async function prepareItemStart(item: PlaylistItem, scenario: Scenario): Promise<(() => void) | undefined> {
  if (item.selection === undefined) return undefined;
  const { showRangeStart } = await withLoadError('scene', itemStops.load());
  await loadScriptStops(scenario);
  return showRangeStart;
}

const pictureDecoder = lazyModule(() => import('./decode-picture.ts'));

/** Loads a slide's picture, if it has one. Await this before the slide is shown, so that the screen is never blank. */
export async function prepareSlide({ picture }: Slide): Promise<void> {
  if (picture !== undefined) await (await loadWithRetry('rest', pictureDecoder.load)).decodePicture(picture);
}

export const itemStops = lazyModule(() => import('./item-stops.ts'));

/** Makes a lecture the active one and opens the item at `index`, like `openItem`. */
export async function openLecture(lecture: Lecture, index = 0, onOpened?: () => void): Promise<void> {
  const item = lecture.list[index];
  if (item === undefined) return;
  await openItem({ item }, () => {
    enterPlaylist(formatLecture(lecture), index);
    onOpened?.();
  });
}

export function isCourseActive({ linkOptions }: Pick<AppState, 'linkOptions'>): boolean {
  return isCoursePlaylist(linkOptions.list);
}

/** Deactivates the course, so that an exercise opened next does not offer the course's next step. */
export function leaveCourse(): void {
  if (isCourseActive(appStore.getState())) leavePlaylist();
}
