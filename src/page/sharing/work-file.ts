import { omit } from '#base/omit.ts';
import {
  findNamedPictures,
  MAX_PICTURES_MB,
  measurePicturesMb,
  type Pictures,
  verifyPictures,
} from '#scenario/library/pictures.ts';
import { runJob } from '#scheduler/run-job.ts';
import { WORK_KINDS } from '../store/persisted-work.ts';
import { loadPictures, storePictures } from '../store/picture-store.ts';
import { appStore } from '../store/store.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { openRoute } from '../store/view/route.ts';
import { describeLeftOutPictures, type FileText } from './lecture-file.ts';
import { downloadFile } from './save-file.ts';
import { getSharingTexts } from './texts/index.ts';

/** A file with all of the user's work and progress. Each kind is the text that the browser's storage has for it. */

interface WorkFile {
  /** 2 with pictures, which an older release would drop without a word. */
  readonly raftlightWork: 1 | 2;
  /** Set in the backup of a lecture, which is listed on that page. */
  readonly page?: 'teach';
  readonly work: Readonly<Record<string, string>>;
  readonly pictures?: Pictures;
}

function readAllWork(): WorkFile['work'] {
  return Object.fromEntries([...WORK_KINDS].map(([name, { getText }]) => [name, getText()]));
}

export function formatWorkFile(content: Omit<WorkFile, 'raftlightWork'> = { work: readAllWork() }): string {
  const raftlightWork = content.pictures === undefined ? 1 : 2;
  return `${JSON.stringify({ raftlightWork, ...content } satisfies WorkFile, null, 2)}\n`;
}

/** Adds to a text of `formatWorkFile` the pictures that it names. */
async function addPictures(text: string): Promise<FileText> {
  const named = findNamedPictures(text);
  if (named.length === 0) return { text, problem: null };

  const pictures = await loadPictures(named);
  if (measurePicturesMb(pictures) > MAX_PICTURES_MB)
    return { text, problem: getSharingTexts(appStore.getState().language).workFile.tooManyPictures(MAX_PICTURES_MB) };

  const content = omit(JSON.parse(text) as WorkFile, 'raftlightWork');
  return { text: formatWorkFile({ ...content, pictures }), problem: describeLeftOutPictures(named, pictures) };
}

/** Downloads a text of `formatWorkFile` with its pictures. Resolves to a message if the file lacks some. */
export async function downloadWorkFile(name = 'work.raftlight.json', work = formatWorkFile()): Promise<string | null> {
  const { text, problem } = await addPictures(work);
  downloadFile(name, text, 'application/json');
  return problem;
}

/** Returns whether a file claims to hold the user's work. It may still be invalid. */
export function isWorkFile(text: string): boolean {
  return /^\s*\{\s*"raftlightWork"\s*:/.test(text);
}

/** Imports all of a file's work or none of it. Resolves to an error message if the import fails. */
export async function addWorkFile(text: string): Promise<string | null> {
  const { language, setNotice } = appStore.getState();
  const texts = getSharingTexts(language);
  const { workFile, menus } = texts;
  const read = prepareMerges(text);
  if (read === null) return workFile.unreadableFile;

  const { file, merges } = read;
  const pictures = await runJob(verifyPictures(file.pictures, findNamedPictures(Object.values(file.work).join())));
  if (!pictures.ok) return workFile.unreadableFile;
  if (!(await storePictures(pictures.value))) return texts.slidePictures.notStored;

  for (const merge of merges) merge();
  const isOfLecture = file.page === 'teach';
  if (isOfLecture) openRoute('teach');
  const action = { label: menus.work, run: () => openDialog({ kind: 'work' }) };
  setNotice({ kind: 'info', text: workFile.fileAdded, ...(!isOfLecture && { action }) });
  return null;
}

function prepareMerges(text: string): { readonly file: WorkFile; readonly merges: (() => void)[] } | null {
  try {
    const file = JSON.parse(text) as WorkFile;
    const merges = Object.entries(file.work).map(([name, stored]: [string, unknown]) =>
      typeof stored === 'string' ? WORK_KINDS.get(name)?.prepareMerge(stored) : undefined,
    );
    const isKnownVersion = [1, 2].includes(file.raftlightWork);
    return isKnownVersion && merges.every((merge) => merge !== undefined) ? { file, merges } : null;
  } catch {
    return null;
  }
}
