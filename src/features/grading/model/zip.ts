import { gzipSync, inflateSync } from 'fflate';
import { decodeFileText } from '#scenario/json/json-text.ts';

/**
 * Reads the directory of a ZIP archive, as PKWARE's APPNOTE describes it. fflate's `unzipSync` verifies no checksum,
 * and returns only one of several entries with the same name.
 */

export interface ZipEntry {
  /** With forward slashes, one of which ends a folder's name. */
  readonly name: string;
  readonly size: number;
  /** Throws if the entry is damaged or encrypted. */
  readonly read: () => Uint8Array;
}

const SIGNATURES = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 };
/** In place of a size or an offset, this says that the value is in the ZIP64 extra field. */
const IN_ZIP64_FIELD = 0xffffffff;

export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5);
}

/** Unpacks nothing. Throws if the directory is damaged. */
export function listZipEntries(zip: Uint8Array): ZipEntry[] {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength);
  const uint16 = (offset: number): number => view.getUint16(offset, true);
  const uint32 = (offset: number): number => view.getUint32(offset, true);

  let end = zip.length - 22;
  while (uint32(end) !== SIGNATURES.end) end--;
  const isZip64 = end >= 20 && uint32(end - 20) === SIGNATURES.zip64Locator;
  const count = isZip64 ? uint32(uint32(end - 12) + 32) : uint16(end + 10);
  let entry = isZip64 ? uint32(uint32(end - 12) + 48) : uint32(end + 16);

  const entries: ZipEntry[] = [];
  while (entries.length < count) {
    if (uint32(entry) !== SIGNATURES.entry) throw new Error('damaged ZIP directory');
    const isStored = uint16(entry + 10) === 0;
    const checksum = uint32(entry + 16);
    const nameEnd = entry + 46 + uint16(entry + 28);
    const extraEnd = nameEnd + uint16(entry + 30);

    let zip64Field = nameEnd;
    while (zip64Field < extraEnd && uint16(zip64Field) !== 1) zip64Field += 4 + uint16(zip64Field + 2);
    let wideCount = 0;
    const [size = 0, packedSize = 0, header = 0] = [24, 20, 42]
      .map((offset) => uint32(entry + offset))
      .map((value) =>
        value === IN_ZIP64_FIELD ? Number(view.getBigUint64(zip64Field + 4 + 8 * wideCount++, true)) : value,
      );

    const read = (): Uint8Array => {
      const start = header + 30 + uint16(header + 26) + uint16(header + 28);
      const packed = zip.subarray(start, start + packedSize);
      const bytes = isStored ? packed.subarray(0, size) : inflateSync(packed, { out: new Uint8Array(size) });
      if (computeCrc32(bytes) !== checksum) throw new Error('damaged ZIP entry');
      return bytes;
    };
    entries.push({ name: decodeName(zip.subarray(entry + 46, nameEnd)).replaceAll('\\', '/'), size, read });
    entry = extraEnd + uint16(entry + 32);
  }
  return entries;
}

/** fflate does not export its CRC-32, but writes it into the trailer of gzip data. */
function computeCrc32(bytes: Uint8Array): number {
  return new DataView(gzipSync(bytes, { level: 0 }).slice(-8).buffer).getUint32(0, true);
}

/** The letters of code page 437, which is the format's default encoding, from 0x80 on. Its ß is 0xe1. */
const CP437_LETTERS = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ';

/** Many archivers write UTF-8 or the system's encoding without saying so. */
function decodeName(bytes: Uint8Array): string {
  const { text, guessed } = decodeFileText(bytes);
  if (guessed === null) return text;

  const cp437 = Array.from(bytes, (byte) => {
    if (byte < 0x80) return String.fromCharCode(byte);
    return byte === 0xe1 ? 'ß' : CP437_LETTERS[byte - 0x80];
  });
  return cp437.includes(undefined) ? text : cp437.join('');
}
