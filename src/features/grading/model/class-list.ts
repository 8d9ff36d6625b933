import { findHeader, findName } from './header.ts';
import { cleanLinks, maskLinks, PLACEHOLDER } from './links-in-text.ts';
import { mayBeName } from './names.ts';

/** Reads the links that a class has handed in, from a text file or from CSV with any usual separator. */

interface ClassRow {
  /** The line on which the row begins. */
  readonly line: number;
  /** The whole row without its links. It may be empty. */
  readonly label: string;
  /** The student's name if the header says where it is, and otherwise the label. */
  readonly name: string;
  /** The cells as they are written, with their links. */
  readonly cells: readonly string[];
  readonly links: readonly string[];
}

export interface ClassList {
  readonly rows: readonly ClassRow[];
  readonly header: readonly string[] | null;
  /** Null if the lines have no cells. */
  readonly separator: string | null;
  /** The lines that are taken for a header, a title above it, or a comment. */
  readonly skippedLines: readonly number[];
  /** Whether each link has the name above it, although a name also follows the last link. */
  readonly isPairingDoubtful: boolean;
}

/** On a tie, the earlier one wins: a name or a date may contain a comma. */
const SEPARATORS = ['\t', ';', '|', ','];

/** A comment, Excel's line for the separator, a code fence, or a rule below a header. */
const NO_STUDENT = /^(?:#\s|sep=|```|[-:=, ]+$)/;

interface TableRow {
  readonly line: number;
  /** Each link is a placeholder. */
  readonly cells: readonly string[];
}

export function parseClassList(text: string): ClassList {
  const { masked, links } = maskLinks(text);
  const separator = findSeparator(masked);
  const records = splitRecords(masked, separator ?? '\t').filter(({ cells }) => cells.some((cell) => cell !== ''));
  const headerPosition = findHeader(records.map(({ cells }) => cells));
  const header = records[headerPosition]?.cells ?? null;

  const rows: ClassRow[] = [];
  const skippedLines: number[] = [];
  let linkCount = 0;

  for (const [position, record] of records.entries()) {
    const firstLink = linkCount;
    const cells = record.cells.map((cell) => cell.replaceAll(PLACEHOLDER, () => links[linkCount++] ?? ''));
    const words = record.cells.map(cleanCell);
    const label = words.filter(Boolean).join(', ');

    const isTitle = position < headerPosition && words.filter(Boolean).length === 1;
    const isSkipped = linkCount === firstLink && (position === headerPosition || isTitle || NO_STUDENT.test(label));
    if (isSkipped) {
      skippedLines.push(record.line);
      continue;
    }

    const name = findName(header ?? [], words) ?? label;
    rows.push({ line: record.line, label, name, cells, links: cleanLinks(links.slice(firstLink, linkCount)) });
  }

  const isPaired = header === null && hasNamesAboveLinks(rows);
  const isPairingDoubtful = isPaired && mayHaveNamesBelowLinks(rows);
  return { rows: isPaired ? joinNamesAboveLinks(rows) : rows, header, separator, skippedLines, isPairingDoubtful };
}

const isName = (row: ClassRow | undefined): boolean => row?.links.length === 0;

/** Whether every link stands alone, below its student's name. A title above the first link is no such name. */
function hasNamesAboveLinks(rows: readonly ClassRow[]): boolean {
  const isPaired = rows.every((row, index) => isName(row) || (row.label === '' && isName(rows[index - 1])));
  const aboveFirstLink = rows[rows.findIndex((row) => !isName(row)) - 1];
  return isPaired && (!mayHaveNamesBelowLinks(rows) || mayBeName(aboveFirstLink?.label ?? ''));
}

/** Whether a name follows the last link as closely as names precede theirs. */
function mayHaveNamesBelowLinks(rows: readonly ClassRow[]): boolean {
  const lastLink = rows.findLastIndex((row) => !isName(row));
  const [above, link, below] = [rows[lastLink - 1], rows[lastLink], rows[lastLink + 1]];
  if (above === undefined || link === undefined || below === undefined) return false;
  return below.line - link.line <= link.line - above.line;
}

function joinNamesAboveLinks(rows: readonly ClassRow[]): readonly ClassRow[] {
  return rows.flatMap((row, index) => {
    const next = rows[index + 1];
    if (!isName(row)) return [];
    return next === undefined || isName(next)
      ? row
      : { ...row, cells: [...row.cells, ...next.cells], links: next.links };
  });
}

/** Returns the separator that most lines with a link have. */
function findSeparator(masked: string): string | null {
  const unquoted = masked.replace(/"[^"]*"/g, (cell) => (cell.includes(PLACEHOLDER) ? PLACEHOLDER : ''));
  const lines = unquoted.split('\n').filter((line) => line.includes(PLACEHOLDER));
  const countLines = (separator: string): number => lines.filter((line) => line.includes(separator)).length;
  const best = SEPARATORS.reduce((most, separator) => (countLines(separator) > countLines(most) ? separator : most));
  return countLines(best) > 0 ? best : null;
}

/** Splits as RFC 4180 says. A quote that begins no valid cell is an ordinary character. */
function splitRecords(masked: string, separator: string): TableRow[] {
  const quotedCell = new RegExp(` *"([^"]*(?:""[^"]*)*)" *([${separator}\\n]|$)`, 'y');
  const bareCell = new RegExp(`([^${separator}\\n]*)([${separator}\\n]|$)`, 'y');

  const records: TableRow[] = [];
  let record = { line: 1, cells: [] as string[] };
  let line = 1;

  for (let position = 0; position <= masked.length;) {
    quotedCell.lastIndex = position;
    bareCell.lastIndex = position;
    const quoted = quotedCell.exec(masked);
    const isQuoted = quoted !== null && !enclosesRows(quoted[1] ?? '', record.cells.length, separator);
    const [whole = '', content = '', end = ''] = (isQuoted ? quoted : bareCell.exec(masked)) ?? [];

    record.cells.push((isQuoted ? content.replaceAll('""', '"') : content).trim());
    line += whole.split('\n').length - 1;
    position += whole.length;
    if (end === separator) continue;

    records.push(record);
    if (end === '') break;
    record = { line, cells: [] };
  }
  return records;
}

/**
 * Two stray quotes can make one valid cell of several students' rows. It shows in that its lines, read as rows, all have
 * their link in the same column. The cell itself begins in `column`.
 */
function enclosesRows(cell: string, column: number, separator: string): boolean {
  const lines = cell.split('\n');
  if (lines.filter((line) => line.includes(PLACEHOLDER) && line.includes(separator)).length < 2) return false;

  const linkColumns = lines.flatMap((line, index) => {
    const position = line.split(separator).findIndex((part) => part.includes(PLACEHOLDER));
    return position < 0 ? [] : position + (index === 0 ? column : 0);
  });
  return new Set(linkColumns).size === 1;
}

/** Removes the links with the brackets and signs that set them off. */
function cleanCell(cell: string): string {
  return cell
    .replace(/[\s:–—-]*[<(["“]?\0[>)\]"”]?[\s:–—-]*/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}
