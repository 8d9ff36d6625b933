import type { LogEntryTerms } from '#languages/driver/model/reachability/tree.ts';
import { ScriptError } from '../problems.ts';
import type { SourceLine } from '../source-line.ts';
import { isMentioned } from './headings.ts';
import { parseSetupLine, type SetupLine, splitItems, stripCellMarkup } from './lines.ts';

/** Rows of numbers that belong to no server: the header of a table of logs, and a log without a name. */

const NUMBERS = String.raw`(?<value>(?:[([{] *)?\d[\d ,;|_]*[)\]}]?)`;
const INDEX_LABEL = '(?:log )?(?:index|indexes|indices|idx|entry|slot|pos|position)';
/** The cell above the names. With a colon, it would be the `servers:` line. */
const CORNER_LABEL = String.raw`(?:server|node)(?: *[/\\] *${INDEX_LABEL})?(?! *:)`;
const INDEX_ROW = new RegExp(`^[ |,;]*(?:(?<label>${INDEX_LABEL}|${CORNER_LABEL})[ :|,;]+)?${NUMBERS}$`, 'i');
const NAMELESS_LOG = new RegExp(`^[ |,;]*(?:(?<label>log|terms?)[ :|=]+)?${NUMBERS}$`, 'i');

/** The entries before the first column are filled in, so their number is limited. */
const MAX_FIRST_INDEX = 200;

/** Returns the numbers of such a row. Null if it is another line, or if other lines use its label as a server. */
function matchRow(pattern: RegExp, source: SourceLine, sources: readonly SourceLine[]): string[] | null {
  const { label = '', value } = pattern.exec(stripCellMarkup(source.text))?.groups ?? {};
  if (value === undefined) return null;

  const others = sources.filter((other) => other !== source);
  const isServer = /^(?:indices|idx|slot|pos|position)$/i.test(label) && isMentioned(label, others);
  return isServer ? null : splitItems(value);
}

/** "Server 1 2 3" above "Server 2 2" is the log of S1, which has no other row. */
function isNumberedServerRow(source: SourceLine, sources: readonly SourceLine[]): boolean {
  const own = /^(?:server|node) +\d /i.test(source.text) ? parseSetupLine(source)?.name : undefined;
  if (own === undefined) return false;

  const others = sources.filter((other) => other !== source).map((other) => parseSetupLine(other)?.name.toUpperCase());
  return !others.includes(own) && others.some((name) => /^S\d$/.test(name ?? ''));
}

/** Reads consecutive numbers directly above a log. The value of the line is the first index. */
export function parseIndexRow(source: SourceLine, sources: readonly SourceLine[]): SetupLine | null {
  const cells = matchRow(INDEX_ROW, source, sources) ?? [];
  const first = Number(cells[0]);
  if (cells.length < 2 || cells.some((cell, offset) => Number(cell) !== first + offset)) return null;

  const next = sources.find(({ line }) => line > source.line);
  if (next === undefined || parseSetupLine(next)?.kind !== 'log' || isNumberedServerRow(source, sources)) return null;
  return { ...source, kind: 'indexes', name: 'index', value: String(first) };
}

export function isNamelessLog({ text }: SourceLine): boolean {
  return NAMELESS_LOG.test(stripCellMarkup(text));
}

export function rejectNamelessLog(source: SourceLine, sources: readonly SourceLine[]): void {
  const terms = matchRow(NAMELESS_LOG, source, sources);
  if (terms === null) return;

  if (/_.*\d/.test(source.text)) throw new ScriptError({ key: 'gapInLog' });
  throw new ScriptError({ key: 'namelessLog', found: terms.join(' ') });
}

/**
 * Returns the entries before the first column of a table. If all logs agree in that column, Log Matching makes them
 * identical up to there, and the terms of the earlier entries change no answer about the later ones.
 */
export function inferEarlierEntries(indexRow: SetupLine, shown: readonly LogEntryTerms[]): LogEntryTerms {
  const first = Number(indexRow.value);
  if (first === 1) return [];
  if (first === 0 || first > MAX_FIRST_INDEX)
    throw new ScriptError({ key: 'badFirstIndex', found: first, expected: MAX_FIRST_INDEX });

  const term = shown[0]?.[0];
  if (term === undefined || shown.some((log) => log[0] !== term))
    throw new ScriptError({ key: 'unknownEarlierEntries', found: first, expected: first - 1 });
  return Array.from({ length: first - 1 }, () => term);
}
