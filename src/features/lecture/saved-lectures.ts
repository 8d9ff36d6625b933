import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import { weakMemoize } from '#base/memoize.ts';
import { omit } from '#base/omit.ts';
import { persistedWork } from '#page/store/persisted-work.ts';
import {
  type ClassWhatIf,
  type ItemJson,
  itemFromJson,
  itemToJson,
  type Lecture,
  type PlaylistItem,
} from '#scenario/library/playlist.ts';

/** The lectures in this browser. Only `toLecture` leads from here to a link, a file or a presentation. */

export interface LectureEntry {
  /** Identifies the entry while it is edited and moved, also from another tab. */
  readonly key: string;
  readonly item: PlaylistItem;
  /** The what-ifs from class that are neither kept nor discarded. They are no part of the item, and so never leave. */
  readonly waiting: readonly ClassWhatIf[];
}

export interface SavedLecture {
  readonly id: string;
  readonly title: string;
  readonly entries: readonly LectureEntry[];
  /** For a ready-made or received lecture that is stored only for its waiting what-ifs: the hash of its text. */
  readonly borrowedFrom?: string;
  /** Set while it is an unchanged copy of the playlist that older releases store. */
  readonly followsPlaylist?: true;
}

interface LectureStore {
  /** The newest first. */
  readonly lectures: readonly SavedLecture[];
  /** The hashes of what was last taken over from older releases. */
  readonly adopted: { readonly playlist?: string; readonly edits?: string };
}

interface StoredLecture extends Omit<SavedLecture, 'entries'> {
  readonly entries: readonly (Omit<LectureEntry, 'item'> & { readonly item: ItemJson })[];
}

function read(text: string | null): LectureStore {
  const { lectures = [], adopted = {} } = JSON.parse(text ?? '{}') as Partial<
    Pick<LectureStore, 'adopted'> & { readonly lectures: readonly StoredLecture[] }
  >;
  const readEntries = ({ entries }: StoredLecture): LectureEntry[] =>
    entries.flatMap((entry) => {
      const item = itemFromJson(entry.item);
      return item === null ? [] : { ...entry, item };
    });
  return { lectures: lectures.map((lecture) => ({ ...lecture, entries: readEntries(lecture) })), adopted };
}

/** Serializes an entry. Memoized, because each keystroke writes all lectures, and only one entry has changed. */
const formatEntry = weakMemoize((entry: LectureEntry) => ({
  json: JSON.stringify({ ...entry, item: itemToJson(entry.item) }),
}));

function write({ lectures, adopted }: LectureStore): string {
  const written = lectures.map(
    ({ entries, ...head }) =>
      `${JSON.stringify(head).slice(0, -1)},"entries":[${entries.map((entry) => formatEntry(entry).json).join()}]}`,
  );
  return `{"adopted":${JSON.stringify(adopted)},"lectures":[${written.join()}]}`;
}

/** Merges imported lectures with the stored ones. Of two versions of one lecture, both stay. */
function merge(stored: LectureStore, copy: LectureStore): LectureStore {
  const lectures = [...stored.lectures];
  for (const lecture of copy.lectures) {
    const isSame = ({ title, entries }: SavedLecture): boolean =>
      title === lecture.title && isDeepEqual(entries, lecture.entries);
    if (lectures.some(isSame)) continue;

    const isTaken = lectures.some(({ id }) => id === lecture.id);
    lectures.push(isTaken ? { ...omit(lecture, 'followsPlaylist'), id: hash64(JSON.stringify(lecture)) } : lecture);
  }
  return { lectures, adopted: { ...copy.adopted, ...stored.adopted } };
}

export const lectureStore = persistedWork<LectureStore>('lectures', { read, write, merge });

export function getSavedLectures(): readonly SavedLecture[] {
  return lectureStore.get().lectures;
}

export function findSavedLecture(id: string | undefined): SavedLecture | undefined {
  return getSavedLectures().find((lecture) => lecture.id === id);
}

export function countWaitingWhatIfs({ entries }: SavedLecture): number {
  return entries.reduce((sum, { waiting }) => sum + waiting.length, 0);
}

/** Whether the user has put nothing into it that would be missed. */
export function isBlank(lecture: SavedLecture): boolean {
  if (lecture.borrowedFrom !== undefined) return countWaitingWhatIfs(lecture) === 0;
  return lecture.title === '' && lecture.entries.length === 0;
}

export function listOwnLectures(): readonly SavedLecture[] {
  return getSavedLectures().filter((lecture) => lecture.borrowedFrom === undefined && !isBlank(lecture));
}

export function createId(): string {
  return hash64(`${Date.now()} ${Math.random()}`).slice(0, 10);
}

export function createEntry(item: PlaylistItem): LectureEntry {
  return { key: createId(), item, waiting: [] };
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

export const toLecture = weakMemoize(
  ({ id, title, entries }: SavedLecture): Lecture => ({ id, title, list: entries.map(({ item }) => item) }),
);
