import { hash64 } from '#base/hash.ts';
import { formatLecture, getItemName, type Lecture, type Playlist, type PlaylistItem } from './playlist.ts';

/**
 * A student's ticks refer to the IDs of a lecture and its items. Each has a default that follows from its contents, so
 * only an edit makes a file or a link name one. Students have stored these defaults, which must therefore never change.
 */

export function getLectureId(lecture: Lecture): string {
  return lecture.id ?? hash64(formatLecture(lecture));
}

function getDefaultName(item: PlaylistItem): string {
  if (item.slide === undefined) return getItemName(item);
  const { title, text, markdown, picture } = item.slide;
  return picture ?? hash64(title || JSON.stringify({ title, text, markdown }));
}

/** Returns for each item its name and the number of earlier items with that name, such as `split-vote 0`. */
export function listDefaultItemIds(list: Playlist): string[] {
  const counts = new Map<string, number>();
  return list.map(getDefaultName).map((name) => {
    const earlier = counts.get(name) ?? 0;
    counts.set(name, earlier + 1);
    return `${name} ${earlier}`;
  });
}

export function listItemIds({ list, itemIds = {} }: Lecture): string[] {
  return listDefaultItemIds(list).map((id) => itemIds[id] ?? id);
}

/** Returns the lecture in which the items have these IDs. */
export function withItemIds(lecture: Omit<Lecture, 'itemIds'>, ids: readonly (string | undefined)[]): Lecture {
  const pairs = listDefaultItemIds(lecture.list).map((usual, index) => [usual, ids[index] ?? usual] as const);
  const differing = pairs.filter(([usual, id]) => usual !== id);
  return differing.length === 0 ? lecture : { ...lecture, itemIds: Object.fromEntries(differing) };
}
