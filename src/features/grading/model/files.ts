import { type Entry, Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';

/** The files that a lecturer has chosen. Their sizes are known before any is read. */

export interface InputFile {
  /** With forward slashes. A file in an archive has the archive's path as its folder. An empty folder ends in one. */
  readonly path: string;
  readonly size: number;
  /** Whether the user has chosen its folder or archive, rather than the file itself. */
  readonly isNested: boolean;
  /** Whether its archive does not say how the name is encoded. */
  readonly isNameGuessed?: boolean;
  /** Throws or rejects if the file cannot be read. */
  readonly read: () => Uint8Array | Promise<Uint8Array>;
}

/** Whether a file or folder is hidden, or one that an operating system adds. */
export function isSystemName(name: string): boolean {
  return /^(?:\.[^.].*|__MACOSX|Thumbs\.db|desktop\.ini)$/i.test(name);
}

/** Folders above the chosen one may be hidden, so only those of macOS and Git count besides the name. */
export function isSystemFile({ path, isNested }: InputFile): boolean {
  const parts = path.split('/').filter((part) => part !== '');
  return isNested && (isSystemName(parts.at(-1) ?? '') || parts.includes('__MACOSX') || parts.includes('.git'));
}

/** Stands for a folder without files, which may be all that a student has handed in. */
export function createEmptyFolder(path: string): InputFile {
  return { path: `${path}/`, size: 0, isNested: true, read: () => new Uint8Array() };
}

export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5);
}

/** Nothing is written to a disk, so a name such as `../a.py` is harmless. */
const ZIP_OPTIONS = { checkCrc32: true, useWebWorkers: false, filenameValidation: 'tolerant' } as const;

function toInputFile(archivePath: string, entry: Entry): InputFile {
  return {
    path: `${archivePath}/${entry.filename.replaceAll('\\', '/')}`,
    size: entry.uncompressedSize,
    isNested: true,
    isNameGuessed: !entry.filenameUTF8 && entry.rawFilename.some((byte) => byte >= 0x80),
    read: () => (entry.directory ? new Uint8Array() : entry.getData(new Uint8ArrayWriter())),
  };
}

/** Lists the files and empty folders of a ZIP archive, and unpacks none. Null for an office document. Rejects if it is damaged. */
export async function listArchive(path: string, zip: Uint8Array): Promise<InputFile[] | null> {
  const entries = await new ZipReader(new Uint8ArrayReader(zip), ZIP_OPTIONS).getEntries();
  if (entries.some(({ filename }) => filename === '[Content_Types].xml' || filename === 'mimetype')) return null;

  const members = entries.map((entry) => toInputFile(path, entry));
  const occupied = new Set<string>();
  for (const member of members.filter((each) => !isSystemFile(each)))
    for (const slash of member.path.matchAll(/\/(?=.)/g)) occupied.add(member.path.slice(0, slash.index + 1));
  return members.filter((member) => !member.path.endsWith('/') || !(occupied.has(member.path) || isSystemFile(member)));
}

/** macOS decomposes the accented letters of a name. */
export function splitPath(path: string): string[] {
  return path.normalize('NFC').split('/');
}

/** Counts the leading parts that all paths share, and leaves at least one part to each. */
export function countSharedParts(paths: readonly (readonly string[])[]): number {
  const [first = []] = paths;
  const isShared = (depth: number): boolean =>
    paths.every((path) => depth < path.length - 1 && path[depth] === first[depth]);

  let count = 0;
  while (count < first.length && isShared(count)) count++;
  return count;
}
