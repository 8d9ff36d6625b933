import { LIBRARY } from 'virtual:library';
import { formatPlaylist, isSelfStudyPlaylist, type Playlist, type SceneRef } from '#scenario/library/playlist.ts';
import { useSceneTextLocalizer, useTexts } from '../store/texts.ts';

/** A scene of a playlist with its start and end time, in minutes from the start of the playlist. */
interface ScheduledScene {
  readonly ref: SceneRef;
  readonly from: number;
  readonly to: number;
}

/**
 * Computes each scene's time slot. The course, `path` and a single scene are for self-study and take the full duration.
 * Any other list is a lecture, in which a scene may take less.
 */
export function buildPlaylistSchedule(list: Playlist): readonly ScheduledScene[] {
  const isLecture = list.length > 1 && !isSelfStudyPlaylist(formatPlaylist(list));
  let from = 0;
  return list.map((ref) => {
    const scene = LIBRARY.find(({ id }) => id === ref.id);
    const to = from + (ref.own?.minutes ?? (isLecture ? scene?.lectureMinutes : undefined) ?? scene?.minutes ?? 0);
    const planned = { ref, from, to };
    from = to;
    return planned;
  });
}

/**
 * Returns a function that gives the localized title of a scene or variant. If `from` is the same scene, only the
 * variant's title is returned.
 */
export function useSceneTitle(): (ref: SceneRef, from?: string | null) => string {
  const localize = useSceneTextLocalizer();
  const { palette, topbar } = useTexts();
  return ({ id, variant, own }, from) => {
    if (own !== undefined) return localize(own.scenario.title ?? topbar.untitled);
    const scene = LIBRARY.find((entry) => entry.id === id);
    const title = localize(scene?.title ?? id);
    const variantEntry = scene?.variants.find((entry) => entry.id === variant);
    if (variantEntry === undefined) return title;
    return from === id ? localize(variantEntry.title) : palette.variant(title, localize(variantEntry.title));
  };
}
