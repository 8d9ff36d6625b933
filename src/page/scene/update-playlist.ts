import { formatPlaylist, getItemName, type Playlist } from '#scenario/library/playlist.ts';
import { changeOrigin } from '../store/scene/scene-actions.ts';
import { toItemOrigin } from '../store/scene/stop-selection.ts';
import { appStore } from '../store/store.ts';
import { activatePlaylist, getPlaylistPosition, isRunOfItem } from './playlist.ts';
import { persistedUserPlaylist } from './user-playlist.ts';

/** Edits the user's playlist. If it is the active one, the run goes on with the edited list, as the same item. */
export function updateUserPlaylist(edit: (list: Playlist) => Playlist): void {
  const state = appStore.getState();
  const isActive = state.view.list === formatPlaylist(persistedUserPlaylist.get());
  const openIndex = getPlaylistPosition(state)?.index ?? -1;

  let index = -1;
  persistedUserPlaylist.update((stored) => {
    // The open item is followed by its identity, which a repetition may share.
    const before = stored.map((item) => ({ ...item }));
    const after = edit(before);
    index = followItem(before, after, openIndex);
    return after;
  });
  if (!isActive) return;

  const list = persistedUserPlaylist.get();
  activatePlaylist(list, index < 0 ? undefined : index);
  const item = list[index];
  // The open run takes on another range or text. An unlisted variant only borrows the position.
  const isOtherVariant = state.source.kind === 'scene' && state.source.variant !== item?.variant;
  if (item !== undefined && !isOtherVariant && !isRunOfItem(state.source, item)) changeOrigin(toItemOrigin(item));
}

/** Returns an item's index after an edit that has moved it or changed its options, or -1 if it is gone. */
function followItem(before: Playlist, after: Playlist, index: number): number {
  const item = before[index];
  const successor = after[index];
  if (item === undefined) return -1;
  if (after.includes(item)) return after.indexOf(item);

  const isChanged = successor !== undefined && !before.includes(successor);
  return isChanged && getItemName(successor) === getItemName(item) ? index : -1;
}
