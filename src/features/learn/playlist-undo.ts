import { LIBRARY } from 'virtual:library';
import { isDeepEqual } from '#base/deep-equal.ts';
import { updateUserPlaylist } from '#page/scene/update-playlist.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { savedPlaylists, savedScenes, savePiece, saveScript } from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import { openRoute } from '#page/store/view/route.ts';
import type { Notice } from '#page/store/view/view-types.ts';
import { MAX_PLAYLIST_LENGTH, type Playlist, type PlaylistItem } from '#scenario/library/playlist.ts';
import { formatPlaylistFile, parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { getStops } from '#scenario/types.ts';
import { findItem } from './playlist-edits.ts';
import { getLearnTexts } from './texts/index.ts';

const undoNotices = new WeakSet<Notice>();

/** Replaces the user's playlist, and offers to undo that. What the old one held stays in "Your work". */
export function replacePlaylist(list: Playlist, text: string): void {
  const before = persistedUserPlaylist.get();
  updateUserPlaylist(() => list);
  for (const item of listMissing(before, list)) keepInYourWork(item);
  if (before.length > 0 && !isDeepEqual(before, list)) keepPlaylist(before);

  // Items that have been added since stay.
  offerUndo(text, (now) => [...before, ...listMissing(listMissing(now, list), before)]);
}

/** Removes an item, and offers to undo that. */
export function removeItem(item: PlaylistItem, index: number, text: string): void {
  const before = persistedUserPlaylist.get();
  updateUserPlaylist((list) => {
    const found = findItem(list, item, index);
    return list.filter((_, position) => position !== found);
  });
  keepInYourWork(item);
  // Only its playlist can hold a slide, and the offer to undo does not last.
  if (item.slide !== undefined && item.slide.title + item.slide.text !== '') keepPlaylist(before);

  // The user may have added the same scene again.
  const count = (list: Playlist): number => list.filter((other) => isDeepEqual(other, item)).length;
  offerUndo(text, (now) =>
    count(now) >= count(before) || now.length >= MAX_PLAYLIST_LENGTH ? now : now.toSpliced(index, 0, item),
  );
}

/** Edits in a row are undone one by one. */
function offerUndo(text: string, revert: (list: Playlist) => Playlist): void {
  const { language, notice: earlier, setNotice } = appStore.getState();
  const undo = (): void => {
    updateUserPlaylist(revert);
    setNotice(earlier !== null && undoNotices.has(earlier) ? earlier : null);
  };
  const notice: Notice = {
    kind: 'info',
    text,
    action: { label: getLearnTexts(language).playlistCards.undo, run: undo },
  };
  undoNotices.add(notice);
  setNotice(notice);
}

/** Makes an earlier playlist of "Your work" the user's playlist again. The current one takes its place there. */
export function restoreSavedPlaylist(text: string): void {
  const { language, setNotice } = appStore.getState();
  const list = parsePlaylistFile(text);
  openRoute('teach');
  if (list.ok) replacePlaylist(list.value, getLearnTexts(language).playlistCards.restored);
  else setNotice({ kind: 'problem', text: list.error });
}

function keepPlaylist(list: Playlist): void {
  const titles = list.map(
    ({ id, own, slide }) =>
      slide?.title ?? own?.scenario.title ?? LIBRARY.find((scene) => scene.id === id)?.title ?? id,
  );
  savePiece(savedPlaylists, { text: formatPlaylistFile(list), title: titles.join(' · ') }, '');
}

function listMissing(list: Playlist, other: Playlist): Playlist {
  return list.filter((item) => !other.some((each) => isDeepEqual(each, item)));
}

/** The playlist may have had the only copy of an own scene, and the offer to undo does not last. */
function keepInYourWork({ own }: PlaylistItem): void {
  if (own === undefined) return;
  const { scenario } = own;
  if (scenario.script !== undefined && getStops(scenario).length === 0) saveScript(scenario.script.text, '');
  else savePiece(savedScenes, { text: JSON.stringify(scenario), title: scenario.title ?? '' }, '');
}
