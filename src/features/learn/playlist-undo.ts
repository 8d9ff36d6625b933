import { isDeepEqual } from '#base/deep-equal.ts';
import { persistedUserPlaylist, updateUserPlaylist } from '#page/scene/playlist.ts';
import { mergeLists } from '#page/store/persisted-work.ts';
import { savedScenes, savePiece, saveScript } from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import type { Notice } from '#page/store/view/view-types.ts';
import { formatSceneRef, type Playlist, type SceneRef } from '#scenario/library/playlist.ts';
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
