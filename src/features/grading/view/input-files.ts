import { createEmptyFolder, type InputFile, isSystemName } from '../model/files.ts';
import { GRADING_LIMITS } from '../model/limits.ts';

/** Lists the files that the user has chosen or dropped, without reading any. */

function toInputFile(file: File, path = file.webkitRelativePath || file.name): InputFile {
  return {
    path,
    size: file.size,
    isNested: path.includes('/'),
    read: async () => new Uint8Array(await file.arrayBuffer()),
  };
}

/** A browser lists the files of a folder in no particular order. */
export function listChosenFiles(files: Iterable<File>): InputFile[] {
  return [...files].map((file) => toInputFile(file)).sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Call this during the drop event, after which the browser empties the transfer. */
export async function listDroppedFiles({ items, files }: DataTransfer): Promise<InputFile[]> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!entries.some(({ isDirectory }) => isDirectory)) return listChosenFiles(files);

  const listed: InputFile[] = [];
  for (const entry of entries) await addEntry(entry, listed);
  return listed;
}

/** A hidden folder is not entered. It counts as one file, as does whatever cannot be opened. */
async function addEntry(entry: FileSystemEntry, listed: InputFile[]): Promise<void> {
  if (listed.length > GRADING_LIMITS.rows) return;

  const path = entry.fullPath.slice(1);
  const unreadable: InputFile = { path, size: 0, isNested: true, read: () => Promise.reject(new Error(path)) };
  try {
    if (entry.isFile) listed.push(toInputFile(await getFile(entry as FileSystemFileEntry), path));
    else if (isSystemName(entry.name)) listed.push(unreadable);
    else {
      const children = await listChildren(entry as FileSystemDirectoryEntry);
      if (children.every(({ name }) => isSystemName(name))) listed.push(createEmptyFolder(path));
      for (const child of children) await addEntry(child, listed);
    }
  } catch {
    listed.push(unreadable);
  }
}

function getFile(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}

/** `readEntries` returns a batch at a time, and an empty one at the end. */
async function listChildren(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const children: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return children.sort((a, b) => (a.name < b.name ? -1 : 1));
    children.push(...batch);
  }
}
