import { omit } from '#base/omit.ts';
import { scriptRuntimePort } from '#page/store/ports.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { appStore } from '#page/store/store.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import {
  type ClassWhatIf,
  MAX_LECTURE_ITEMS,
  type PlaylistItem,
  type Slide,
  type StopSelection,
  withSelection,
} from '#scenario/library/playlist.ts';
import {
  MAX_OUTCOME_LENGTH,
  MAX_SLIDE_LENGTH,
  MAX_TITLE_LENGTH,
  MAX_WHAT_IFS_PER_ITEM,
} from '#scenario/library/playlist-schema.ts';
import { createEntry, type LectureEntry } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { clampToRange } from '../what-ifs/lost-stop.ts';
import { editEntry, editLecture, getEditedLecture, keepEntry } from './lecture-changes.ts';
import { toOwnItem } from './lectures.ts';
import { openEntry } from './open-entry.ts';
import { toPlainText } from './plain-text.ts';
import { changeRun, requestTextFocus } from './scene-edits.ts';

/** The editor's actions on the lecture and its items. Each is one undo step. */

const EXAMPLE_SCRIPT = 'servers: 5\nS1 becomes leader\nS1 commits x=1 with S2, S3\nS1 crashes\nwho can win?';

const getTexts = () => getLectureTexts(appStore.getState().language);

/** Writes a text, and says so if it is longer than `max`. */
function writeText(typed: string, max: number, write: (text: string) => void): void {
  const text = toPlainText(typed);
  write(text.slice(0, max));
  if (text.length > max)
    appStore.getState().setNotice({ kind: 'problem', text: getTexts().author.cut(text.length, max) });
}

export function writeLectureTitle(typed: string): void {
  writeText(typed, MAX_TITLE_LENGTH, (title) =>
    editLecture((lecture) => ({ ...lecture, title }), { group: 'lecture title' }),
  );
}

function withSlide(entry: LectureEntry, edit: (slide: Slide) => Slide): LectureEntry {
  const { item } = entry;
  return item.slide === undefined ? entry : { ...entry, item: { ...item, slide: edit(item.slide) } };
}

export function writeSlide(key: string, member: 'title' | 'text' | 'markdown' | 'notes', typed: string): void {
  writeText(typed, MAX_SLIDE_LENGTH[member === 'markdown' ? 'text' : member], (text) => {
    const write = (slide: Slide): Slide =>
      member === 'notes' && text === '' ? omit(slide, 'notes') : { ...slide, [member]: text };
    editEntry(key, (entry) => withSlide(entry, write), member);
  });
}

/** Gives the pages of a slide one title, so that they stay together. */
export function writePagesTitle(keys: readonly string[], typed: string): void {
  writeText(typed, MAX_SLIDE_LENGTH.title, (title) => {
    const rename = (entry: LectureEntry): LectureEntry =>
      keys.includes(entry.key) ? withSlide(entry, (slide) => ({ ...slide, title })) : entry;
    editLecture((lecture) => ({ ...lecture, entries: lecture.entries.map(rename) }), { group: `${keys.join()} title` });
  });
}

/** Makes a page a picture of its own, which a revised PDF leaves alone. */
export function detachPage(key: string): void {
  editEntry(key, (entry) => withSlide(entry, (slide) => omit(slide, 'pdf')));
}

/** Adds an item again. A revised PDF has each page once, so the copy of a page is a picture of its own. */
export async function repeatItem(item: PlaylistItem): Promise<void> {
  await addItem(item.slide === undefined ? item : { ...item, slide: omit(item.slide, 'pdf') });
}

/** Returns the index at which the editor adds: after the open item. */
export function getInsertionIndex(): number {
  const { entries = [] } = getEditedLecture() ?? {};
  const openIndex = entries.findIndex(({ key }) => key === appStore.getState().sceneEditor?.itemKey);
  return openIndex < 0 ? entries.length : openIndex + 1;
}

/** Adds an item, by default after the open one, and opens it. Resolves to whether it is open. */
export async function addItem(item: PlaylistItem, index = getInsertionIndex()): Promise<boolean> {
  const lecture = getEditedLecture();
  if (lecture === undefined) return false;
  if (lecture.entries.length >= MAX_LECTURE_ITEMS) {
    appStore.getState().setNotice({ kind: 'problem', text: getTexts().lectures.full(MAX_LECTURE_ITEMS) });
    return false;
  }

  const entry = createEntry(item);
  editLecture((stored) => ({ ...stored, entries: stored.entries.toSpliced(index, 0, entry) }));
  return openEntry(lecture.id, entry.key, true);
}

export async function addSlide(): Promise<void> {
  if (await addItem({ slide: { title: '', text: '', markdown: '' } })) requestTextFocus();
}

/** Adds a new cluster, which plays in the workspace until the author pauses it. */
export async function addPlayedRun(): Promise<void> {
  const scenario = { ...omit(defaultScenario, 'about'), title: getTexts().author.ownExample };
  if (!(await addItem(toOwnItem(scenario)))) return;
  changeRun();
  appStore.getState().play();
}

