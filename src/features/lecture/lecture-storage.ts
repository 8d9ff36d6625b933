import { isDeepEqual } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import { weakMemoize } from '#base/memoize.ts';
import { omit } from '#base/omit.ts';
import { mergeLists } from '#page/store/persisted-work.ts';
import { listDefaultItemIds } from '#scenario/library/item-ids.ts';
import {
  type ClassWhatIf,
  type ItemJson,
  itemFromJson,
  itemToJson,
  type PlaylistItem,
} from '#scenario/library/playlist.ts';

/** The form in which the browser's storage and a backup hold lectures. What cannot be read is written back unchanged. */

export interface LectureEntry {
  /** Identifies the entry while it is edited and moved, also from another tab. */
  readonly key: string;
  /** What a student's tick refers to. An entry has it from the moment it is stored. */
  readonly itemId?: string;
  readonly item: PlaylistItem;
  /** The what-ifs from class that are neither kept nor discarded. They are no part of the item, and so never leave. */
  readonly waiting: readonly ClassWhatIf[];
}

/** An entry that this version cannot read, such as a scene that its library lacks. */
interface UnreadableEntry {
  /** Its index among all stored entries. */
  readonly index: number;
  readonly stored: unknown;
}

export interface SavedLecture {
  /** Identifies the record. Links and files have it too, unless there is a `version`. */
  readonly id: string;
  /** Set if links and files know it by another ID, which a second record may have as well. */
  readonly version?: { readonly of: string; readonly addedAtMs: number };
  readonly title: string;
  readonly address?: string | undefined;
  readonly entries: readonly LectureEntry[];
  readonly unreadable?: readonly UnreadableEntry[];
  /** For a ready-made or received lecture that is stored only for its waiting what-ifs: the hash of its text. */
  readonly borrowedFrom?: string;
  /** Set while it is an unchanged copy of the playlist that older releases store. */
  readonly followsPlaylist?: true;
}

export interface LectureStore {
  /** The newest first. */
  readonly lectures: readonly SavedLecture[];
  readonly unreadable: readonly unknown[];
  /** The hashes of what was last taken over from older releases. */
  readonly adopted: { readonly playlist?: string; readonly edits?: string };
  /** The `hashLecture` of each lecture as its latest backup has it. */
  readonly backedUp: readonly string[];
}

export const NO_LECTURES: LectureStore = { lectures: [], unreadable: [], adopted: {}, backedUp: [] };

/** Returns the ID by which links, files and students know a lecture. */
export function getPublishedId({ id, version }: SavedLecture): string {
  return version?.of ?? id;
}

/** Gives each new entry its item's default ID or, if another entry has that, its key. */
export function withAllItemIds(lecture: SavedLecture): SavedLecture {
  if (lecture.entries.every(({ itemId }) => itemId !== undefined)) return lecture;

  const taken = new Set(lecture.entries.map(({ itemId }) => itemId));
  const defaults = listDefaultItemIds(lecture.entries.map(({ item }) => item));
  const entries = lecture.entries.map((entry, index) => {
    const usual = defaults[index] ?? entry.key;
    return entry.itemId === undefined ? { ...entry, itemId: taken.has(usual) ? entry.key : usual } : entry;
  });
  return { ...lecture, entries };
}

interface StoredEntry extends Omit<LectureEntry, 'item'> {
  readonly item: ItemJson;
  /** A slide's speaker notes. Within the item, a tab of 0.16.0 would put them into its links. */
  readonly slideNotes?: string | undefined;
}

function toStoredEntry({ item, ...entry }: LectureEntry): StoredEntry {
  if (item.slide === undefined) return { ...entry, item: itemToJson(item) };
  return { ...entry, item: { ...item, slide: omit(item.slide, 'notes') }, slideNotes: item.slide.notes };
}

