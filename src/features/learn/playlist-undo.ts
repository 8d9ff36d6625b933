import { LIBRARY } from 'virtual:library';
import { isDeepEqual } from '#base/deep-equal.ts';
import { persistedUserPlaylist, updateUserPlaylist } from '#page/scene/playlist.ts';
import { mergeLists } from '#page/store/persisted-work.ts';
import { savedPlaylists, savedScenes, savePiece, saveScript } from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import { openRoute } from '#page/store/view/route.ts';
import type { Notice } from '#page/store/view/view-types.ts';
import { formatSceneRef, type Playlist, type SceneRef } from '#scenario/library/playlist.ts';
import { formatPlaylistFile, parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { getStops } from '#scenario/types.ts';
import { getLearnTexts } from './texts/index.ts';

const undoNotices = new WeakSet<Notice>();

/** Makes an edit that may delete the user's work, and offers to undo it. Edits in a row are undone one by one. */
export function editWithUndo(edit: (list: Playlist) => Playlist, text: string): void {
  const { language, notice: earlier, setNotice } = appStore.getState();
  const before = persistedUserPlaylist.get();
  updateUserPlaylist(edit);
  const after = persistedUserPlaylist.get();
  for (const scene of before) if (!after.some((other) => isDeepEqual(other, scene))) keepInYourWork(scene);
  if (!isAtMostOneRemoval(before, after)) keepPlaylist(before);

  const undo = (): void => {
    // Scenes that have been added since stay.
    updateUserPlaylist((now) => mergeLists(listMissing(now, after), before, formatSceneRef));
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
  if (list.ok) editWithUndo(() => list.value, getLearnTexts(language).playlistCards.restored);
  else setNotice({ kind: 'problem', text: list.error });
}

function isAtMostOneRemoval(before: Playlist, after: Playlist): boolean {
  return before.length === 0 || (listMissing(after, before).length === 0 && after.length >= before.length - 1);
}

function keepPlaylist(list: Playlist): void {
  const titles = list.map(
    ({ id, own }) => own?.scenario.title ?? LIBRARY.find((scene) => scene.id === id)?.title ?? id,
  );
  savePiece(savedPlaylists, { text: formatPlaylistFile(list), title: titles.join(' · ') }, '');
}

function listMissing(list: Playlist, other: Playlist): Playlist {
  const names = new Set(other.map(formatSceneRef));
  return list.filter((scene) => !names.has(formatSceneRef(scene)));
}

/** The playlist may have had the only copy of an own scene, and the offer to undo does not last. */
function keepInYourWork({ own }: SceneRef): void {
  if (own === undefined) return;
  const { scenario } = own;
  if (scenario.script !== undefined && getStops(scenario).length === 0) saveScript(scenario.script.text, '');
  else savePiece(savedScenes, { text: JSON.stringify(scenario), title: scenario.title ?? '' }, '');
}
