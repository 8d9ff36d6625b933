import { getDialogTexts } from '#page/dialogs/texts/index.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import {
  deleteEarlierVersion,
  isSavedPiece,
  listSupersededTexts,
  MAX_EARLIER_VERSIONS,
  mergePieces,
  type SavedPiece,
  savedPrograms,
  withVersions,
} from '#page/store/saved-work.ts';
import { sessionValue } from '#page/store/session-value.ts';
import { appStore } from '#page/store/store.ts';
import { onPageStart } from '#scheduler/page-lifetime.ts';

/**
 * The one owner of each program's text: its record in "Your work". Editors and runs, in any tab, follow the record, and
 * only an edit by the user writes to it.
 */

/** The program that the user writes in the exercise. */
export const EXERCISE_PROGRAM_ID = 'exercise';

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
  if (found !== undefined) savedPrograms.update((programs) => programs.map(withId));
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
  deleteEarlierVersion(savedPrograms, id, oldest.text);

  const { language, setNotice } = appStore.getState();
  const { dialogs, betweenSentences } = getDialogTexts(language);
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
}

export function addVersions(id: string, added: readonly ProgramRecord[], outdated: readonly string[] = []): void {
  savedPrograms.update((programs) => withVersions(programs, id, added, outdated));
}

/** Recovers the programs that full storage had refused, which a tab that is reloaded from version 0.14 may bring. */
onPageStart(() => {
  const backup = sessionValue<ProgramRecord[]>(getStorageKey('unwrittenPrograms'));
  const records = backup.get();
  if (!Array.isArray(records)) return;

  backup.set(null);
  savedPrograms.update((programs) => mergePieces(programs, records.filter(isSavedPiece)));
});
