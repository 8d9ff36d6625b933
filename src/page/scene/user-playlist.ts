import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import {
  formatPlaylist,
  getItemName,
  MAX_PLAYLIST_LENGTH,
  type Playlist,
  type PlaylistItem,
  restorePlaylist,
} from '#scenario/library/playlist.ts';
import { mergeLists, persistedWork } from '../store/persisted-work.ts';

/** The playlist that the user has put together. */
export const persistedUserPlaylist = persistedWork<Playlist>('playlist', {
  read: (text) => restorePlaylist(text ?? ''),
  write: formatPlaylist,
  merge: mergePlaylists,
});

/** Two versions of an own scene both stay. A list that is too long could not be read again, so library scenes give way. */
function mergePlaylists(stored: Playlist, copy: Playlist): Playlist {
  const getContent = (item: PlaylistItem): string =>
    JSON.stringify([item.slide ?? item.own?.scenario ?? getItemName(item), item.selection]);

  return mergeLists(stored, copy, getContent)
    .map((item) => {
      const hasTakenId = copy.some(({ id, own }) => id === item.id && !isDeepEqual(own, item.own));
      return hasTakenId && item.own !== undefined ? { ...item, id: `own-${hash64(JSON.stringify(item.own))}` } : item;
    })
    .filter(({ own, slide }, index) => index < MAX_PLAYLIST_LENGTH || (own ?? slide) !== undefined);
}
