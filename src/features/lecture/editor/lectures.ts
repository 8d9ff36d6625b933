import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { ok } from '#base/result.ts';
import { estimateMinutes, listScenarioStops } from '#page/scene/own-scene.ts';
import { getActiveLecture } from '#page/scene/playlist.ts';
import { getSharingTexts } from '#page/sharing/texts/index.ts';
import { isWorkFile } from '#page/sharing/work-file.ts';
import { loadPictures, storePictures } from '#page/store/picture-store.ts';
import { appStore } from '#page/store/store.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { getLectureId } from '#scenario/library/item-ids.ts';
import { listPictures } from '#scenario/library/pictures.ts';
import { type Lecture, MAX_LECTURE_ITEMS, type PlaylistItem, type SceneItem } from '#scenario/library/playlist.ts';
import { parsePlaylistFile } from '#scenario/library/playlist-file.ts';
import { MAX_ITEM_MINUTES, MAX_TITLE_LENGTH } from '#scenario/library/playlist-schema.ts';
import type { Scenario } from '#scenario/types.ts';
import { askForLastingStorage, readBackup } from '../backups.ts';
import { findReadyMade, getLectureName } from '../lecture-names.ts';
import {
  addLecture,
  createEntry,
  createId,
  findSameLecture,
  findSavedLecture,
  getSavedLectures,
  isBlank,
  listOwnLectures,
  removeLecture,
  type SavedLecture,
  toLecture,
  toSavedLecture,
  updateLecture,
} from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { keepLecture } from './lecture-changes.ts';
import { openEntry } from './open-entry.ts';
import { toPlainText } from './plain-text.ts';
import { requestTextFocus } from './scene-edits.ts';

/** Creates, copies and deletes whole lectures, and adds to one from outside the editor. */

/**
 * Saves a new lecture. One that comes from another browser keeps its ID, so that its students keep their ticks. Its
 * backup adds what a link or a file lacks.
 */
export function createLecture(lecture: Lecture, backup?: SavedLecture): SavedLecture {
  // An empty lecture of the user's own stays, since another tab may have it open.
  for (const saved of getSavedLectures())
    if (saved.borrowedFrom !== undefined && isBlank(saved)) removeLecture(saved.id);

  const saved = { ...toSavedLecture(lecture), ...(backup && omit(backup, 'id', 'version', 'borrowedFrom')) };
  addLecture(saved);
  return saved;
}

export async function startLecture(title = ''): Promise<void> {
  const lecture = createLecture({ title: toPlainText(title).slice(0, MAX_TITLE_LENGTH), list: [] });
  if (await openEntry(lecture.id)) requestTextFocus();
}

/** A copy of a ready-made lecture, or of one of the user's own, is a new lecture. Any other stays the one that it is. */
export async function editCopy(lecture: Lecture): Promise<void> {
  const { language, setNotice } = appStore.getState();
  const pictures = listPictures(lecture.list);
  // Those of a received lecture may be only in memory.
  if (pictures.length > 0 && !(await storePictures(await loadPictures(pictures)))) {
    setNotice({ kind: 'problem', text: getSharingTexts(language).slidePictures.notStored });
    return;
  }

  const name = getLectureName(lecture, language);
  const same = findSameLecture(lecture);
  const isNew = findReadyMade(lecture) !== undefined || (same !== undefined && same.borrowedFrom === undefined);
  const id = isNew ? createId() : getLectureId(lecture);

  const isTaken = listOwnLectures().some((own) => own.title === name && toLecture(own).id !== id);
  const title = isTaken ? getLectureTexts(language).lectures.copyOf(name).slice(0, MAX_TITLE_LENGTH) : name;
  await openEntry(createLecture({ ...lecture, id, title, address: isNew ? undefined : lecture.address }).id);
}

/** Opens a lecture of "Your work" as one of the user's. Its text is a backup or, from older releases, a lecture's file. */
export async function editFormerLecture(text: string): Promise<void> {
  const backup = isWorkFile(text) ? readBackup(text) : undefined;
  const former = backup === undefined ? parsePlaylistFile(text) : ok(toLecture(backup));
  if (!former.ok) {
    appStore.getState().setNotice({ kind: 'problem', text: former.error });
    return;
  }

  const { title = '', list } = former.value;
  const isSame = (own: SavedLecture): boolean =>
    own.title === title &&
    (backup === undefined ? isDeepEqual(toLecture(own).list, list) : isDeepEqual(own.entries, backup.entries));
  const lecture = listOwnLectures().find(isSame) ?? createLecture(former.value, backup);
  await openEntry(lecture.id);
}

export function deleteLecture(lecture: SavedLecture): void {
  const { language, setNotice } = appStore.getState();
  const { lectures, author } = getLectureTexts(language);
  const stored = findSavedLecture(lecture.id) ?? lecture;
  keepLecture(stored);
  removeLecture(stored.id);

  const undo = (): void => {
    addLecture(stored);
    setNotice(null);
  };
  const text = lectures.deleted(getLectureName(toLecture(stored), language));
  setNotice({ kind: 'info', text, action: { label: author.undo, run: undo } });
}

export function shareActiveLecture(): void {
  const state = appStore.getState();
  const lecture = getActiveLecture(state);
  openDialog({ kind: 'lecture', name: getLectureName(lecture, state.language), lecture });
}

/** Returns a run as an item. Without a title, it is named after its first stop. */
export function toOwnItem(run: Scenario): SceneItem {
  const stops = listScenarioStops(run);
  const title = run.title || (stops[0]?.question ?? stops[0]?.text)?.en.slice(0, MAX_TITLE_LENGTH);
  const scenario = canonicalScenario(title ? { ...run, title } : run);
  const minutes = Math.min(estimateMinutes(stops), MAX_ITEM_MINUTES);
  return { id: `own-${createId()}`, variant: null, own: { minutes, scenario } };
}

/** Adds an item to the lecture that the user chooses, or to a first one. With `opens`, the editor goes on there. */
export function addToLecture(item: PlaylistItem, opens = false): void {
  const add = (lectureId?: string): void => {
    const { language, setNotice } = appStore.getState();
    const { lectures } = getLectureTexts(language);
    const lecture = findSavedLecture(lectureId) ?? createLecture({ list: [] });
    if (lecture.entries.length >= MAX_LECTURE_ITEMS)
      return setNotice({ kind: 'problem', text: lectures.full(MAX_LECTURE_ITEMS) });

    const entry = createEntry(item);
    updateLecture(lecture.id, (stored) => ({ ...stored, entries: [...stored.entries, entry] }));
    void askForLastingStorage();
    const edit = (): void => void openEntry(lecture.id, entry.key);
    if (opens) return edit();

    const text = lectures.added(lecture.entries.length + 1, getLectureName(toLecture(lecture), language));
    setNotice({ kind: 'info', text, action: { label: lectures.editLecture, run: edit } });
  };

  if (listOwnLectures().length === 0) add();
  else openDialog({ kind: 'addToLecture', add });
}
