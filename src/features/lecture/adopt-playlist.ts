import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import { editRecord } from '#page/store/edit-record.ts';
import { mergeLists, persistedWork } from '#page/store/persisted-work.ts';
import { NO_CONTENT, savedScenes, savedScripts, toScriptContent } from '#page/store/saved-work.ts';
import {
  formatPlaylist,
  getItemName,
  MAX_PLAYLIST_LENGTH,
  type Playlist,
  type PlaylistItem,
  restoreLecture,
} from '#scenario/library/playlist.ts';
import { onPageEnd, onPageStart } from '#scheduler/page-lifetime.ts';
import { lectureStore, type SavedLecture, toSavedLecture } from './saved-lectures.ts';

/**
 * Takes over the one playlist that older releases store, and the unsaved changes to its scenes. Their keys stay, because
 * an older tab may still write there, and so does a file of work that it has saved.
 */

const storedPlaylist = persistedWork<Playlist>('playlist', {
  read: (text) => restoreLecture(text ?? '').list,
  write: formatPlaylist,
  merge: mergePlaylists,
});

/** By scene, the text of its script, or else its scenario as JSON. */
const storedEdits = persistedWork<Readonly<Record<string, unknown>>>('playlistEdits', {
  read: (text) => ({ ...(JSON.parse(text ?? '{}') as object) }),
  write: JSON.stringify,
  merge: (stored, copy) => ({ ...stored, ...copy }),
});

/**
 * Merges an imported playlist with the stored one. Two versions of an own scene both stay. A list that is too long
 * could not be read again, so library scenes give way.
 */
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

/**
 * Turns the stored playlist into a lecture, which follows it until the user changes that lecture. A later playlist then
 * becomes another one.
 */
function adoptPlaylist(): void {
  const list = storedPlaylist.get();
  const playlist = hash64(formatPlaylist(list));
  if (list.length === 0 || lectureStore.get().adopted.playlist === playlist) return;

  const fresh: SavedLecture = { ...toSavedLecture({ list }), followsPlaylist: true };
  lectureStore.update((store) => {
    const { lectures, adopted } = store;
    const index = lectures.findIndex(({ followsPlaylist }) => followsPlaylist);
    const id = lectures[index]?.id;
    return {
      ...store,
      lectures: id === undefined ? [fresh, ...lectures] : lectures.with(index, { ...fresh, id }),
      adopted: { ...adopted, playlist },
    };
  });
}

function adoptEdits(): void {
  const texts = Object.values(storedEdits.get()).map(String);
  const edits = hash64(JSON.stringify(texts));
  if (texts.length === 0 || lectureStore.get().adopted.edits === edits) return;

  for (const [scene, edit] of Object.entries(storedEdits.get())) {
    const text = String(edit);
    const isScene = text.startsWith('{');
    const after = isScene ? { text, title: '' } : toScriptContent(text);
    editRecord(isScene ? savedScenes : savedScripts, { id: `edit of ${scene}`, before: NO_CONTENT, after }, 'skip');
  }
  lectureStore.update((store) => ({ ...store, adopted: { ...store.adopted, edits } }));
}

onPageStart(() => {
  adoptPlaylist();
  adoptEdits();
  onPageEnd(storedPlaylist.subscribe(adoptPlaylist));
  onPageEnd(storedEdits.subscribe(adoptEdits));
});
