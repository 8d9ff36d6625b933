/** Reads the links that a class has handed in, from a text file or from CSV with any usual separator. */

export interface ClassRow {
  /** The line on which the row begins. */
  readonly line: number;
  /** The rest of the row. It may be empty. */
  readonly label: string;
  readonly link: string | null;
}

export interface ClassList {
  /** A row with several links is listed once for each. */
  readonly rows: readonly ClassRow[];
  /** The lines that are taken for a header, a title above it, or a comment. */
  readonly skippedLines: readonly number[];
}

/** A word that may hold a link. Which of its commas separate cells is decided later. */
const WORD = /[^\s"“”;|<>()[\]\0]+/g;
/** Mail programs may have encoded the `#/`. */
const LINK_PATH = /(?:#|%(?:25)?23)(?:\/|%(?:25)?2F)?(?:run|scene|list|task|build|search)\b/i;
/** Within `do=`, a comma is followed by an action such as `crash-S1@1s`. */
const ACTION = /^[a-z]+-[\w/-]+(?:@e?[\d.]+\w*)?(?:&|$)/;

/** Stands for a link while the cells are split. */
const PLACEHOLDER = '\0';
/** On a tie, the earlier one wins: a name or a date may contain a comma. */
const SEPARATORS = ['\t', ';', '|', ','];

/** A comment, Excel's line for the separator, a code fence, or a rule below a header. */
const NO_STUDENT = /^(?:#\s|sep=|```|[-:=, ]+$)/;

interface TableRow {
  readonly line: number;
  readonly cells: readonly string[];
}

export function parseClassList(text: string): ClassList {
  const links: string[] = [];
  const plain = text.replace(/\r\n?/g, '\n').replaceAll(PLACEHOLDER, '');
  const masked = plain.replace(WORD, (word: string, start: number) => {
    const isQuoted = plain[start - 1] === '"' && plain[start + word.length] === '"';
    return maskLinks(word, isQuoted, links);
  });

  const records = splitRecords(masked, findSeparator(masked)).filter(({ cells }) => cells.some((cell) => cell !== ''));
  const headerPosition = findHeader(records);
  const rows: ClassRow[] = [];
  const skippedLines: number[] = [];

  for (const [position, { line, cells }] of records.entries()) {
    const linkCount = cells.join('').split(PLACEHOLDER).length - 1;
    const label = cells.map(cleanCell).filter(Boolean).join(', ');

    if (linkCount > 0) rows.push(...links.splice(0, linkCount).map((link) => ({ line, label, link })));
    else if (position <= headerPosition || NO_STUDENT.test(label)) skippedLines.push(line);
    else rows.push({ line, label, link: null });
  }
  return { rows, skippedLines };
}

/** Replaces each link in a word by the placeholder, and appends it to `links`. */
function maskLinks(word: string, isQuoted: boolean, links: string[]): string {
  if (!LINK_PATH.test(word)) return word;

  const masked: string[] = [];
  const parts = word.split(',');
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
    if (!LINK_PATH.test(part)) {
      masked.push(part);
      continue;
    }

    let link = part;
    while (parts[0] !== undefined && continuesLink(link, parts[0], isQuoted)) link += `,${parts.shift()}`;

    // Without a space, a label can touch the address, as in `Ada:https://`.
    const start = Math.max(0, link.search(/(?:https?|file):\/\//i));
    masked.push(link.slice(0, start) + PLACEHOLDER);
    links.push(link.slice(start));
  }
  return masked.join(',');
}

/** Only a handwritten link has commas of its own, and only a spreadsheet puts it in quotes for that. */
function continuesLink(link: string, next: string, isQuoted: boolean): boolean {
  if (!link.includes('?') || LINK_PATH.test(next)) return false;
  return isQuoted || /&\w+=/.test(next) || (/[?&]do=[^&]*$/.test(link) && ACTION.test(next));
}

/** Returns the separator that most lines with a link have. */
function findSeparator(masked: string): string {
  const unquoted = masked.replace(/"[^"]*"/g, (cell) => (cell.includes(PLACEHOLDER) ? PLACEHOLDER : ''));
  const lines = unquoted.split('\n').filter((line) => line.includes(PLACEHOLDER));
  const countLines = (separator: string): number => lines.filter((line) => line.includes(separator)).length;
  return SEPARATORS.reduce((best, separator) => (countLines(separator) > countLines(best) ? separator : best));
}

/**
 * Splits as RFC 4180 says. A quoted cell that would span two links is taken literally, so that a stray quote cannot
 * merge the rows of two students.
 */
function splitRecords(masked: string, separator: string): TableRow[] {
  const quoted = String.raw` *"((?:[^"\0]|"")*(?:\0(?:[^"\0]|"")*)?)" *`;
  const cell = new RegExp(`(?:${quoted}|([^${separator}\\n]*))([${separator}\\n]|$)`, 'g');
  const records: TableRow[] = [];
  let record = { line: 1, cells: [] as string[] };
  let line = 1;

  for (const [whole, inQuotes, bare = '', end] of masked.matchAll(cell)) {
    record.cells.push((inQuotes?.replaceAll('""', '"') ?? bare).trim());
    line += whole.split('\n').length - 1;
    if (end === separator) continue;

    records.push(record);
    record = { line, cells: [] };
  }
  return records;
}

const COLUMN_NAME =
  /^(?:(?:first|last|full|student)[ _]?)?(?:name|student|id|e-?mail|timestamp|link|url|姓名|学号|链接)s?$/i;
const LINK_COLUMN_NAME = /link|url|submission|链接/i;
const NO_LINK = /\b(?:no|not|missing|without)\b|[没未无]/i;

/**
 * Returns the position of the header among the rows before the first link, or -1. It is known by its words, because a
 * student without a link can come first too, and must not be dropped.
 */
function findHeader(records: readonly TableRow[]): number {
  const hasLink = (cell: string): boolean => cell.includes(PLACEHOLDER);
  const firstPosition = records.findIndex(({ cells }) => cells.some(hasLink));
  const column = records[firstPosition]?.cells.findIndex(hasLink) ?? 0;

  return records.slice(0, Math.max(0, firstPosition)).findLastIndex(({ cells }) => {
    const heading = cells[column] ?? '';
    const namesLinks = LINK_COLUMN_NAME.test(heading) && !NO_LINK.test(heading) && !heading.includes('://');
    return namesLinks || cells.some((cell) => COLUMN_NAME.test(cell));
  });
}

/** Removes the links with the brackets and signs that set them off. */
function cleanCell(cell: string): string {
  return cell
    .replace(/[\s:–—-]*[<(["“]?\0[>)\]"”]?[\s:–—-]*/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}
