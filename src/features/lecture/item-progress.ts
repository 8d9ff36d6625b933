import { hash64 } from '#base/hash.ts';
import { formatLecture, getItemName, type Lecture, type Playlist } from '#scenario/library/playlist.ts';
import { type ItemProgress, persistedProgress } from './progress.ts';

/** Names each item by what it is and not by its position, so that its tick survives a newer link to the lecture. */
function listItemNames(list: Playlist): string[] {
  const names = list.map((item) =>
    item.slide === undefined ? getItemName(item) : hash64(item.slide.title || JSON.stringify(item.slide)),
  );
  return names.map((name, index) => `${name} ${names.slice(0, index).filter((other) => other === name).length}`);
}

/** Returns each item's key in `persistedProgress`. */
export function listProgressKeys(lecture: Lecture): string[] {
  const id = lecture.id ?? hash64(formatLecture(lecture));
  return listItemNames(lecture.list).map((name) => `${id} ${name}`);
}

/** Saves how far an item has been read. A finished item stays marked as done when it is read again. */
export function recordProgress(key: string, { stop, count, isDone }: ItemProgress): void {
  const known = persistedProgress.get()[key];
  if (known?.stop === stop && (known.isDone || !isDone)) return;
  persistedProgress.update((all) => ({ ...all, [key]: { stop, count, isDone: isDone || all[key]?.isDone === true } }));
}
