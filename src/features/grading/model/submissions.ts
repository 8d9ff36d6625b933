import { at } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { AsyncWork } from '#base/work.ts';
import { type DecodedFile, decodeFileText } from '#scenario/json/json-text.ts';
import { type ClassList, parseClassList } from './class-list.ts';
import { type InputFile, isSystemName, isZip, listArchive } from './files.ts';
import { GRADING_LIMITS } from './limits.ts';
import { cleanLinks, maskLinks } from './links-in-text.ts';
import { findOwners } from './owners.ts';

/**
 * The one reader of what a class has handed in: lists of links, single files, folders and ZIP archives. Every file and
 * every line ends up in a submission or among the skipped ones.
 */

/** Why a file has nothing to grade. */
export type FileProblem = 'unreadable' | 'tooLarge' | 'officeDocument' | 'unknownKind';

/** One thing that a student has handed in. */
export type HandedIn = { readonly file: string } & (
  | { readonly kind: 'link' | 'scenario' | 'program'; readonly text: string }
  | { readonly kind: FileProblem }
);

/** A row of a list, or the files of one student. */
export interface Submission {
  readonly file: string;
  /** Null if the submission is a whole file. */
  readonly row: ListRow | null;
  readonly name: string;
  /** Empty for a row without a link. */
  readonly items: readonly HandedIn[];
}

interface ListRow extends Pick<ClassList, 'header' | 'separator'> {
  readonly line: number;
  readonly label: string;
  readonly cells: readonly string[];
}

interface SkippedInput {
  readonly file: string;
  /** A line is skipped as a header or a comment. Null for a hidden or system file. */
  readonly line: number | null;
}

export interface ClassSubmissions {
  readonly submissions: readonly Submission[];
  readonly skipped: readonly SkippedInput[];
  readonly guessedEncodings: readonly {
    readonly file: string;
    readonly encoding: NonNullable<DecodedFile['guessed']>;
  }[];
}

/** Why nothing is graded. */
export type InputProblem =
  | { readonly kind: 'noFiles' | 'tooManyRows' | 'tooManyBytes' | 'unpacksTooLarge' }
  | { readonly kind: FileProblem | 'noLinks'; readonly file: string };

/** A file after its archive has been opened. It has a problem if it was an archive that could not be. */
interface ListedFile extends InputFile {
  readonly problem?: FileProblem;
}

const MAX_NAME_LENGTH = 60;

/** A student may hand in an archive, which the platform then puts into its own. */
const MAX_ARCHIVE_DEPTH = 2;

export async function* readSubmissions(
  chosen: readonly InputFile[],
): AsyncWork<Result<ClassSubmissions, InputProblem>> {
  if (sumSizes(chosen) > GRADING_LIMITS.totalBytes) return fail({ kind: 'tooManyBytes' });

  const listed = yield* expandArchives(chosen);
  if (!listed.ok) return listed;

  const files = listed.value.filter((file) => !isSystemFile(file));
  if (files.length === 0) return fail({ kind: 'noFiles' });

  const skipped: SkippedInput[] = listed.value.filter(isSystemFile).map(({ path }) => ({ file: path, line: null }));
  const guessedEncodings: ClassSubmissions['guessedEncodings'][number][] = [];
  const ofLists: Submission[] = [];
  const ofFiles: HandedIn[][] = [];

  for (const file of files) {
    yield;
    const decoded = await readText(file);
    if (!decoded.ok && files.length === 1) return fail({ kind: decoded.error, file: file.path });
    if (!decoded.ok) {
      ofFiles.push([{ kind: decoded.error, file: file.path }]);
      continue;
    }

    const { text, guessed } = decoded.value;
    if (guessed !== null) guessedEncodings.push({ file: file.path, encoding: guessed });

    const content = readContent(file, text, files.length === 1);
    if (Array.isArray(content)) {
      ofFiles.push(content);
      continue;
    }

    const hasLinks = content.rows.some(({ links }) => links.length > 0);
    if (!hasLinks && files.length === 1) return fail({ kind: 'noLinks', file: file.path });
    if (ofLists.length + content.rows.length > GRADING_LIMITS.rows) return fail({ kind: 'tooManyRows' });

    ofLists.push(...listRowSubmissions(file.path, content));
    for (const line of content.skippedLines) skipped.push({ file: file.path, line });
  }

  const submissions = [...ofLists, ...groupByOwner(ofFiles)];
  if (submissions.length > GRADING_LIMITS.rows) return fail({ kind: 'tooManyRows' });
  return ok({ submissions, skipped, guessedEncodings });
}

function sumSizes(files: readonly InputFile[]): number {
  return files.reduce((sum, { size }) => sum + size, 0);
}

/** Folders above the chosen one may be hidden, so only macOS's folder of resource forks counts besides the name. */
function isSystemFile({ path, isNested }: InputFile): boolean {
  const parts = path.split('/');
  return isNested && (isSystemName(parts.at(-1) ?? '') || parts.includes('__MACOSX') || parts.includes('.git'));
}

