import { getStorageKey } from '#page/store/persisted.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import {
  deleteEarlierVersion,
  isSavedPiece,
  listSupersededTexts,
  MAX_EARLIER_VERSIONS,
  reportUnsavedWork,
  type SavedPiece,
  savedPrograms,
} from '#page/store/saved-work.ts';
import { sessionValue } from '#page/store/session-value.ts';
import { appStore } from '#page/store/store.ts';
import { onPageEnd, onPageStart, pageState } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';

/**
 * The one owner of each program's text: its record in "Your work". Editors and runs, in any tab, follow the record, and
 * only an edit by the user writes to it.
 */

/** The program that the user writes in the exercise. */
export const EXERCISE_PROGRAM_ID = 'exercise';

const backup = sessionValue<ProgramRecord[]>(getStorageKey('unwrittenPrograms'));

export interface ProgramRecord extends SavedPiece {
  /** The code that was running at the last edit. An exercise reopens with it if the text is invalid. */
  readonly ranText?: string | undefined;
}

interface ProgramEdit extends Pick<ProgramRecord, 'text' | 'title' | 'ranText'> {
  /**
   * The text before the edit. A small edit supersedes it. After a large edit, or if this is omitted, the stored text is
   * kept as an earlier version.
   */
  readonly before?: string | undefined;
}

/** The programs that this tab has changed since its last successful write. */
const unwrittenIds = pageState(() => new Set<string>());

export function createProgramId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

export function findProgram(id: string, programs = savedPrograms.get()): ProgramRecord | undefined {
  return programs.find((program) => program.id === id);
}

/** Returns the ID of the program, other than the exercise's, that has this text. Without one, returns a new ID. */
export function identifyProgram(text: string): string {
  const found = savedPrograms.get().find((program) => program.text === text && program.id !== EXERCISE_PROGRAM_ID);
  if (found?.id !== undefined) return found.id;

  const id = createProgramId();
  const withId = (program: SavedPiece): SavedPiece =>
    program.id === undefined && program.text === text ? { ...program, id } : program;
  if (found !== undefined) updateProgram(id, (programs) => programs.map(withId));
  return id;
}

export function editProgram(id: string, { before, ...edit }: ProgramEdit): void {
  // An edit is later than the text that its author saw, even if the clock was set back.
  const savedAtMs = Math.max(Date.now(), (findProgram(id)?.savedAtMs ?? 0) + 1);
  const versionsBefore = countEarlierVersions(id);
  addVersions(id, [{ ...edit, savedAtMs }], before === undefined ? [] : listSupersededTexts(edit.text, before));

  // One version goes for each new one, so a program that is stored with more than the limit keeps that many.
  if (countEarlierVersions(id) > Math.max(versionsBefore, MAX_EARLIER_VERSIONS)) deleteOldestVersion(id, edit.title);
}

function countEarlierVersions(id: string): number {
  return findProgram(id)?.earlier?.length ?? 0;
}

/** Tells the user, who can still save the version as a file. */
function deleteOldestVersion(id: string, title: string): void {
  const oldest = findProgram(id)?.earlier?.at(-1);
  if (oldest === undefined) return;
  deleteEarlierVersion(id, oldest.text);

  const { language, setNotice } = appStore.getState();
  const { dialogs, betweenSentences } = getTexts(language);
  const { oldestDeleted, versionLimit, saveOldest, untitled } = dialogs.work;
  const save = async (): Promise<void> => {
    const { downloadFile } = await loadWithRetry('rest', () => import('#page/sharing/save-file.ts'));
    downloadFile('raft.py', oldest.text);
  };
  setNotice({
    kind: 'info',
    isSticky: true,
    text: oldestDeleted(title || untitled) + betweenSentences + versionLimit(MAX_EARLIER_VERSIONS),
    action: { label: saveOldest, run: () => void save() },
  });

  // Work that is not saved matters more.
  reportUnsavedWork();
}

/**
 * The latest version becomes the program's text, in whatever order the writes arrive. So if two tabs edit without seeing
 * each other, as when the storage is full, the other's text stays as an earlier version.
 */
export function addVersions(id: string, added: readonly ProgramRecord[], outdated: readonly string[] = []): void {
  updateProgram(id, (programs) => {
    const kept = listVersions(findProgram(id, programs)).filter(({ text }) => !outdated.includes(text));
    const [latest, ...others] = [...added, ...kept]
      .sort(compareByRecency)
      .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index);
    if (latest === undefined) return programs;

    const earlier = others
      .filter(({ text }) => text.trim() !== '')
      .map(({ text, title, savedAtMs }) => ({ text, title, savedAtMs }));
    return [{ ...latest, id, earlier }, ...programs.filter((other) => other.id !== id)].sort(compareByRecency);
  });
}

function listVersions(program: ProgramRecord | undefined): ProgramRecord[] {
  return program === undefined ? [] : [program, ...(program.earlier ?? [])];
}

function compareByRecency(one: SavedPiece, other: SavedPiece): number {
  return other.savedAtMs - one.savedAtMs;
}

function updateProgram(id: string, edit: (programs: readonly SavedPiece[]) => readonly SavedPiece[]): void {
  unwrittenIds().add(id);
  savedPrograms.update(edit);
  reportUnsavedWork();
}

/** sessionStorage has a quota of its own, so what localStorage has refused can outlast a reload there. */
function backUpUnwritten(): void {
  if (unwrittenIds().size === 0) return;
  if (savedPrograms.isStored()) unwrittenIds().clear();

  const records = [...unwrittenIds()].flatMap((id) => findProgram(id) ?? []);
  // If this write fails too, an outdated backup must not stay. The user has been told that the work is not saved.
  backup.set(null);
  if (records.length > 0) backup.set(records);
}

function restoreUnwritten(): void {
  const records = backup.get();
  if (!Array.isArray(records)) return;
  for (const record of records.filter(isSavedPiece))
    if (record.id !== undefined) addVersions(record.id, listVersions(record));
}

onPageStart(() => {
  onPageEnd(savedPrograms.subscribe(backUpUnwritten));
  restoreUnwritten();
});
