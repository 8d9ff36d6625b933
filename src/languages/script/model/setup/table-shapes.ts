import { isKeyword } from '../grammar/vocabulary.ts';
import { ScriptError } from '../problems.ts';
import type { SourceLine } from '../source-line.ts';
import { INDEX_TITLE, LOG_TITLE, NAME_TITLE } from './column-titles.ts';
import { isNamelessLog } from './index-row.ts';
import { findColumn, parseSetupLine, type SetupLine, SYMBOLIC_NAME, splitItems, stripCellMarkup } from './lines.ts';

/** Tables with words in their header, and those whose shape does not fit one row of terms for each server. */

const NUMBERED_TITLE = /^(?:index|idx|entry|slot) *(\d+)$/i;
const OWN_TERM = / *\((?:(?:follower|candidate),? *)?(?:in )?(?:current ?)?term *[=:]? *(\d+)\)/i;

function splitCells({ text, cells }: SourceLine): string[] {
  const parts = cells ?? text.split(/[|,;]/.test(text) ? /[|,;]/ : ' ');
  return parts.map((cell) => stripCellMarkup(cell).trim()).filter((cell) => cell !== '');
}

/** Reads a header such as "Server | Log" or "Node, Entry 1, Entry 2" as an index row. Throws for other columns. */
export function parseWordHeader(source: SourceLine, next: SourceLine | undefined): SetupLine | null {
  const [corner = '', ...titles] = splitCells(source);
  if (!NAME_TITLE.test(corner) || next === undefined || parseSetupLine(next)?.kind !== 'log') return null;

  const toIndexRow = (first: number): SetupLine => ({
    ...source,
    kind: 'indexes',
    name: 'index',
    value: String(first),
  });
  const indexes = titles.map((title) => Number(NUMBERED_TITLE.exec(title)?.[1]));
  const [first] = indexes;
  if (first !== undefined && indexes.every((index, offset) => index === first + offset)) return toIndexRow(first);
  if (!titles.some((title) => LOG_TITLE.test(title)) || titles.some((title) => /\d/.test(title))) return null;

  const found = titles.find((title) => !LOG_TITLE.test(title)) ?? titles[1];
  if (found !== undefined) throw new ScriptError({ key: 'extraColumn', found }, findColumn(source, found));
  return toIndexRow(1);
}

/** Throws for a row of names above a row of numbers. */
export function rejectServersAsColumns(source: SourceLine, next: SourceLine | undefined): void {
  if (next === undefined || !isNamelessLog(next)) return;

  const names = splitCells(source).filter((cell, position) => position > 0 || !INDEX_TITLE.test(cell));
  const isName = (cell: string): boolean =>
    /^(?:(?:server|node) \d|\p{L}[\p{L}\p{N}_-]*)$/iu.test(cell) && !isKeyword(cell.toLowerCase());
  const hasSeparators = source.cells !== undefined || /[|,;]/.test(source.text);
  const isHeader = names.every(isName) && (hasSeparators || names.every((name) => SYMBOLIC_NAME.test(name)));
  if (names.length > 1 && isHeader) throw new ScriptError({ key: 'serversAsColumns', found: names[0] ?? '' });
}

/** Throws for "A (term 3): 1 1 2". Only a leader can be given a term. */
export function rejectOwnTerm(source: SourceLine): void {
  const [label, term] = OWN_TERM.exec(source.text) ?? [];
  if (label === undefined || parseSetupLine(source)?.asLeader !== undefined) return;

  const log = parseSetupLine({ ...source, text: source.text.replace(OWN_TERM, '') });
  if (log?.kind !== 'log') return;

  const found = label.trim();
  throw new ScriptError({ key: 'ownTerm', found, expected: `${log.name} in term ${term}` }, findColumn(source, found));
}

/** Returns the number of tabs before each term of a row from a spreadsheet. Empty for any other row. */
function countTabs({ cells = [], value }: SetupLine): number[] {
  const filled = [...cells.keys()].filter((position) => /\d/.test(cells[position] ?? '') && position > 0);
  if (filled.length !== splitItems(value).filter((item) => /\d/.test(item)).length) return [];
  return filled.map((position, index) => position - (filled[index - 1] ?? 0));
}

/** Whether a row with tabs has an empty cell before a term. Several tabs can also just line up the columns. */
export function hasEmptyTabCell(row: SetupLine, rows: readonly SetupLine[]): boolean {
  const [afterName, ...betweenTerms] = countTabs(row);
  if (afterName === undefined) return false;
  if (betweenTerms.some((tabs) => tabs > Math.min(afterName, ...betweenTerms))) return true;

  const alike = rows.filter(({ name }) => name.length === row.name.length);
  return alike.some((other) => (countTabs(other)[0] ?? afterName) < afterName);
}
