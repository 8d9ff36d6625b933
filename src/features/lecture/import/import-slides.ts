import { isDeepEqual } from '#base/deep-equal.ts';
import { getSharingTexts } from '#page/sharing/texts/index.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import { loadPictures, storePictures } from '#page/store/picture-store.ts';
import { appStore } from '#page/store/store.ts';
import { listPictures, measurePicturesMb, type Pictures } from '#scenario/library/pictures.ts';
import { MAX_LECTURE_ITEMS } from '#scenario/library/playlist.ts';
import { runJob } from '#scheduler/run-job.ts';
import { getInsertionIndex, offerUndo } from '../editor/item-edits.ts';
import { editLecture, getEditedLecture, keepLecture } from '../editor/lecture-changes.ts';
import { createLecture } from '../editor/lectures.ts';
import { openEntry } from '../editor/open-entry.ts';
import { createEntry, findSavedLecture, type LectureEntry, type SavedLecture } from '../saved-lectures.ts';
import { toTitle } from './file-title.ts';
import { getImportTexts, ImportProblem } from './import-problem.ts';
import { checkPicturesSize, checkRoom, type ReadOptions, readSlides } from './read-slides.ts';
import { replacePages } from './replace-pages.ts';
import { isPdf } from './slide-files.ts';

/** An import reads everything, checks the limits and stores the pictures. Only then does it change a lecture, in one step. */

/** Returns the lecture that gets what is dropped. The editor keeps its lecture while a page such as Teach covers it. */
export function getLectureInSight(): SavedLecture | undefined {
  return appStore.getState().route === null ? getEditedLecture() : undefined;
}

/** Whether the storage that holds the lectures could take this text as well. */
function hasRoomToStore(text: string): boolean {
  const key = getStorageKey('probe');
  try {
    localStorage.setItem(key, text);
    localStorage.removeItem(key);
    return true;
  } catch {
    return false;
  }
}

/** Stores the pictures of new entries, if a lecture that keeps the `kept` ones has room for them, and the browser too. */
async function prepareStorage(
  kept: readonly LectureEntry[],
  added: readonly LectureEntry[],
  pictures: Pictures,
): Promise<void> {
  checkRoom(added.length, MAX_LECTURE_ITEMS - kept.length);
  const keptPictures = await loadPictures(listPictures(kept.map(({ item }) => item)));
  checkPicturesSize(measurePicturesMb({ ...keptPictures, ...pictures }));

  if (!hasRoomToStore(JSON.stringify(added))) throw new ImportProblem(getImportTexts().storageFull);
  if (!(await storePictures(pictures)))
    throw new ImportProblem(getSharingTexts(appStore.getState().language).slidePictures.notStored);
}

/** Adds the files' pages after the editor's open item, or else as a new lecture. */
export async function addSlides(files: readonly File[], options: ReadOptions): Promise<void> {
  const { entries: kept = [] } = getLectureInSight() ?? {};
  const { slides, pictures } = await readSlides(files, MAX_LECTURE_ITEMS - kept.length, options);
  const added = slides.map((slide) => createEntry({ slide }));
  await prepareStorage(kept, added, pictures);
  options.signal.throwIfAborted();

  const lecture = getLectureInSight();
  const [file, ...others] = files;
  const title = file !== undefined && others.length === 0 && isPdf(file) ? toTitle(file) : '';
  if (lecture === undefined) {
    await openEntry(createLecture({ title, list: added.map(({ item }) => item) }).id);
    return;
  }

  const index = getInsertionIndex();
  editLecture((stored) => ({
    ...stored,
    title: stored.title || title,
    entries: stored.entries.toSpliced(index, 0, ...added),
  }));
  if (await openEntry(lecture.id, added[0]?.key, true)) offerUndo(getImportTexts().added(added.length));
}

/** The pages of one PDF in one lecture. */
export interface ImportedPdf {
  readonly lectureId: string;
  readonly file: string;
}

function findLecture({ lectureId }: ImportedPdf): SavedLecture {
  const lecture = findSavedLecture(lectureId);
  if (lecture === undefined) throw new ImportProblem(getImportTexts().changedElsewhere);
  return lecture;
}

/** Replaces the pages of an imported PDF by those of its revision, and opens the first that needs a decision. */
export async function replacePdf(imported: ImportedPdf, revised: File, options: ReadOptions): Promise<void> {
  const others = findLecture(imported).entries.filter(({ item }) => item.slide?.pdf?.file !== imported.file);
  const { slides, pictures } = await readSlides([revised], MAX_LECTURE_ITEMS - others.length, options);

  const before = findLecture(imported);
  const { entries, addedCount, removedCount, lost } = await runJob(replacePages(before.entries, imported.file, slides));
  const kept = [...others, ...lost];
  const keptKeys = new Set(kept.map(({ key }) => key));
  const pages = entries.filter(({ key }) => !keptKeys.has(key));
  await prepareStorage(kept, pages, pictures);
  options.signal.throwIfAborted();

  // Undo belongs to the editor, so the lecture must be open there.
  if (getLectureInSight()?.id !== before.id && !(await openEntry(before.id))) return;
  if (!isDeepEqual(findLecture(imported).entries, before.entries))
    throw new ImportProblem(getImportTexts().changedElsewhere);

  keepLecture(before);
  editLecture((stored) => ({ ...stored, entries }));
  const shownKey = lost[0]?.key ?? appStore.getState().sceneEditor?.itemKey;
  await openEntry(before.id, shownKey, true);
  offerUndo(getImportTexts().replaced(slides.length - addedCount, addedCount, removedCount, lost.length));
}
