import { WORK_KINDS } from '../store/persisted-work.ts';
import { appStore } from '../store/store.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { openRoute } from '../store/view/route.ts';
import { downloadFile } from './save-file.ts';
import { getSharingTexts } from './texts/index.ts';

/** A file with all of the user's work and progress. Each kind is the text that the browser's storage has for it. */

interface WorkFile {
  readonly raftlightWork: 1;
  /** Set in the backup of a lecture, which is listed on that page. */
  readonly page?: 'teach';
  readonly work: Readonly<Record<string, string>>;
}

function readAllWork(): WorkFile['work'] {
  return Object.fromEntries([...WORK_KINDS].map(([name, { getText }]) => [name, getText()]));
}

export function formatWorkFile(content: Omit<WorkFile, 'raftlightWork'> = { work: readAllWork() }): string {
  return `${JSON.stringify({ raftlightWork: 1, ...content } satisfies WorkFile, null, 2)}\n`;
}

export function downloadWorkFile(): void {
  downloadFile('work.raftlight.json', formatWorkFile(), 'application/json');
}

/** Returns whether a file claims to hold the user's work. It may still be invalid. */
export function isWorkFile(text: string): boolean {
  return /^\s*\{\s*"raftlightWork"\s*:/.test(text);
}

/** Adds a file's work to this browser's. Returns a message, and changes nothing, if any of it is unreadable. */
export function addWorkFile(text: string): string | null {
  const { language, setNotice } = appStore.getState();
  const { workFile, menus } = getSharingTexts(language);
  const merges = prepareMerges(text);
  if (merges === null) return workFile.unreadableFile;

  for (const merge of merges) merge();
  const isOfLecture = (JSON.parse(text) as WorkFile).page === 'teach';
  if (isOfLecture) openRoute('teach');
  const action = { label: menus.work, run: () => openDialog({ kind: 'work' }) };
  setNotice({ kind: 'info', text: workFile.fileAdded, ...(!isOfLecture && { action }) });
  return null;
}

function prepareMerges(text: string): (() => void)[] | null {
  try {
    const { raftlightWork, work } = JSON.parse(text) as { readonly raftlightWork: unknown; readonly work: object };
    const merges = Object.entries(work).map(([name, stored]: [string, unknown]) =>
      typeof stored === 'string' ? WORK_KINDS.get(name)?.prepareMerge(stored) : undefined,
    );
    return raftlightWork === 1 && merges.every((merge) => merge !== undefined) ? merges : null;
  } catch {
    return null;
  }
}
