import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { AsyncWork } from '#base/work.ts';
import { type DecodedFile, decodeFileText } from '#scenario/json/json-text.ts';
import { type ClassList, parseClassList } from './class-list.ts';
import { type InputFile, isSystemFile, isZip, listArchive } from './files.ts';
import { htmlToText } from './html-text.ts';
import { GRADING_LIMITS } from './limits.ts';
import { cleanLinks, maskLinks } from './links-in-text.ts';
import { createAttachmentTest, nameByPath } from './plain-files.ts';
import { type Owner, type Platform, parseReceipt, recognizeExport } from './platforms.ts';

/**
 * The one reader of what a class has handed in: lists of links, single files, folders and ZIP archives. Every file and
 * every line ends up in a submission or among the skipped ones.
 */

/** Why a file has nothing to grade. */
export type FileProblem = 'unreadable' | 'tooLarge' | 'officeDocument' | 'unknownKind' | 'emptyFolder';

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
  /** The platform's ID of the student or group. Null outside an export. */
  readonly id: string | null;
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
  readonly layout: Platform | 'list' | 'files';
  /** Whether some names look like a platform's, but do not prove whose the files are. */
  readonly isAmbiguous: boolean;
  /** `possible`: the names fit Canvas, but the lecturer has not said so. `absent`: the lecturer has, but no name fits. */
  readonly canvasDoubt: 'possible' | 'absent' | null;
  /** The files that may be a list or one student's text, and are read as lists. */
  readonly doubtfulLists: readonly string[];
  /** The files that are skipped because they only accompany a student's work. */
  readonly attachments: readonly string[];
  readonly submissions: readonly Submission[];
  readonly skipped: readonly SkippedInput[];
  /** The files whose archive does not say how their names are encoded. */
  readonly guessedNames: readonly string[];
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

/** A file that is no list. It has at least one item. */
interface StudentFile {
  readonly path: string;
  readonly owner: Owner | null;
  readonly items: readonly HandedIn[];
}

const MAX_NAME_LENGTH = 60;

/** A student may hand in an archive, which the platform then puts into its own. */
const MAX_ARCHIVE_DEPTH = 2;

/** `isCanvas` is the lecturer's word that the files are an export of Canvas. */
export async function* readSubmissions(
  chosen: readonly InputFile[],
  isCanvas = false,
): AsyncWork<Result<ClassSubmissions, InputProblem>> {
  if (sumSizes(chosen) > GRADING_LIMITS.totalBytes) return fail({ kind: 'tooManyBytes' });

  const listed = yield* expandArchives(chosen);
  if (!listed.ok) return listed;

  const files = listed.value.filter((file) => !isSystemFile(file));
  if (files.length === 0) return fail({ kind: 'noFiles' });

  const skipped: SkippedInput[] = listed.value.filter(isSystemFile).map(({ path }) => ({ file: path, line: null }));
  const guessedEncodings: ClassSubmissions['guessedEncodings'][number][] = [];
  const doubtfulLists: string[] = [];
  const ofLists: Submission[] = [];
  const studentFiles: StudentFile[] = [];

  const paths = files.map(({ path }) => path);
  const recognized = recognizeExport(paths, isCanvas);
  const { platform, owners, isAmbiguous } = recognized;
  const pathNames = nameByPath(paths);
  const isOnlyFile = files.length === 1 && platform === null;

  for (const [index, file] of files.entries()) {
    yield;
    const { path } = file;
    const owner = owners[index] ?? null;
    const decoded = await readText(file);
    if (!decoded.ok && isOnlyFile) return fail({ kind: decoded.error, file: path });
    if (!decoded.ok) {
      studentFiles.push({ path, owner, items: [{ kind: decoded.error, file: path }] });
      continue;
    }

    const { text, guessed } = decoded.value;
    if (guessed !== null) guessedEncodings.push({ file: path, encoding: guessed });

    const list = owner === null ? readList(path, text, isOnlyFile) : null;
    if (list === null) {
      studentFiles.push(readStudentFile(path, text, owner));
      continue;
    }

    if (list.rows.every(({ links }) => links.length === 0)) return fail({ kind: 'noLinks', file: path });
    if (ofLists.length + list.rows.length > GRADING_LIMITS.rows) return fail({ kind: 'tooManyRows' });

    const isDoubtful = file.isNested && !isOnlyFile && !TABLE_NAME.test(path);
    if (isDoubtful) doubtfulLists.push(path);
    ofLists.push(...listRowSubmissions(path, list, isDoubtful ? `${at(pathNames, index)}: ` : ''));
    for (const line of list.skippedLines) skipped.push({ file: path, line });
  }

  const attachments = findAttachments(studentFiles);
  const submissions = [...ofLists, ...groupByOwner(studentFiles.filter((file) => !attachments.has(file)))];
  if (submissions.length > GRADING_LIMITS.rows) return fail({ kind: 'tooManyRows' });

  return ok({
    layout: platform ?? (studentFiles.length === 0 ? 'list' : 'files'),
    isAmbiguous: isAmbiguous && files.length > 1,
    canvasDoubt: findCanvasDoubt(recognized, isCanvas),
    doubtfulLists,
    attachments: [...attachments].map(({ path }) => path),
    submissions,
    skipped,
    guessedNames: files.filter(({ isNameGuessed }) => isNameGuessed).map(({ path }) => path),
    guessedEncodings,
  });
}

