import { getStorageKey } from '#page/store/persisted.ts';
import { listSupersededTexts, reportUnsavedWork, type SavedPiece, savedPrograms } from '#page/store/saved-work.ts';
import { onPageEnd, onPageStart, pageState } from '#scheduler/page-lifetime.ts';

/**
 * The one owner of each program's text: its record in "Your work". Editors and runs, in any tab, follow the record, and
 * only an edit by the user writes to it.
 */

/** The program that the user writes in the exercise. */
export const EXERCISE_PROGRAM_ID = 'exercise';

const UNWRITTEN_KEY = 'unwrittenPrograms';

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
  addVersions(id, [{ ...edit, savedAtMs }], before === undefined ? [] : listSupersededTexts(edit.text, before));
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
  try {
    sessionStorage.removeItem(getStorageKey(UNWRITTEN_KEY));
    if (records.length > 0) sessionStorage.setItem(getStorageKey(UNWRITTEN_KEY), JSON.stringify(records));
  } catch {
    // The user has been told that the work is not saved.
  }
}

function restoreUnwritten(): void {
  try {
    const records = JSON.parse(sessionStorage.getItem(getStorageKey(UNWRITTEN_KEY)) ?? '[]') as ProgramRecord[];
    for (const record of records) if (record.id !== undefined) addVersions(record.id, listVersions(record));
  } catch {
    // The storage is blocked, so it has no backup.
  }
}

onPageStart(() => {
  onPageEnd(savedPrograms.subscribe(backUpUnwritten));
  restoreUnwritten();
});
