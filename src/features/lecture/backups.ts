import { useEffect, useState, useSyncExternalStore } from 'react';
import { titleToFileName } from '#page/sharing/save-file.ts';
import { downloadWorkFile, formatWorkFile } from '#page/sharing/work-file.ts';
import { appStore } from '#page/store/store.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { hashLecture, NO_LECTURES, readLectures, writeLectures } from './lecture-storage.ts';
import { lectureStore, type SavedLecture } from './saved-lectures.ts';
import { getLectureTexts } from './texts/index.ts';

/**
 * A browser may erase its storage, Safari after seven days. A backup is a file of work with one lecture as it is stored,
 * so it has everything: speaker notes, comments, waiting what-ifs and items that this version cannot read.
 */

export function formatBackup(lecture: SavedLecture, backedUp: readonly string[] = []): string {
  const lectures = writeLectures({ ...NO_LECTURES, lectures: [lecture], backedUp });
  return formatWorkFile({ page: 'teach', work: { lectures } });
}

/** Returns the lecture of a text that `formatBackup` has written. */
export function readBackup(text: string): SavedLecture | undefined {
  const { work } = JSON.parse(text) as { readonly work: { readonly lectures: string } };
  return readLectures(work.lectures).lectures[0];
}

export async function saveBackup(lecture: SavedLecture): Promise<void> {
  const hash = hashLecture(lecture);
  const name = `${titleToFileName(lecture.title) || 'lecture'}-backup.raftlight.json`;
  const problem = await downloadWorkFile(name, formatBackup(lecture, [hash]));
  const { language, setNotice } = appStore.getState();
  if (problem !== null) {
    setNotice({ kind: 'problem', text: problem });
    return;
  }

  lectureStore.update((store) => {
    const current = store.lectures.map(hashLecture);
    return {
      ...store,
      backedUp: [hash, ...store.backedUp.filter((other) => other !== hash && current.includes(other))],
    };
  });
  setNotice({ kind: 'info', text: getLectureTexts(language).lectures.backup.saved });
}

/** The browser's answer to this page's request. Firefox asks the user, so the page asks only once. */
const request = pageState<{ answer?: Promise<boolean> }>(() => ({}));

/** Resolves to whether the browser promises to keep its storage. Only a secure page has this API, and it may refuse. */
async function callStorage(method: 'persist' | 'persisted'): Promise<boolean> {
  try {
    return await navigator.storage[method]();
  } catch {
    return false;
  }
}

export function askForLastingStorage(): Promise<boolean> {
  const asked = request();
  asked.answer ??= callStorage('persist');
  return asked.answer;
}

/** Whether a lecture has changed since its last backup, in a storage that may not last. With `asks`, requests one that does. */
export function useNeedsBackup(lecture: SavedLecture, asks = false): boolean {
  const [isLasting, setLasting] = useState<boolean | null>(null);
  const { backedUp } = useSyncExternalStore(lectureStore.subscribe, lectureStore.get);

  useEffect(() => {
    const follow = async (): Promise<void> => {
      const wasLasting = await callStorage('persisted');
      setLasting(wasLasting);
      if (asks && !wasLasting) setLasting(await askForLastingStorage());
    };
    void follow();
  }, [asks]);
  return isLasting === false && !backedUp.includes(hashLecture(lecture));
}
