import { LIBRARY } from 'virtual:library';
import { useEffect, useReducer } from 'react';
import { isOverlay } from '#scenario/library/overlays.ts';
import {
  formatPlaylist,
  isSelfStudyPlaylist,
  type Playlist,
  type PlaylistItem,
  type SceneRef,
} from '#scenario/library/playlist.ts';
import { useAppState } from '../store/hooks.ts';
import { selectStops } from '../store/scene/stop-selection.ts';
import { useSceneTextLocalizer, useTexts } from '../store/texts.ts';
import { loadSceneStops, peekSceneStops } from './item-stops.ts';
import { weighStops } from './own-scene.ts';

/** An item of a playlist with its start and end time, in minutes from the start of the playlist. */
export interface ScheduledItem {
  readonly item: PlaylistItem;
  readonly from: number;
  readonly to: number;
  /** The minutes that the item takes unless it names its own. */
  readonly estimate: number;
}

const SLIDE_MINUTES = 2;

/**
 * Computes each item's time slot. The course, `path` and a single scene are for self-study and take the full duration.
 * Any other list is a lecture, in which a scene may take less. A range counts only once its scene's stops have loaded.
 */
export function buildPlaylistSchedule(list: Playlist): readonly ScheduledItem[] {
  const isSelfStudy =
    list.every(({ own, slide }) => (own ?? slide) === undefined) && isSelfStudyPlaylist(formatPlaylist(list));
  const isLecture = list.length > 1 && !isSelfStudy;
  let from = 0;
  return list.map((item, index) => {
    const estimate = isOverlay(list, index) ? 0 : estimateItem(item, isLecture);
    const planned = { item, from, to: from + (item.minutes ?? estimate), estimate };
    from = planned.to;
    return planned;
  });
}

/** Estimates an item's duration in minutes. A range takes its share of the whole scene's minutes. */
function estimateItem(item: PlaylistItem, isLecture: boolean): number {
  if (item.slide !== undefined) return SLIDE_MINUTES;

  const { selection } = item;
  const scene = LIBRARY.find(({ id }) => id === item.id);
  const whole = item.own?.minutes ?? (isLecture ? scene?.lectureMinutes : undefined) ?? scene?.minutes ?? 0;
  if (selection === undefined) return whole;

  const { stops = [] } = peekSceneStops(item) ?? {};
  if (stops.length === 0) return whole;
  const kept = weighStops(selectStops(stops, selection), selection.questions);
  return Math.max(1, Math.round((whole * kept) / weighStops(stops)));
}

/** Loads the stops of these scenes for `peekSceneStops`, and renders again when some have arrived. */
function useLoadedStops(scenes: readonly SceneRef[]): void {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useAppState((state) => state.language);

  useEffect(() => {
    const missing = scenes.filter((scene) => peekSceneStops(scene) === null);
    if (missing.length > 0) void Promise.all(missing.map(loadSceneStops)).then(rerender);
  });
}

/** Like `buildPlaylistSchedule`, and loads what the ranges need. */
export function usePlaylistSchedule(list: Playlist): readonly ScheduledItem[] {
  useLoadedStops(list.flatMap((item) => (item.selection === undefined ? [] : item)));
  return buildPlaylistSchedule(list);
}

/**
 * Returns a function that gives the localized title of a scene, variant or slide. If `from` is the same scene, only the
 * variant's title is returned.
 */
export function useSceneTitle(): (item: PlaylistItem, from?: string | null) => string {
  const localize = useSceneTextLocalizer();
  const { palette, topbar, presentation } = useTexts();
  return ({ id, variant, own, slide }, from) => {
    if (slide !== undefined) return slide.title || presentation.slide;
    if (own !== undefined) return localize(own.scenario.title ?? topbar.untitled);
    const scene = LIBRARY.find((entry) => entry.id === id);
    const title = localize(scene?.title ?? id);
    const variantEntry = scene?.variants.find((entry) => entry.id === variant);
    if (variantEntry === undefined) return title;
    return from === id ? localize(variantEntry.title) : palette.variant(title, localize(variantEntry.title));
  };
}
