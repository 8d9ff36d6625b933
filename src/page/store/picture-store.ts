import { createStore, delMany, get, getMany, keys, setMany } from 'idb-keyval';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { findNamedPictures, type Pictures } from '#scenario/library/pictures.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { createPageStore } from './page-store.ts';
import { WORK_KINDS } from './persisted-work.ts';

/**
 * The pictures of slides, in IndexedDB by their hash. Store a picture before the work that names it. All folders of a
 * host share the database, since a hash means the same in each.
 */

const database = pageState(() => createStore('raftlight.pictures', 'pictures'));

/** The key of the time since which no work has named a picture. Its value is null or absent while some does. */
const toUnusedKey = (hash: string): string => `unused ${hash}`;

const MAX_UNUSED_MS = 30 * 24 * 60 * 60 * 1000;

/** The pictures in memory. Null stands for one that the database lacks. */
const held = createPageStore<Readonly<Record<string, string | null>>>(() => ({}));

/** Makes pictures available to this page, without storing them. */
export function holdPictures(pictures: Pictures): void {
  held.setState(pictures);
}

/** Stores all of the pictures or none. Resolves to false if the storage is full or blocked. */
export async function storePictures(pictures: Pictures): Promise<boolean> {
  const entries = Object.entries(pictures).flatMap(([hash, url]): [string, string | null][] => [
    [hash, url],
    [toUnusedKey(hash), null],
  ]);
  try {
    if (entries.length > 0) await whileBusy(setMany(entries, database()));
  } catch {
    return false;
  }
  holdPictures(pictures);
  return true;
}

async function readPicture(hash: string): Promise<string | null> {
  try {
    return (await get<string>(hash, database())) ?? null;
  } catch {
    return null;
  }
}

/** Resolves to a picture's data URL, or to null if this browser does not have it. */
export async function loadPicture(hash: string): Promise<string | null> {
  const read = held.getState()[hash] ?? (await whileBusy(readPicture(hash)));
  // It may have arrived meanwhile.
  const url = held.getState()[hash] ?? read;
  if (held.getState()[hash] !== url) held.setState({ [hash]: url });
  return url;
}

/** Resolves to those of the pictures that this browser has. */
export async function loadPictures(hashes: readonly string[]): Promise<Pictures> {
  const loaded = await Promise.all(hashes.map(async (hash) => [hash, await loadPicture(hash)] as const));
  return Object.fromEntries(loaded.filter((entry): entry is [string, string] => entry[1] !== null));
}

/** Returns a picture's data URL. It is undefined until it has loaded, and null if this browser does not have it. */
export function usePicture(hash: string): string | null | undefined {
  useEffect(() => void loadPicture(hash), [hash]);
  return useStore(held, (pictures) => pictures[hash]);
}

/** Returns the pictures that this tab's work names, or that of any folder of this host. */
function listNamedPictures(): Set<string> {
  const stored = Object.keys(localStorage).map((key) => localStorage.getItem(key) ?? '');
  const inThisTab = [...WORK_KINDS.values()].map(({ getText }) => getText());
  return new Set([...stored, ...inThisTab].flatMap(findNamedPictures));
}

/** Deletes the pictures that no work has named for 30 days. Until then, undo or the history can bring one back. */
export async function deleteUnusedPictures(nowMs = Date.now()): Promise<void> {
  try {
    const hashes = (await keys<string>(database())).filter((key) => !key.startsWith(toUnusedKey('')));
    const times = await getMany<number | null | undefined>(hashes.map(toUnusedKey), database());
    const named = listNamedPictures();

    const marks = hashes.map((hash, index) => ({ hash, sinceMs: named.has(hash) ? null : (times[index] ?? nowMs) }));
    await setMany(
      marks.map(({ hash, sinceMs }) => [toUnusedKey(hash), sinceMs]),
      database(),
    );
    const expired = marks.filter(({ sinceMs }) => sinceMs !== null && nowMs - sinceMs >= MAX_UNUSED_MS);
    await delMany(
      expired.flatMap(({ hash }) => [hash, toUnusedKey(hash)]),
      database(),
    );
  } catch {
    // A blocked storage has nothing to delete.
  }
}
