import { at } from '#base/assert.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import { weakMemoize } from '#base/memoize.ts';
import { omit } from '#base/omit.ts';
import type { Persisted } from '#page/store/persisted.ts';
import { persistedWork } from '#page/store/persisted-work.ts';
import { listItemIds, withItemIds } from '#scenario/library/item-ids.ts';
import type { Lecture, PlaylistItem } from '#scenario/library/playlist.ts';
import {
  getPublishedId,
  type LectureEntry,
  type LectureStore,
  mergeLectures,
  readLectures,
  type SavedLecture,
  withAllItemIds,
  writeLectures,
} from './lecture-storage.ts';

/** The lectures in this browser. Only `toLecture` leads from here to a link, a file for students or a presentation. */

export type { LectureEntry, SavedLecture };

const stored = persistedWork<LectureStore>('lectures', {
  read: readLectures,
  write: writeLectures,
  merge: mergeLectures,
});

/** Each update gives new entries their item IDs, which no later edit changes. */
export const lectureStore: Persisted<LectureStore> = {
  ...stored,
  update: (edit) =>
    stored.update((before) => {
      const after = edit(before);
      return { ...after, lectures: after.lectures.map(withAllItemIds) };
    }),
};

export function getSavedLectures(): readonly SavedLecture[] {
  return lectureStore.get().lectures;
}

export function findSavedLecture(id: string | undefined): SavedLecture | undefined {
  return getSavedLectures().find((lecture) => lecture.id === id);
}

/** Returns the record that holds exactly this lecture. */
export function findSameLecture({ id, title = '', list }: Lecture): SavedLecture | undefined {
  return getSavedLectures().find(
    (saved) => getPublishedId(saved) === id && saved.title === title && isDeepEqual(toLecture(saved).list, list),
  );
}

/** Returns the record of a lecture that a link, a file or a presentation has: the same version, or else the user's own. */
export function findStoredVersion(lecture: Lecture): SavedLecture | undefined {
  return findSameLecture(lecture) ?? listOwnLectures().find((own) => getPublishedId(own) === lecture.id);
}

/** Finds the entry for an item of any version of a lecture. */
export function findEntry({ entries }: SavedLecture, lecture: Lecture, index: number): LectureEntry | undefined {
  const id = listItemIds(lecture)[index];
  return entries.find(({ itemId }) => itemId === id);
}

export function countWaitingWhatIfs({ entries }: SavedLecture): number {
  return entries.reduce((sum, { waiting }) => sum + waiting.length, 0);
}

/** Whether the user has put nothing into it that would be missed. */
export function isBlank(lecture: SavedLecture): boolean {
  if (lecture.borrowedFrom !== undefined) return countWaitingWhatIfs(lecture) === 0;
  return lecture.title === '' && lecture.entries.length === 0 && lecture.unreadable === undefined;
}

export function listOwnLectures(): readonly SavedLecture[] {
  return getSavedLectures().filter((lecture) => lecture.borrowedFrom === undefined && !isBlank(lecture));
}

export function createId(): string {
  return hash64(`${Date.now()} ${Math.random()}`).slice(0, 10);
}

export function createEntry(item: PlaylistItem): LectureEntry {
  const key = createId();
  // All typed slides are blank at first, so their default ID would pass a removed slide's ticks on to the next.
  const isTyped = item.slide !== undefined && item.slide.picture === undefined;
  return { key, ...(isTyped && { itemId: key }), item, waiting: [] };
}

/** Returns a record for a lecture, in which it and its items keep their IDs. It replaces no other record. */
export function toSavedLecture(lecture: Lecture): SavedLecture {
  const { id = createId(), title = '', address, list } = lecture;
  const itemIds = listItemIds(lecture);
  const entries = list.map((item, index) => ({ key: createId(), itemId: at(itemIds, index), item, waiting: [] }));

  const isTaken = getSavedLectures().some((other) => other.id === id || getPublishedId(other) === id);
  const contents = { title, ...(address && { address }), entries };
  return isTaken ? { id: createId(), version: { of: id, addedAtMs: Date.now() }, ...contents } : { id, ...contents };
}

export function addLecture(lecture: SavedLecture): void {
  lectureStore.update((store) => ({
    ...store,
    lectures: [lecture, ...store.lectures.filter(({ id }) => id !== lecture.id)],
  }));
}

export function updateLecture(id: string, edit: (lecture: SavedLecture) => SavedLecture): void {
  lectureStore.update((store) => ({
    ...store,
    lectures: store.lectures.map((lecture) => (lecture.id === id ? omit(edit(lecture), 'followsPlaylist') : lecture)),
  }));
}

export function removeLecture(id: string): void {
  lectureStore.update((store) => ({ ...store, lectures: store.lectures.filter((lecture) => lecture.id !== id) }));
}

export const toLecture = weakMemoize((saved: SavedLecture): Lecture => {
  const { title, address, entries } = saved;
  const lecture = {
    id: getPublishedId(saved),
    title,
    ...(address && { address }),
    list: entries.map(({ item }) => item),
  };
  return withItemIds(
    lecture,
    entries.map(({ itemId }) => itemId),
  );
});