function readEntry(stored: unknown): LectureEntry | null {
  try {
    const { slideNotes: notes, ...entry } = stored as StoredEntry;
    const item = itemFromJson(entry.item);
    if (item === null) return null;
    const hasNotes = item.slide !== undefined && notes !== undefined;
    return { ...entry, item: hasNotes ? { ...item, slide: { ...item.slide, notes } } : item };
  } catch {
    return null;
  }
}

function readLecture(stored: unknown): SavedLecture | null {
  const lecture = (stored ?? {}) as Omit<SavedLecture, 'entries'> & { readonly entries: unknown };
  if (typeof lecture.id !== 'string' || typeof lecture.title !== 'string' || !Array.isArray(lecture.entries))
    return null;

  const all = lecture.entries.map((entry: unknown, index) => ({ index, stored: entry, read: readEntry(entry) }));
  const entries = all.flatMap(({ read }) => read ?? []);
  const unreadable = all.filter(({ read }) => read === null).map((entry) => omit(entry, 'read'));
  return withAllItemIds({ ...lecture, entries, ...(unreadable.length > 0 && { unreadable }) });
}

export function readLectures(text: string | null): LectureStore {
  const store = JSON.parse(text ?? '{}') as Partial<Omit<LectureStore, 'lectures'> & { readonly lectures: unknown[] }>;
  const all = (store.lectures ?? []).map((stored) => ({ stored, read: readLecture(stored) }));
  return {
    ...NO_LECTURES,
    ...store,
    lectures: all.flatMap(({ read }) => read ?? []),
    unreadable: all.filter(({ read }) => read === null).map(({ stored }) => stored),
  };
}

/** Serializes an entry. Memoized, because each keystroke writes all lectures, and only one entry has changed. */
const formatEntry = weakMemoize((entry: LectureEntry) => ({ json: JSON.stringify(toStoredEntry(entry)) }));

function writeLecture({ entries, unreadable = [], ...head }: SavedLecture): string {
  const written = entries.map((entry) => formatEntry(entry).json);
  for (const { index, stored } of unreadable) written.splice(index, 0, JSON.stringify(stored));
  return `${JSON.stringify(head).slice(0, -1)},"entries":[${written.join()}]}`;
}

export function writeLectures({ lectures, unreadable, ...head }: LectureStore): string {
  const written = [...lectures.map(writeLecture), ...unreadable.map((stored) => JSON.stringify(stored))];
  return `${JSON.stringify(head).slice(0, -1)},"lectures":[${written.join()}]}`;
}

const hashEntry = weakMemoize((entry: LectureEntry) => ({ hash: hash64(formatEntry(entry).json) }));

/** Returns a hash of all that a lecture holds. */
export function hashLecture({ title, address, entries, unreadable }: SavedLecture): string {
  return hash64(JSON.stringify([title, address, entries.map((entry) => hashEntry(entry).hash), unreadable]));
}

/** Merges imported lectures with the stored ones. Of two versions of one lecture, both stay. */
export function mergeLectures(stored: LectureStore, copy: LectureStore): LectureStore {
  const lectures = [...stored.lectures];
  for (const lecture of copy.lectures) {
    const isSame = ({ title, entries, unreadable }: SavedLecture): boolean =>
      title === lecture.title && isDeepEqual([entries, unreadable], [lecture.entries, lecture.unreadable]);
    if (lectures.some(isSame)) continue;

    const version = { of: getPublishedId(lecture), addedAtMs: Date.now() };
    if (lectures.some((other) => other.id === lecture.id || getPublishedId(other) === version.of)) {
      const id = hash64(`${lectures.map((other) => other.id).join()} ${hashLecture(lecture)}`);
      lectures.push({ ...omit(lecture, 'followsPlaylist'), id, version });
    } else lectures.push(lecture);
  }

  return {
    ...stored,
    lectures,
    unreadable: mergeLists(stored.unreadable, copy.unreadable, (lecture) => JSON.stringify(lecture)),
    adopted: { ...copy.adopted, ...stored.adopted },
    backedUp: mergeLists(stored.backedUp, copy.backedUp),
  };
}
