import { getLectureId, listItemIds } from '#scenario/library/item-ids.ts';
import type { Lecture } from '#scenario/library/playlist.ts';
import { type ItemProgress, persistedProgress } from './progress.ts';

/** Returns each item's key in `persistedProgress`. */
export function listProgressKeys(lecture: Lecture): string[] {
  const lectureId = getLectureId(lecture);
  return listItemIds(lecture).map((itemId) => `${lectureId} ${itemId}`);
}

/** Saves how far an item has been read. A finished item stays marked as done when it is read again. */
export function recordProgress(key: string, { stop, count, isDone }: ItemProgress): void {
  const known = persistedProgress.get()[key];
  if (known?.stop === stop && (known.isDone || !isDone)) return;
  persistedProgress.update((all) => ({ ...all, [key]: { stop, count, isDone: isDone || all[key]?.isDone === true } }));
}
