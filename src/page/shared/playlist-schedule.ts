import { LIBRARY } from 'virtual:library';
import { formatPlaylist, type Playlist, type SceneRef } from '../../run/scenario/playlist.ts';
import { useSceneTextLocalizer, useText } from '../state/text.ts';

/** A scene of a playlist with its start and end time, in minutes from the start of the playlist. */
interface ScheduledScene {
  readonly ref: SceneRef;
  readonly from: number;
  readonly to: number;
}

/**
 * Computes each scene's time slot, from its lecture duration in a lecture playlist and from its full duration
 * otherwise.
 */
export function buildPlaylistSchedule(list: Playlist): readonly ScheduledScene[] {
  const isLecture = ['lecture', 'lecture-45'].includes(formatPlaylist(list));
  let from = 0;
  return list.map((ref) => {
    const scene = LIBRARY.find(({ id }) => id === ref.id);
    const to = from + ((isLecture ? scene?.lectureMinutes : scene?.minutes) ?? 0);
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
  const { palette } = useText();
  return ({ id, variant }, from) => {
    const scene = LIBRARY.find((entry) => entry.id === id);
    const title = localize(scene?.title ?? id);
    const variantEntry = scene?.variants.find((entry) => entry.id === variant);
    if (variantEntry === undefined) return title;
    return from === id ? localize(variantEntry.title) : palette.variant(title, localize(variantEntry.title));
  };
}
