import { isDeepEqual } from '#base/deep-equal.ts';
import { omit } from '#base/omit.ts';
import { editRecord } from '#page/store/edit-record.ts';
import type { PieceContent } from '#page/store/pieces.ts';
import {
  NO_CONTENT,
  type PieceList,
  savedPlaylists,
  savedScenes,
  savedScripts,
  toScriptContent,
} from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import type { History, RecordChange, RecordKind } from '#page/store/types.ts';
import { getStops, type Scenario } from '#scenario/types.ts';
import { formatBackup } from '../backups.ts';
import { getLectureName } from '../lecture-names.ts';
import { findSavedLecture, type LectureEntry, type SavedLecture, toLecture, updateLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';

/** Lectures as records. A change is merged with what is stored, so it leaves alone what another tab has changed. */
const LECTURES: RecordKind<SavedLecture> = {
  save: (change) => updateLecture(change.id, (stored) => applyChange(stored, change)),
  revert: ({ id, before, after }) => {
    const stored = findSavedLecture(id);
    if (stored !== undefined && !isDeepEqual(toLecture(stored), toLecture(after))) keepLecture(stored);
    LECTURES.save({ id, before: after, after: before });
  },
};

export function getEditedLecture(): SavedLecture | undefined {
  return findSavedLecture(appStore.getState().sceneEditor?.lectureId);
}

/** Edits the open lecture, by default as one undo step. */
export function editLecture(edit: (lecture: SavedLecture) => SavedLecture, history: History = 'push'): void {
  const before = getEditedLecture();
  if (before === undefined) return;

  const edited = edit(before);
  const becomesOwn = before.borrowedFrom !== undefined && !isDeepEqual(toLecture(before), toLecture(edited));
  editRecord(LECTURES, { id: before.id, before, after: becomesOwn ? omit(edited, 'borrowedFrom') : edited }, history);

  const { language, setNotice } = appStore.getState();
  if (becomesOwn) setNotice({ kind: 'info', text: getLectureTexts(language).author.lectureCopied });
}

/** Sets where a lecture's page is uploaded. Its field has its own undo, since the editor need not be open. */
export function setLectureAddress(before: SavedLecture, address: string | undefined): void {
  editRecord(LECTURES, { id: before.id, before, after: { ...before, address } }, 'skip');
}

/** All typing into one `field` in a row is one undo step. */
export function editEntry(key: string, edit: (entry: LectureEntry) => LectureEntry, field?: string): void {
  editLecture(
    (lecture) => ({ ...lecture, entries: lecture.entries.map((entry) => (entry.key === key ? edit(entry) : entry)) }),
    field === undefined ? 'push' : { group: `${key} ${field}` },
  );
}

/** Takes from `to` the members in which it differs from `from`, and all others from `stored`. */
function mergeMembers<Value extends object>(stored: Value, from: Value, to: Value): Value {
  const names = Object.keys({ ...stored, ...from, ...to }) as (keyof Value)[];
  const members = names.map((name) => [name, from[name] === to[name] ? stored[name] : to[name]] as const);
  return Object.fromEntries(members.filter(([, value]) => value !== undefined)) as Value;
}

function applyChange(stored: SavedLecture, { before: from, after: to }: RecordChange<SavedLecture>): SavedLecture {
  if (stored === from) return to;

  const find = ({ entries }: SavedLecture, key: string) => entries.find((entry) => entry.key === key);
  const listKeys = ({ entries }: SavedLecture): string[] => entries.map(({ key }) => key);
  const isRearranged = !isDeepEqual(listKeys(from), listKeys(to));

  const keys = listKeys(isRearranged ? to : stored);
  for (const [index, key] of listKeys(stored).entries())
    if (!keys.includes(key) && find(from, key) === undefined) keys.splice(index, 0, key);

  const entries = keys.flatMap((key) => {
    const [current, before, after] = [find(stored, key), find(from, key), find(to, key)];
    if (before === after || after === undefined) return current ?? [];
    return current === undefined || before === undefined ? after : mergeMembers(current, before, after);
  });
  return { ...mergeMembers(stored, from, to), entries };
}

/** Puts a copy into "Your work". An earlier copy of the same thing stays as a version of it. */
function keepCopy(list: PieceList, id: string, after: PieceContent): void {
  editRecord(list, { id, before: NO_CONTENT, after }, 'skip');
}

/** Keeps the backup of a lecture that is about to be deleted or overwritten. */
export function keepLecture(lecture: SavedLecture): void {
  if (lecture.entries.length === 0 && lecture.unreadable === undefined) return;
  const title = getLectureName(toLecture(lecture), appStore.getState().language);
  keepCopy(savedPlaylists, lecture.id, { text: formatBackup(omit(lecture, 'followsPlaylist')), title });
}

/** Keeps what only this entry holds, because undo does not last. */
export function keepEntry(entry: LectureEntry): void {
  const { key, item, waiting } = entry;
  const { slide, own, whatIfs = [] } = item;
  const [whatIf] = [...whatIfs, ...waiting];
  const hasSlideContent = Object.values(slide ?? {}).some((member) => member !== '');
  if (hasSlideContent || whatIf !== undefined)
    keepLecture({ id: key, title: slide?.title ?? whatIf?.title ?? '', entries: [entry] });
  if (own !== undefined) keepScene(key, own.scenario);
}

/** Keeps a scene, or its script if that says it all. */
export function keepScene(id: string, scenario: Scenario): void {
  const { script, title = '' } = scenario;
  if (script !== undefined && getStops(scenario).length === 0) keepCopy(savedScripts, id, toScriptContent(script.text));
  else keepCopy(savedScenes, id, { text: JSON.stringify(scenario), title });
}
