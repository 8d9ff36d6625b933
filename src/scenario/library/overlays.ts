import type { Playlist } from './playlist.ts';

/** A PDF has a page for each step of an animated slide. Consecutive pictures with one title therefore count as one slide. */

/** Items that are listed as one. `end` is the index after the last. */
export interface ItemGroup {
  readonly start: number;
  readonly end: number;
}

/** Whether an item is a further page of the slide before it. */
export function isOverlay(list: Playlist, index: number): boolean {
  const slide = list[index]?.slide;
  const previous = list[index - 1]?.slide;
  if (slide?.picture === undefined || previous?.picture === undefined) return false;
  return slide.title !== '' && slide.title === previous.title;
}

export function findGroup(list: Playlist, index: number): ItemGroup {
  let start = index;
  while (isOverlay(list, start)) start--;
  let end = index + 1;
  while (isOverlay(list, end)) end++;
  return { start, end };
}

export function groupItems(list: Playlist): ItemGroup[] {
  return list.flatMap((_, index) => (isOverlay(list, index) ? [] : findGroup(list, index)));
}
