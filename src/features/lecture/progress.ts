import { hash64 } from '#base/hash.ts';
import { persistedWork } from '#page/store/persisted-work.ts';
import { formatLecture, getItemName, type Lecture, type Playlist } from '#scenario/library/playlist.ts';

/** How far a student has read each lecture. */

export interface ItemProgress {
  /** The stop that was read last, counted from 1, and the number of stops. */
  readonly stop: number;
  readonly count: number;
  readonly isDone: boolean;
}

type Progress = Readonly<Record<string, ItemProgress>>;

export const persistedProgress = persistedWork<Progress>('lectureProgress', {
  read: (text) => ({ ...(JSON.parse(text ?? '{}') as Progress) }),
  write: JSON.stringify,
  merge: (stored, copy) => ({
    ...stored,
    ...Object.fromEntries(Object.entries(copy).filter(([key]) => stored[key]?.isDone !== true)),
  }),
});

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

/** An item that is read again keeps its tick. */
export function recordProgress(key: string, { stop, count, isDone }: ItemProgress): void {
  const known = persistedProgress.get()[key];
  if (known?.stop === stop && (known.isDone || !isDone)) return;
  persistedProgress.update((all) => ({ ...all, [key]: { stop, count, isDone: isDone || all[key]?.isDone === true } }));
}
