import { groupBy } from '#base/arrays.ts';
import { at } from '#base/assert.ts';
import type { AsyncJob } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type DecodedFile, decodeFileText } from '#scenario/json/json-text.ts';
import { type ClassList, parseClassList } from './class-list.ts';
import { type InputFile, isSystemFile, isZip, listArchive } from './files.ts';
import { htmlToText } from './html-text.ts';
import { GRADING_LIMITS } from './limits.ts';
import { cleanLinks, maskLinks } from './links-in-text.ts';
import { mayBeName } from './names.ts';
import { findPastedProgram, hasProgram } from './pasted-program.ts';
import { createAttachmentTest, nameByPath } from './plain-files.ts';
import { type Owner, type Platform, parseReceipt, recognizeExport } from './platforms.ts';

/**
 * The one reader of what a class has handed in: lists of links, single files, folders and ZIP archives. Every file and
 * every line ends up in a submission or among the skipped ones.
 */

/** Why a file has nothing to grade. */
export type FileProblem = 'unreadable' | 'tooLarge' | 'officeDocument' | 'unknownKind' | 'emptyFolder';

/** One thing that a student has handed in. `signOff` begins the text that was left out after a pasted program. */
export type HandedIn = { readonly file: string } & (
  | { readonly kind: 'link' | 'scenario' | 'program'; readonly text: string; readonly signOff?: string | null }
  | { readonly kind: FileProblem }
);

/** A row of a list, or the files of one student. */
export interface Submission {
  readonly file: string;
  /** Null if the submission is a whole file. */
  readonly row: ListRow | null;
  readonly name: string;
  /** Whether `name` is only that of its file, so that a name in the work itself is better. */
  readonly isNamedByPath: boolean;
  /** The platform's ID of the student or group. Null outside an export. */
  readonly id: string | null;
  /** Empty for a row without a link. */
  readonly items: readonly HandedIn[];
}

interface ListRow extends Pick<ClassList, 'header' | 'separator'> {
  readonly line: number;
  readonly label: string;
  readonly cells: readonly string[];
  /** The name of the list's file, if there are other files and all its rows may be the work of one student. */
  readonly origin: string | null;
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
  /** The files that may be a list with a single link, and are read as one student's text. */
  readonly doubtfulTexts: readonly string[];
  /** The lists whose links have the names above them, although the names may also stand below. */
  readonly doubtfulPairings: readonly string[];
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

/** How deeply archives may be nested. A student may hand in an archive, which the platform then puts into its own. */
const MAX_ARCHIVE_DEPTH = 2;

/**
 * Reads the chosen files and archives into the submissions of a class. `isCanvas` is the lecturer's word that the files
 * are an export of Canvas.
 */
export async function* readSubmissions(
  chosen: readonly InputFile[],
  isCanvas = false,
): AsyncJob<Result<ClassSubmissions, InputProblem>> {
  if (sumSizes(chosen) > GRADING_LIMITS.totalBytes) return fail({ kind: 'tooManyBytes' });

  const listed = yield* expandArchives(chosen);
  if (!listed.ok) return listed;

  const files = listed.value.filter((file) => !isSystemFile(file));
  if (files.length === 0) return fail({ kind: 'noFiles' });

  const skipped: SkippedInput[] = listed.value.filter(isSystemFile).map(({ path }) => ({ file: path, line: null }));
  const guessedEncodings: ClassSubmissions['guessedEncodings'][number][] = [];
  const lists = new Map<string, ClassList>();
  const doubtfulTexts: string[] = [];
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

    const list = owner === null ? parseLines(path, text) : null;
    if (isOnlyFile && lacksLinks(list)) return fail({ kind: 'noLinks', file: path });

    if (list === null || !isListOfStudents(path, list)) {
      if (mayBeList(list)) doubtfulTexts.push(path);
      studentFiles.push(readStudentFile(path, text, owner));
      continue;
    }
    if (ofLists.length + list.rows.length > GRADING_LIMITS.rows) return fail({ kind: 'tooManyRows' });

    lists.set(path, list);
    ofLists.push(...listRowSubmissions(path, list, at(pathNames, index), !isDeclaredList(path, list) && !isOnlyFile));
    skipped.push(...list.skippedLines.map((line) => ({ file: path, line })));
  }

  const attachments = findAttachments(studentFiles);
  const submissions = [...ofLists, ...groupByOwner(studentFiles.filter((file) => !attachments.has(file)))];
  if (submissions.length > GRADING_LIMITS.rows) return fail({ kind: 'tooManyRows' });

  const findLists = (test: (path: string, list: ClassList) => boolean): string[] =>
    [...lists].filter(([path, list]) => test(path, list)).map(([path]) => path);