/** Replaces each archive by its files. The limits are checked on an archive's directory, before any of it is unpacked. */
async function* expandArchives(chosen: readonly InputFile[]): AsyncWork<Result<ListedFile[], InputProblem>> {
  let files: ListedFile[] = [...chosen];
  let unpackedBytes = 0;

  for (let depth = 0; depth < MAX_ARCHIVE_DEPTH && files.length <= GRADING_LIMITS.rows; depth++) {
    const expanded: ListedFile[][] = [];
    for (const file of files) {
      const isArchive = /\.zip$/i.test(file.path) && file.problem === undefined && !isSystemFile(file);
      if (!isArchive) {
        expanded.push([file]);
        continue;
      }

      yield;
      const members = await openArchive(file);
      if (members.ok) unpackedBytes += sumSizes(members.value);
      if (unpackedBytes > GRADING_LIMITS.totalBytes) return fail({ kind: 'unpacksTooLarge' });
      expanded.push(members.ok ? members.value : [{ ...file, problem: members.error }]);
    }
    files = expanded.flat();
  }
  return files.length > GRADING_LIMITS.rows ? fail({ kind: 'tooManyRows' }) : ok(files);
}

async function openArchive(file: InputFile): Promise<Result<InputFile[], FileProblem>> {
  try {
    const members = listArchive(file.path, await file.read());
    if (members === null) return fail('officeDocument');
    // An empty archive is still somebody's submission.
    return members.every(isSystemFile) ? fail('unknownKind') : ok(members);
  } catch {
    return fail('unreadable');
  }
}

async function readText(file: ListedFile): Promise<Result<DecodedFile, FileProblem>> {
  if (file.problem !== undefined) return fail(file.problem);
  if (file.size > GRADING_LIMITS.fileBytes) return fail('tooLarge');

  let bytes: Uint8Array;
  try {
    bytes = await file.read();
  } catch {
    return fail('unreadable');
  }
  if (isZip(bytes)) return fail(/\.zip$/i.test(file.path) ? 'unknownKind' : 'officeDocument');

  const decoded = decodeFileText(bytes);
  const isBinary = decoded.text.includes('\0') || decoded.text.startsWith('%PDF');
  return isBinary ? fail('unknownKind') : ok(decoded);
}

const PROGRAM_LINE = /^(?:declare (?:persistent|volatile):|on \w+\(.*\) *:)/m;

/** Returns a list, or else the items of one student's file, of which there is at least one. */
function readContent({ path: file, isNested }: InputFile, text: string, isOnlyFile: boolean): ClassList | HandedIn[] {
  if (text.trimStart().startsWith('{') && !text.startsWith('{\\rtf')) return [{ kind: 'scenario', file, text }];
  if (/\.py$/i.test(file)) return [{ kind: 'program', file, text }];

  const isHtml = /\.html?$/i.test(file) || /^\s*<(?:!doctype )?html/i.test(text);
  const isTable = /\.[ct]sv$/i.test(file);
  if (!isHtml && !isTable && PROGRAM_LINE.test(text)) return [{ kind: 'program', file, text }];

  // A text in a folder or an archive is one student's, whatever is written around the link.
  if (isTable || (!isHtml && (isOnlyFile || !isNested))) {
    const list = parseClassList(text);
    const rowsWithLinks = list.rows.filter(({ links }) => links.length > 0).length;
    if (isOnlyFile || rowsWithLinks > (isTable ? 0 : 1)) return list;
  }

  const links = cleanLinks(maskLinks(text).links);
  return links.length === 0
    ? [{ kind: 'unknownKind', file }]
    : links.map((link) => ({ kind: 'link', file, text: link }));
}

function listRowSubmissions(file: string, { rows, header, separator }: ClassList): Submission[] {
  return rows.map(({ line, label, name, cells, links }) => ({
    file,
    row: { line, label, cells, header, separator },
    name: shortenName(name),
    items: links.map((text) => ({ kind: 'link', file, text })),
  }));
}

function groupByOwner(ofFiles: readonly (readonly HandedIn[])[]): Submission[] {
  const paths = ofFiles.map((items) => at(items, 0).file);
  const byOwner = new Map<string, Submission>();

  for (const [index, { key, name }] of findOwners(paths).entries()) {
    const earlier = byOwner.get(key) ?? { file: at(paths, index), row: null, name: shortenName(name), items: [] };
    byOwner.set(key, { ...earlier, items: [...earlier.items, ...at(ofFiles, index)] });
  }
  return [...byOwner.values()];
}

function shortenName(name: string): string {
  const characters = Array.from(name.slice(0, 2 * MAX_NAME_LENGTH + 1));
  return characters.length > MAX_NAME_LENGTH ? `${characters.slice(0, MAX_NAME_LENGTH - 1).join('')}…` : name;
}
