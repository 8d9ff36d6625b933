import { LIBRARY } from 'virtual:library';
import { formatPlaylist, type Playlist, type SceneRef } from '../../run/scenario/playlist.ts';
import { useSceneTextLocalizer, useText } from '../state/text.ts';

/** A scene of a playlist, and the minutes after the start between which it is to be shown. */
interface ScheduledScene {
  readonly ref: SceneRef;
  readonly from: number;
  readonly to: number;
}

/** When each scene of a playlist is due: as the lecture plans it, or as long as each takes with its questions. */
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
 * What a scene or a variant of one is called, in the person's language. Whoever comes `from` the same scene need not be told
 * its title.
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
