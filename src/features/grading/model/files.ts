import { type UnzipFileInfo, unzipSync } from 'fflate';
import { decodeFileText } from '#scenario/json/json-text.ts';

/** The files that a lecturer has chosen. Their sizes are known before any is read. */

export interface InputFile {
  /** With forward slashes. A file in an archive has the archive's path as its folder. */
  readonly path: string;
  readonly size: number;
  /** Whether the user has chosen its folder or archive, rather than the file itself. */
  readonly isNested: boolean;
  /** Throws or rejects if the file cannot be read. */
  readonly read: () => Uint8Array | Promise<Uint8Array>;
}

/** Whether a file or folder is hidden, or one that an operating system adds. */
export function isSystemName(name: string): boolean {
  return /^(?:\.[^.].*|__MACOSX|Thumbs\.db|desktop\.ini)$/i.test(name);
}

export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5);
}

/** Each call of `unzipSync` scans the whole directory of the archive, so neighbouring files are unpacked together. */
const BATCH = { files: 100, bytes: 4_000_000 };

/** Lists the files of a ZIP archive without unpacking any. Null for an office document. Throws if it is damaged. */
export function listArchive(path: string, zip: Uint8Array): InputFile[] | null {
  const entries: UnzipFileInfo[] = [];
  unzipSync(zip, {
    filter: (entry) => {
      if (!/[/\\]$/.test(entry.name)) entries.push(entry);
      return false;
    },
  });
  if (entries.some(({ name }) => name === '[Content_Types].xml' || name === 'mimetype')) return null;

  const unpack = (names: ReadonlySet<string>) => unzipSync(zip, { filter: ({ name }) => names.has(name) });
  let unpacked: Record<string, Uint8Array | undefined> = {};

  const read = (position: number, name: string): Uint8Array => {
    if (!Object.hasOwn(unpacked, name)) {
      try {
        unpacked = unpack(listBatch(entries, position));
      } catch {
        // A damaged neighbour must not affect this file.
        unpacked = unpack(new Set([name]));
      }
    }
    return unpacked[name] ?? new Uint8Array();
  };

  return entries.map(({ name, originalSize }, position) => ({
    path: `${path}/${decodeEntryName(name)}`,
    size: originalSize,
    isNested: true,
    read: () => read(position, name),
  }));
}

function listBatch(entries: readonly UnzipFileInfo[], first: number): Set<string> {
  const names = new Set<string>();
  let bytes = 0;
  for (const { name, originalSize } of entries.slice(first, first + BATCH.files)) {
    bytes += originalSize;
    if (names.size > 0 && bytes > BATCH.bytes) break;
    names.add(name);
  }
  return names;
}

/** fflate reads a name as Latin-1 unless it is flagged as UTF-8, which macOS and Windows often leave out. */
function decodeEntryName(name: string): string {
  const mayBeBytes = /^[ -\xff]*$/.test(name);
  const decoded = mayBeBytes
    ? decodeFileText(Uint8Array.from(name, (character) => character.charCodeAt(0))).text
    : name;
  return decoded.replaceAll('\\', '/');
}
