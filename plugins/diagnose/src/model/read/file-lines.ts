import { Gunzip } from 'fflate';

/** Receives a file chunk by chunk, so that a large file need not be held in memory. */
export interface ByteSink {
  push(bytes: Uint8Array): void;
  /** `isCutShort` says that the rest of the file could not be read. */
  end(isCutShort?: boolean): void;
}

/** A tar archive consists of blocks of this size: a header block for each file, followed by its content. */
const TAR_BLOCK_SIZE = 512;
const TAR_MAGIC = 'ustar';
const TAR_MAGIC_OFFSET = 257;
const SIZE_OFFSET = 124;
const SIZE_END = 136;
const TYPE_OFFSET = 156;
/** Prefix of the metadata files that macOS adds next to each file in an archive. */
const APPLE_DOUBLE_PREFIX = '._';

/** Archives nested deeper than this are read as text, because a gzip file can contain itself. */
const MAX_NESTING = 4;

/** The first bytes of ZIP, bzip2, xz, Zstandard, 7z and RAR files, in hexadecimal. */
const OTHER_ARCHIVE_MAGIC = /^(?:504b0304|504b0506|425a683|fd377a585a|28b52ffd|377abcaf271c|52617221)/;

function isOtherArchive(bytes: Uint8Array): boolean {
  return OTHER_ARCHIVE_MAGIC.test([...bytes.subarray(0, 6)].map((byte) => byte.toString(16).padStart(2, '0')).join(''));
}

/** `isPacked` says that the file is an archive of another kind, and that none of its bytes will follow. */
type OpenFile = (name: string, isPacked?: true) => ByteSink;

/**
 * Opens a file with `open`. If it turns out to be a tar archive, opens each member instead. Members may be gzipped or
 * archives themselves. A file that could be read only in part is ended as cut short.
 */
export function openFileOrTarArchive(name: string, open: OpenFile, depth = 0): ByteSink {
  if (depth > MAX_NESTING) return open(name);
  const openNested = (inner: string): ByteSink => openFileOrTarArchive(inner, open, depth + 1);

  let first: Uint8Array = new Uint8Array(0);
  let file: ByteSink | null = null;
  const start = (): ByteSink => {
    if (first[0] === 0x1f && first[1] === 0x8b) file = gunzipInto(openNested(name));
    else if (isOtherArchive(first)) file = withoutContent(open(name, true));
    else
      file =
        readCString(first, TAR_MAGIC_OFFSET, TAR_MAGIC_OFFSET + TAR_MAGIC.length) === TAR_MAGIC
          ? new TarExtractor(name, openNested)
          : open(name);
    file.push(first);
    return file;
  };

  return {
    push: (bytes) => {
      if (file !== null) return file.push(bytes);
      first = concatBytes(first, bytes);
      if (first.length >= TAR_BLOCK_SIZE) start();
    },
    end: (isCutShort) => (file ?? start()).end(isCutShort),
  };
}

function withoutContent(target: ByteSink): ByteSink {
  return { push: () => undefined, end: () => target.end() };
}

/** Deflate expands at most about a thousandfold, so this bounds the output of one call to some 16 MB. */
const GUNZIP_CHUNK_BYTES = 16_384;

/** Decompresses synchronously, which the platform's streams cannot. Keeps what was decoded before any damage. */
function gunzipInto(target: ByteSink): ByteSink {
  const output: Uint8Array[] = [];
  const gunzip = new Gunzip((bytes) => output.push(bytes));
  let isDamaged = false;

  const decode = (bytes: Uint8Array, isLast: boolean): void => {
    try {
      if (!isDamaged) gunzip.push(bytes, isLast);
    } catch {
      isDamaged = true;
    }
    for (const decoded of output.splice(0)) target.push(decoded);
  };

  return {
    push: (bytes) => {
      for (let from = 0; from < bytes.length; from += GUNZIP_CHUNK_BYTES)
        decode(bytes.subarray(from, from + GUNZIP_CHUNK_BYTES), false);
    },
    end: (isCutShort = false) => {
      decode(new Uint8Array(0), true);
      target.end(isCutShort || isDamaged);
    },
  };
}

class TarExtractor implements ByteSink {
  private readonly name: string;
  private readonly open: (name: string) => ByteSink;
  /** The bytes of an incomplete header block. */
  private header: Uint8Array = new Uint8Array(0);
  private file: ByteSink | null = null;
  /** The bytes remaining of the current file's content, and of the padding in its last block. */
  private remainingContent = 0;
  private remainingPadding = 0;

  constructor(name: string, open: (name: string) => ByteSink) {
    this.name = name;
    this.open = open;
  }

  push(bytes: Uint8Array): void {
    for (let rest = bytes; rest.length > 0;) rest = rest.subarray(this.consume(rest));
  }

  end(isCutShort = false): void {
    // Between two members, the archive itself has to stand for those that are missing.
    const isBetweenMembers = this.file === null && (isCutShort || this.header.length > 0);
    const file = isBetweenMembers ? this.open(this.name) : this.file;
    file?.end(true);
  }

