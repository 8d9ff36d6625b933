import { isDeepEqual } from '#base/deep-equal.ts';
import { updateUserPlaylist } from '#page/scene/update-playlist.ts';
import { getItemName, type Playlist, type PlaylistItem, type SlideItem } from '#scenario/library/playlist.ts';

/** Edits of the user's playlist that delete nothing. Each is saved at once. */

/** Returns where an item is that the page shows at `index`, or -1. Another tab may have changed, moved or removed it. */
export function findItem(list: Playlist, item: PlaylistItem, index: number): number {
  if (isDeepEqual(list[index], item)) return index;

  const unchanged = list.findIndex((other) => isDeepEqual(other, item));
  // Slides have no name by which a changed one could be recognized.
  if (unchanged >= 0 || item.slide !== undefined) return unchanged;
  return list.findIndex((other) => getItemName(other) === getItemName(item));
}

export function moveItem(item: PlaylistItem, from: number, to: number): void {
  updateUserPlaylist((list) => {
    const index = findItem(list, item, from);
    const current = list[index];
    return current === undefined ? list : list.toSpliced(index, 1).toSpliced(to, 0, current);
  });
}

/** If the item has gone meanwhile, its changed version is added, so that nothing typed is lost. */
export function changeItem<Item extends PlaylistItem>(
  item: Item,
  index: number,
  change: (current: Item) => Item,
): void {
  updateUserPlaylist((list) => {
    const found = findItem(list, item, index);
    return found < 0 ? list.toSpliced(index, 0, change(item)) : list.with(found, change(list[found] as Item));
  });
}

export function insertItem(item: PlaylistItem, index: number): void {
  updateUserPlaylist((list) => list.toSpliced(index, 0, item));
}

/** Text that is pasted from a PDF or a word processor may have control characters, which no link or file can hold. */
export function writeSlide(item: SlideItem, index: number, member: 'title' | 'text', typed: string): void {
  const text = typed.replace(/[\v\f]/g, '\n').replace(/[^\P{Cc}\n\t]/gu, '');
  changeItem(item, index, (current) => ({ ...current, slide: { ...current.slide, [member]: text } }));
}