function findCanvasDoubt(
  { platform, owners, mayBeCanvas }: ReturnType<typeof recognizeExport>,
  isCanvas: boolean,
): ClassSubmissions['canvasDoubt'] {
  if (mayBeCanvas && owners.length > 1) return 'possible';

  return isCanvas && platform !== 'Canvas' ? 'absent' : null;
}

function sumSizes(files: readonly InputFile[]): number {
  return files.reduce((sum, { size }) => sum + size, 0);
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
    const members = await listArchive(file.path, await file.read());
    if (members === null) return fail('officeDocument');
    // An empty archive is still somebody's submission.
    return members.every(isSystemFile) ? fail('unknownKind') : ok(members);
  } catch {
    return fail('unreadable');
  }
}

async function readText(file: ListedFile): Promise<Result<DecodedFile, FileProblem>> {
  if (file.problem !== undefined) return fail(file.problem);
  if (file.path.endsWith('/')) return fail('emptyFolder');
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
/** A pasted program may follow a heading or a greeting. */
const PROGRAM_START = /^(?:declare \w+:|(?:on|def) \w+\(|#(?!\/))/m;
const TABLE_NAME = /\.[ct]sv$/i;

function isHtml(path: string, text: string): boolean {
  return /\.html?$/i.test(path) || /^\s*<(?:!doctype )?html/i.test(text);
}

function findWholeFileKind(path: string, text: string): 'scenario' | 'program' | null {
  if (text.trimStart().startsWith('{') && !text.startsWith('{\\rtf')) return 'scenario';
  if (/\.py$/i.test(path)) return 'program';
  return !isHtml(path, text) && !TABLE_NAME.test(path) && PROGRAM_LINE.test(text) ? 'program' : null;
}

/** Reads a file outside an export. Links on several lines may be several students', so they always make it a list. */
function readList(path: string, text: string, isOnlyFile: boolean): ClassList | null {
  if (findWholeFileKind(path, text) !== null) return null;

  const hasMarkup = isHtml(path, text);
  const shown = hasMarkup ? htmlToText(text) : text;
  const list = parseClassList(shown);
  const linkRowCount = list.rows.filter(({ links }) => links.length > 0).length;
  if (linkRowCount > (TABLE_NAME.test(path) ? 0 : 1)) return list;

  const isOneStudent = hasMarkup && (list.rows.length === 1 || linkRowCount === 0 || PROGRAM_LINE.test(shown));
  return isOnlyFile && !isOneStudent ? list : null;
}

function readStudentFile(path: string, text: string, owner: Owner | null): StudentFile {
  const receipt = owner?.isReceipt === true ? parseReceipt(text, owner) : null;
  const kind = receipt === null ? findWholeFileKind(path, text) : null;
  if (kind !== null) return { path, owner, items: [{ kind, file: path, text }] };

  const items: HandedIn[] = cleanLinks(maskLinks(text).links).map((link) => ({ kind: 'link', file: path, text: link }));
  const typed = htmlToText(receipt?.submission ?? (isHtml(path, text) ? text : ''));
  if (PROGRAM_LINE.test(typed))
    items.push({ kind: 'program', file: path, text: typed.slice(typed.search(PROGRAM_START)) });

  if (items.length === 0) items.push({ kind: 'unknownKind', file: path });
  return { path, owner: receipt?.owner ?? owner, items };
}

function listRowSubmissions(file: string, { rows, header, separator }: ClassList, namePrefix: string): Submission[] {
  return rows.map(({ line, label, name, cells, links }) => ({
    file,
    row: { line, label, cells, header, separator },
    name: shortenName(namePrefix + name),
    id: null,
    items: links.map((text) => ({ kind: 'link', file, text })),
  }));
}

/** A file that cannot be read may be a program, so it is not among these. */
const WITHOUT_WORK: readonly HandedIn['kind'][] = ['officeDocument', 'unknownKind', 'emptyFolder'];

function findAttachments(files: readonly StudentFile[]): Set<StudentFile> {
  const hasNoWork = ({ items }: StudentFile): boolean => WITHOUT_WORK.includes(at(items, 0).kind);
  const plainFiles = files.filter(({ owner }) => owner === null);
  const isAttachment = createAttachmentTest(plainFiles.filter((file) => !hasNoWork(file)).map(({ path }) => path));
  return new Set(plainFiles.filter((file) => hasNoWork(file) && isAttachment(file.path)));
}

function groupByOwner(files: readonly StudentFile[]): Submission[] {
  const plainFiles = files.filter(({ owner }) => owner === null);
  const plainNames = new Map(
    nameByPath(plainFiles.map(({ path }) => path)).map((name, index) => [plainFiles[index], name]),
  );

  return groupBy(files, (file) => file.owner?.key ?? file).map((group) => {
    const [first] = group;
    const { owner } = group.find((file) => file.owner?.isReceipt) ?? first;
    const name = shortenName(owner?.name ?? plainNames.get(first) ?? '');
    const handedIn = group.filter((file) => !isAddedByPlatform(file));
    const items = handedIn.length === 0 ? first.items : handedIn.flatMap((file) => file.items);
    return { file: first.path, row: null, name, id: owner?.id ?? null, items };
  });
}

function isAddedByPlatform({ owner, items }: StudentFile): boolean {
  const { kind } = at(items, 0);
  return kind === 'emptyFolder' || (kind === 'unknownKind' && owner?.isReceipt === true);
}

function shortenName(name: string): string {
  const characters = Array.from(name.slice(0, 2 * MAX_NAME_LENGTH + 1));
  return characters.length > MAX_NAME_LENGTH ? `${characters.slice(0, MAX_NAME_LENGTH - 1).join('')}…` : name;
}
