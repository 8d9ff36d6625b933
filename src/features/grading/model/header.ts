import { PLACEHOLDER } from './links-in-text.ts';

/** Recognizes the header of a class list by its words, because a student without a link can come first too. */

const matchWhole = (words: string): RegExp => new RegExp(`^(?:${words}) ?:?$`, 'i');

const FULL_NAME = matchWhole(
  '(?:full|student)[ _]?name|(?:your )?names?|students?|nom|étudiant|nombre|nome|naam|vollständiger name|姓名|学生',
);
const FIRST_NAME = matchWhole('(?:first|given)[ _]?name|prénom|vorname|名');
const LAST_NAME = matchWhole('(?:last|family)[ _]?name|surname|nom de famille|nachname|apellidos?|姓');
const IDENTIFIER = matchWhole('e-?mail(?: address)?|(?:student[ _]?)?ids?|identifier|user ?name|login|学号|邮箱');
const TIMESTAMP = matchWhole('timestamp|date|time');
/** "Link to your solution" is a heading, and "link follows" is not. */
const LINK = matchWhole(
  '(?:(?:your|homework|submission|raftlight) )?(?:link|url|lien|enlace)s?(?: (?:to|for|zu[rm]|vers|d[eu]|al?) .*)?|submissions?|online text|abgabe|(?:作业|提交)?链接',
);

const COLUMN_NAMES = [FULL_NAME, FIRST_NAME, LAST_NAME, IDENTIFIER, TIMESTAMP, LINK];

const isColumnName = (cell: string): boolean => COLUMN_NAMES.some((pattern) => pattern.test(cell));
const hasLink = (cell: string): boolean => cell.includes(PLACEHOLDER);

/** Returns the position of the header among the rows before the first link, or -1. A doubtful row is a student's. */
export function findHeader(records: readonly (readonly string[])[]): number {
  const firstPosition = records.findIndex((cells) => cells.some(hasLink));
  if (firstPosition < 0) return -1;

  const linkColumn = records[firstPosition]?.findIndex(hasLink) ?? 0;
  const withLinks = records.filter((cells) => cells.some(hasLink));

  const isHeader = (cells: readonly string[]): boolean => {
    const heading = cells[linkColumn] ?? '';
    if (heading === '' || cells.some((cell) => /\w@\w/.test(cell))) return false;
    if (LINK.test(heading)) return true;

    // A plain list has all its headings in one cell, as in "Name Link".
    const words = heading.split(/[\s:–—-]+/);
    if (words.length > 1 && words.every(isColumnName)) return true;

    // "Student" can also be a role. So a heading is no value of its column, and a single one must come first.
    const isHeading = (cell: string, column: number): boolean =>
      isColumnName(cell) && !withLinks.some((other) => other[column] === cell);
    const headingCount = cells.filter(isHeading).length;
    return headingCount > 1 || isHeading(cells.find((cell) => cell !== '') ?? '', 0);
  };
  return records.slice(0, firstPosition).findIndex(isHeader);
}

/** Returns the column that has the whole name, or -1. */
export function findNameColumn(header: readonly string[]): number {
  return header.some((cell) => FIRST_NAME.test(cell)) ? -1 : header.findIndex((cell) => FULL_NAME.test(cell));
}

/** Returns the name in a row, or else what identifies the student. Null if the header has no such column. */
export function findName(header: readonly string[], cells: readonly string[]): string | null {
  const read = (heading: RegExp): string => cells[header.findIndex((cell) => heading.test(cell))] ?? '';

  // Beside a first name, "Name" and "Nom" are the last name.
  const firstName = read(FIRST_NAME);
  const joined = firstName === '' ? '' : `${firstName} ${read(LAST_NAME) || read(FULL_NAME)}`.trim();
  return [joined, read(FULL_NAME), read(LAST_NAME), read(IDENTIFIER)].find((name) => name !== '') ?? null;
}