  /** Consumes the leading bytes that belong to one header, content or padding, and returns their number. */
  private consume(bytes: Uint8Array): number {
    if (this.remainingContent > 0) {
      const part = bytes.subarray(0, this.remainingContent);
      this.file?.push(part);
      this.remainingContent -= part.length;
      if (this.remainingContent === 0) {
        this.file?.end();
        this.file = null;
      }
      return part.length;
    }
    if (this.remainingPadding > 0) {
      const length = Math.min(this.remainingPadding, bytes.length);
      this.remainingPadding -= length;
      return length;
    }
    const part = bytes.subarray(0, TAR_BLOCK_SIZE - this.header.length);
    this.header = concatBytes(this.header, part);
    if (this.header.length === TAR_BLOCK_SIZE) this.parseHeader(this.header);
    return part.length;
  }

  private parseHeader(header: Uint8Array): void {
    this.header = new Uint8Array(0);
    this.remainingContent = Number.parseInt(readCString(header, SIZE_OFFSET, SIZE_END), 8) || 0;
    this.remainingPadding = (TAR_BLOCK_SIZE - (this.remainingContent % TAR_BLOCK_SIZE)) % TAR_BLOCK_SIZE;
    const name = getShortLogFileName(readCString(header, 0, 100));
    // Directories, links and long names have other type flags.
    const isFile =
      ['0', ''].includes(readCString(header, TYPE_OFFSET, TYPE_OFFSET + 1)) && !name.startsWith(APPLE_DOUBLE_PREFIX);
    if (isFile && this.remainingContent > 0) this.file = this.open(name);
  }
}

/** Matches the characters that could drive a terminal, or reorder the text around a file name. */
const CONTROL_CHARACTERS = /[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

/**
 * Strips the directories from a path. Kubernetes log files are only numbered, so their pod and container directories
 * are kept.
 */
export function getShortLogFileName(path: string): string {
  return path
    .split(/[\\/]/)
    .slice(/_[\w-]+.[\w-]+[\\/]\d+\.log[\w.-]*$/.test(path) ? -3 : -1)
    .join('/')
    .replace(CONTROL_CHARACTERS, '\ufffd');
}

/** Reads a NUL-terminated string. */
function readCString(bytes: Uint8Array, from: number, to: number): string {
  const [text = ''] = new TextDecoder().decode(bytes.subarray(from, to)).split('\0');
  return text.trim();
}

function concatBytes(head: Uint8Array, tail: Uint8Array): Uint8Array {
  const all = new Uint8Array(head.length + tail.length);
  all.set(head);
  all.set(tail, head.length);
  return all;
}

/** The rest of a line beyond this length is dropped. No server writes lines that long. */
const MAX_LINE_LENGTH = 4_000_000;

/** Splits a byte stream into lines, detecting its encoding and accepting any line ending. */
export class LineSplitter {
  private readonly onLine: (line: string, isUnterminated: boolean) => void;
  private decoder: TextDecoder | null = null;
  /** The first bytes, buffered until there are enough to detect the encoding. */
  private first: Uint8Array = new Uint8Array(0);
  /** The chunks of the current incomplete line. They are joined once, so long lines take linear time. */
  private parts: string[] = [];
  private partsLength = 0;

  /** `isUnterminated` is true for a last line without a line ending, which may be truncated. */
  constructor(onLine: (line: string, isUnterminated: boolean) => void) {
    this.onLine = onLine;
  }

  push(bytes: Uint8Array): void {
    if (this.decoder !== null) return this.consume(this.decoder.decode(bytes, { stream: true }));
    this.first = concatBytes(this.first, bytes);
    if (this.first.length >= 2) this.start();
  }

  end(): void {
    const decoder = this.decoder ?? this.start();
    this.consume(decoder.decode());
    if (this.partsLength > 0) this.emitLine('', true);
  }

  private start(): TextDecoder {
    const decoder = new TextDecoder(detectEncoding(this.first));
    this.decoder = decoder;
    this.consume(decoder.decode(this.first, { stream: true }));
    return decoder;
  }

  private consume(raw: string): void {
    const text = raw.includes('\r') ? raw.replace(/\r(?=[^\r\n])/g, '\n') : raw;
    let from = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      this.emitLine(text.slice(from, end));
      from = end + 1;
    }
    if (from === text.length) return;
    if (this.partsLength < MAX_LINE_LENGTH) this.parts.push(from === 0 ? text : text.slice(from));
    this.partsLength += text.length - from;
  }

  private emitLine(last: string, isUnterminated = false): void {
    const line = this.partsLength === 0 ? last : this.parts.join('') + last;
    this.parts = [];
    this.partsLength = 0;
    this.onLine(line.endsWith('\r') ? line.slice(0, -1) : line, isUnterminated);
  }
}

/** Detects UTF-16, in which Windows saves command output. Assumes that a log starts with a Latin character. */
function detectEncoding([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
