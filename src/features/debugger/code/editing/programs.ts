import { getDialogTexts } from '#page/dialogs/texts/index.ts';
import { editRecord } from '#page/store/edit-record.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import { mergePieces, type PieceContent, readPieces, type SavedPiece, withVersions } from '#page/store/pieces.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { MAX_EARLIER_VERSIONS, savedPrograms } from '#page/store/saved-work.ts';
import { sessionValue } from '#page/store/session-value.ts';
import { appStore } from '#page/store/store.ts';
import { onPageStart } from '#scheduler/page-lifetime.ts';

/**
 * The one owner of each program's text: its record in "Your work". Editors and runs, in any tab, follow the record, and
 * only an edit by the user writes to it.
 */

/** The program that the user writes in the exercise. */
export const EXERCISE_PROGRAM_ID = 'exercise';

interface ProgramEdit extends Pick<PieceContent, 'text' | 'title' | 'ranText'> {
  /**
   * The text before the edit. A small edit supersedes it. After a large edit, or if this is omitted, the stored text is
   * kept as an earlier version.
   */
  readonly before?: string | undefined;
}

export function createProgramId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

export function findProgram(id: string, programs = savedPrograms.get()): SavedPiece | undefined {
  return programs.find((program) => program.id === id);
}

/** Saves an edit, which the code editor's own undo takes back. */
export function editProgram(id: string, { before = '', ...after }: ProgramEdit): void {
  const versionsBefore = countEarlierVersions(id);
  editRecord(savedPrograms, { id, before: { ...after, text: before }, after }, 'skip');

  // One version goes for each new one, so a program that is stored with more than the limit keeps that many.
  if (countEarlierVersions(id) > Math.max(versionsBefore, MAX_EARLIER_VERSIONS)) deleteOldestVersion(id, after.title);
}

function countEarlierVersions(id: string): number {
  return findProgram(id)?.earlier?.length ?? 0;
}

/** Tells the user, who can still save the version as a file. */
function deleteOldestVersion(id: string, title: string): void {
  const oldest = findProgram(id)?.earlier?.at(-1);
  if (oldest === undefined) return;
  savedPrograms.update((programs) => withVersions(programs, id, [], oldest));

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

/** Recovers the programs that full storage had refused, which a tab that is reloaded from version 0.14 may bring. */
onPageStart(() => {
  const backup = sessionValue<unknown[]>(getStorageKey('unwrittenPrograms'));
  const records = backup.get();
  if (!Array.isArray(records)) return;

  backup.set(null);
  savedPrograms.update((programs) => mergePieces(programs, readPieces(records)));
});