export async function addScript(): Promise<void> {
  const { compileScript } = await loadWithRetry('rest', scriptRuntimePort.load);
  const { ownExample } = getTexts().author;
  if (await addItem(toOwnItem(compileScript(`# ${ownExample}\n${EXAMPLE_SCRIPT}`, defaultScenario)))) changeRun();
}

export function moveEntries(keys: readonly string[], to: number): void {
  editLecture((lecture) => {
    const moved = lecture.entries.filter(({ key }) => keys.includes(key));
    const others = lecture.entries.filter(({ key }) => !keys.includes(key));
    return { ...lecture, entries: others.toSpliced(to, 0, ...moved) };
  });
}

export function offerUndo(text: string): void {
  const { undoStack, setNotice, undo } = appStore.getState();
  const holds = (): boolean => appStore.getState().undoStack === undoStack;
  setNotice({ kind: 'info', text, action: { label: getTexts().author.undo, run: undo }, holds });
}

export async function removeEntry(key: string, title: string): Promise<void> {
  const lecture = getEditedLecture();
  const index = lecture?.entries.findIndex((entry) => entry.key === key) ?? -1;
  const removed = lecture?.entries[index];
  if (lecture === undefined || removed === undefined) return;

  keepEntry(removed);
  editLecture((stored) => ({ ...stored, entries: stored.entries.filter((entry) => entry.key !== key) }));
  const neighbour = lecture.entries[index + 1] ?? lecture.entries[index - 1];
  if (await openEntry(lecture.id, neighbour?.key, true)) offerUndo(getTexts().author.itemRemoved(title));
}

/** Null returns to the estimate. */
export function setMinutes(key: string, minutes: number | null): void {
  const edit = ({ item: { minutes: _, ...item }, ...entry }: LectureEntry): LectureEntry => ({
    ...entry,
    item: minutes === null ? item : { ...item, minutes },
  });
  editEntry(key, edit, 'minutes');
}

export function selectStops(
  key: string,
  change: (selection: StopSelection) => Parameters<typeof withSelection>[1],
): void {
  editEntry(key, (entry) => {
    const { item } = entry;
    return item.slide === undefined ? { ...entry, item: withSelection(item, change(item.selection ?? {})) } : entry;
  });
}

function withKept(
  { item: { whatIfs: _, ...item }, ...entry }: LectureEntry,
  kept: readonly ClassWhatIf[],
): LectureEntry {
  return { ...entry, item: kept.length === 0 ? item : { ...item, whatIfs: kept } };
}

export function keepWhatIf({ key, item }: LectureEntry, whatIf: ClassWhatIf): void {
  if ((item.whatIfs?.length ?? 0) >= MAX_WHAT_IFS_PER_ITEM) {
    appStore.getState().setNotice({ kind: 'problem', text: getTexts().author.tooManyWhatIfs(MAX_WHAT_IFS_PER_ITEM) });
    return;
  }

  const isOther = ({ id }: ClassWhatIf): boolean => id !== whatIf.id;
  editEntry(key, (entry) => {
    const kept = [...(entry.item.whatIfs ?? []).filter(isOther), whatIf].sort((a, b) => a.stop - b.stop);
    return { ...withKept(entry, kept), waiting: entry.waiting.filter(isOther) };
  });
}

/** Edits a kept or a waiting what-if. An edit that returns null discards it. */
function editWhatIf(key: string, id: string, edit: (whatIf: ClassWhatIf) => ClassWhatIf | null, field?: string): void {
  const editAll = (whatIfs: readonly ClassWhatIf[] = []): ClassWhatIf[] =>
    whatIfs.flatMap((whatIf) => (whatIf.id === id ? (edit(whatIf) ?? []) : whatIf));
  const editOne = (entry: LectureEntry): LectureEntry =>
    entry.waiting.some((whatIf) => whatIf.id === id)
      ? { ...entry, waiting: editAll(entry.waiting) }
      : withKept(entry, editAll(entry.item.whatIfs));
  editEntry(key, editOne, field === undefined ? undefined : `${id} ${field}`);
}

export function discardWhatIf(key: string, id: string): void {
  editWhatIf(key, id, () => null);
  offerUndo(getTexts().author.whatIfDiscarded);
}

/** Accepts the stop under which a what-if stands that has lost its own. */
export function acceptWhatIfStop({ key, item }: LectureEntry, id: string): void {
  editWhatIf(key, id, (whatIf) => ({ ...omit(whatIf, 'stopLost'), stop: clampToRange(whatIf.stop, item.selection) }));
}

export function writeWhatIf(key: string, id: string, member: 'title' | 'outcome', typed: string): void {
  writeText(typed, member === 'title' ? MAX_TITLE_LENGTH : MAX_OUTCOME_LENGTH, (text) =>
    editWhatIf(key, id, (whatIf) => ({ ...whatIf, [member]: text }), member),
  );
}