  return ok({
    layout: platform ?? (studentFiles.length === 0 ? 'list' : 'files'),
    isAmbiguous: isAmbiguous && files.length > 1,
    canvasDoubt: findCanvasDoubt(recognized, isCanvas),
    doubtfulLists: findLists((path, list) => !isDeclaredList(path, list) && countLinkRows(list) > 1),
    doubtfulTexts,
    doubtfulPairings: findLists((_, list) => list.isPairingDoubtful),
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
async function* expandArchives(chosen: readonly InputFile[]): AsyncJob<Result<ListedFile[], InputProblem>> {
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

const TABLE_NAME = /\.[ct]sv$/i;

function isHtml(path: string, text: string): boolean {
  return /\.html?$/i.test(path) || /^\s*<(?:!doctype )?html/i.test(text);
}

function findWholeFileKind(path: string, text: string): 'scenario' | 'program' | null {
  if (text.trimStart().startsWith('{') && !text.startsWith('{\\rtf')) return 'scenario';
  return /\.py$/i.test(path) ? 'program' : null;
}

/** Splits a file into the rows that it would have as a list. Null for a scenario or a program. */
function parseLines(path: string, text: string): ClassList | null {
  if (findWholeFileKind(path, text) !== null) return null;

  const shown = isHtml(path, text) ? htmlToText(text) : text;
  const list = parseClassList(shown);
  const isProgram = hasProgram(shown) && !TABLE_NAME.test(path) && !(isHtml(path, text) && countLinkRows(list) > 1);
  return isProgram ? null : list;
}

function countLinkRows({ rows }: ClassList): number {
  return rows.filter(({ links }) => links.length > 0).length;
}

/**
 * Decides by the file alone, so that it has the same rows whatever is graded with it. Links on several lines may be
 * several students'. A single link is in a list if a header or the file's type says so, or if it has only names beside it.
 */
function isListOfStudents(path: string, list: ClassList): boolean {
  const linkRowCount = countLinkRows(list);
  if (linkRowCount !== 1) return linkRowCount > 1;

  // A mail may have "Link:" above its link.
  const hasHeader = list.header !== null && list.rows.some(({ label, links }) => label !== '' && links.length > 0);
  return hasHeader || (hasWords(list) && TABLE_NAME.test(path)) || list.rows.every(({ label }) => mayBeName(label));
}

function isDeclaredList(path: string, { header }: ClassList): boolean {
  return header !== null || TABLE_NAME.test(path);
}

function lacksLinks(list: ClassList | null): boolean {
  return list !== null && countLinkRows(list) === 0;
}

function mayBeList(list: ClassList | null): boolean {
  return list !== null && countLinkRows(list) > 0 && hasWords(list);
}

function hasWords({ rows }: ClassList): boolean {
  return rows.some(({ label }) => label !== '');
}

function readStudentFile(path: string, text: string, owner: Owner | null): StudentFile {
  const receipt = owner?.isReceipt === true ? parseReceipt(text, owner) : null;
  const kind = receipt === null ? findWholeFileKind(path, text) : null;
  if (kind !== null) return { path, owner, items: [{ kind, file: path, text }] };

  const markup = receipt?.submission ?? (isHtml(path, text) ? text : null);
  const program = findPastedProgram(markup === null ? text : htmlToText(markup));
  // A link in a comment of a plain program is not handed in.
  const outsideProgram = markup === null && program !== null ? text.replace(/(?:^|\s)#(?!\/).*/g, '') : text;
  const links = cleanLinks(maskLinks(outsideProgram).links);

  const items: HandedIn[] = links.map((link) => ({ kind: 'link', file: path, text: link }));
  if (program !== null) items.push({ kind: 'program', file: path, text: program.code, signOff: program.signOff });

  if (items.length === 0) items.push({ kind: 'unknownKind', file: path });
  return { path, owner: receipt?.owner ?? owner, items };
}

/** A row without a name is named after its file and line. */
function listRowSubmissions(file: string, list: ClassList, listName: string, showsOrigin: boolean): Submission[] {
  const { rows, header, separator } = list;
  return rows.map(({ line, label, name, cells, links }) => ({
    file,
    row: { line, label, cells, header, separator, origin: showsOrigin && name !== '' ? listName : null },
    name: name === '' ? `${shortenName(listName)}:${line}` : shortenName(name.normalize('NFC')),
    isNamedByPath: name === '',
    id: null,
    items: links.map((text) => ({ kind: 'link', file, text })),
  }));
}

/** The kinds of file that hold no work. A file that cannot be read may be a program, so it is not among these. */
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
    return { file: first.path, row: null, name, isNamedByPath: owner === null, id: owner?.id ?? null, items };
  });
}

function isAddedByPlatform({ owner, items }: StudentFile): boolean {
  const { kind } = at(items, 0);
  return kind === 'emptyFolder' || (kind === 'unknownKind' && owner?.isReceipt === true);
}

export function shortenName(name: string): string {
  const characters = Array.from(name.slice(0, 2 * MAX_NAME_LENGTH + 1));
  return characters.length > MAX_NAME_LENGTH ? `${characters.slice(0, MAX_NAME_LENGTH - 1).join('')}…` : name;
}
