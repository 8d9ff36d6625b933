import { isWithinEdits } from '#base/closest-name.ts';
import { SWITCH_NAMES } from '#raft/switches.ts';
import { listStems } from '../grammar/tokens.ts';
import { type ProblemKey, ScriptError } from '../problems.ts';
import type { SourceLine } from '../source-line.ts';
import { INDEX_TITLE, isColumnTitle, NAME_TITLE } from './column-titles.ts';
import { EMPTY_CELL, parseSetupLine, type SetupLine, SYMBOLIC_NAME, splitItems } from './lines.ts';

/** Without `servers:`, the starting logs name the servers. This tells them from headings and misspelt settings. */

const SETTINGS = ['servers', 'nodes', 'cluster', 'members', 'leader', 'committed', 'with', 'break', ...SWITCH_NAMES];
/** What people put above a script, or expect to set in it. */
const HEADINGS =
  'scenario script setup step log state title name note question answer solution example exercise task part case given initial action event result seed size timeout latency client time idx slot pos position currentterm'.split(
    ' ',
  );

/** What people count or number above their logs. Unlike a heading, such a word can name a server among its like. */
const QUANTITIES =
  'replica follower voter learner peer machine count total quorum majority failure fault crash term epoch round commit index entry length heartbeat delay version week'.split(
    ' ',
  );

export function isMentioned(name: string, lines: readonly SourceLine[]): boolean {
  const listWords = ({ text }: SourceLine): string[] => text.toLowerCase().match(/[\p{L}\p{N}_-]+/gu) ?? [];
  return lines.some((line) => listWords(line).includes(name.toLowerCase()));
}

/** Names of one series, such as A and B, n1 and n2, or nodeA and nodeB, have the same family. */
function getFamily(name: string): string {
  if (/^\p{L}$/u.test(name)) return 'letter';
  return /^(.*?)(?:\d+|(?<=[a-z_-])[A-Z]|(?<=[_-])[a-z])$/.exec(name)?.[1]?.toLowerCase().concat('#') ?? 'word';
}

function isCounting(cells: readonly string[]): boolean {
  return cells.length > 0 && cells.every((cell, offset) => Number(cell) === Number(cells[0]) + offset);
}

/** The header of a table counts over all its columns: from 1, or from a number with which no log begins. */
function isIndexRow(line: SetupLine, [first, ...rows]: readonly SetupLine[]): boolean {
  const cells = splitItems(line.value);
  const coversRows = rows.length > 0 && rows.every(({ value }) => splitItems(value).length <= cells.length);
  const start = Number(cells[0]);
  const mayBeLog = start !== 1 && rows.some(({ value }) => splitItems(value)[0] === cells[0]);
  return line === first && coversRows && cells.length > 1 && isCounting(cells) && !mayBeLog;
}

/** Beside a server with such a name, "replica" and "peer" can be servers too. */
const ROLE_NAME = /^(?:primary|secondary|master|backup|standby|leader|follower)$/i;

/** Reads "Peer 1 2" or "索引 1 2" above the logs as an index row, unless the word may name a server. */
export function parseTitledHeader(source: SourceLine, sources: readonly SourceLine[]): SetupLine | null {
  const line = parseSetupLine(source);
  if (line?.kind !== 'log' || line.asLeader !== undefined) return null;
  if (!NAME_TITLE.test(line.name) && !INDEX_TITLE.test(line.name)) return null;

  const others = sources.filter((other) => other !== source);
  if (isMentioned(line.name, others)) return null;

  const setup = sources.flatMap((other) => (other === source ? line : (parseSetupLine(other) ?? [])));
  const logs = setup.filter(({ kind }) => kind === 'log');
  const mayBeRole = /^(?:replica|peer|member)$/i.test(line.name) && logs.some(({ name }) => ROLE_NAME.test(name));
  if (mayBeRole || !isIndexRow(line, logs)) return null;
  return { ...line, kind: 'indexes', name: 'index', value: splitItems(line.value)[0] ?? '' };
}

/** Returns the first log if it could just as well be the header of its table. */
export function findPossibleHeader(setup: readonly SetupLine[], steps: readonly SourceLine[]): SetupLine | null {
  const logs = setup.filter(({ kind }) => kind === 'log');
  const [first, ...rows] = logs;
  if (first === undefined || rows.length === 0 || setup.some(({ kind }) => kind === 'indexes')) return null;

  const others = [...setup, ...steps].filter((other) => other !== first);
  if (first.asLeader !== undefined || getFamily(first.name) !== 'word' || isMentioned(first.name, others)) return null;

  if (isColumnTitle(first.name)) return isCounting(splitItems(first.value)) ? first : null;
  const standsOut = rows.every(({ name }) => getFamily(name) !== 'word');
  return standsOut && isIndexRow(first, logs) ? first : null;
}

/** What a spreadsheet calls a row that is computed from the others. */
const SUMMARY_TITLE =
  /^(?:(?:sub|grand[_-]?)?totals?|sum|summary|count|average|avg|mean|median|max(?:imum)?|min(?:imum)?|majority|quorum|[合总總小共][计計]|总和|总数|汇总|求和|计数|平均值?|最[大小]值)$/i;

/** Returns the logs that could just as well be summary rows of their table, such as "Total". */
export function listPossibleSummaries(setup: readonly SetupLine[], steps: readonly SourceLine[]): SetupLine[] {
  return setup.filter((line) => {
    if (line.kind !== 'log' || line.asLeader !== undefined || !SUMMARY_TITLE.test(line.name)) return false;
    const others = [...setup, ...steps].filter((other) => other !== line);
    return !isMentioned(line.name, others);
  });
}

/** "N: 3" or "Q:" above A, B and C does not continue their series. */
function isParameter({ name, value, line }: SetupLine, siblings: readonly SetupLine[]): boolean {
  const getCode = (letter: string): number => letter.toLowerCase().charCodeAt(0);
  const isApart = siblings.every((other) => other.line > line && Math.abs(getCode(other.name) - getCode(name)) > 2);
  return /^[fknqt]$/i.test(name) && splitItems(value).length <= 1 && siblings.length > 1 && isApart;
}

/** "backup: 1" beside "n1: 1 1" is a log, because it is empty or begins like another. "replicas: 5" is none. */
function isShortLog(line: SetupLine, logs: readonly SetupLine[]): boolean {
  const isQuantity = listStems(line.name.toLowerCase()).some((stem) => QUANTITIES.includes(stem));
  if (getFamily(line.name) !== 'word' || isQuantity || line.value === '') return false;

  const [term] = splitItems(line.value);
  const isEmpty = term === undefined || EMPTY_CELL.test(term);
  const firstTerms = logs.filter((other) => other !== line).map(({ value }) => splitItems(value)[0]);
  return isEmpty ? firstTerms.length > 0 : firstTerms.includes(term);
}

function isHeading(name: string): boolean {
  return getFamily(name) === 'word' && listStems(name.toLowerCase()).some((stem) => HEADINGS.includes(stem));
}

function rejectMisspeltSetting(found: string): void {
  const word = found.toLowerCase();
  const setting = SETTINGS.find((name) => isWithinEdits(word, name.toLowerCase(), name.length > 5 ? 2 : 1));
  if (setting !== undefined && setting[0] === word[0])
    throw new ScriptError({ key: 'misspeltSetting', found, expected: setting });
}

/** Throws a `ScriptError` unless the log line is about a server. `others` are all other lines of the script. */
export function requireServerLine(line: SetupLine, logs: readonly SetupLine[], others: readonly SourceLine[]): void {
  const found = line.name;
  if (line.asLeader !== undefined || isMentioned(found, others) || /^S[1-9]$/i.test(found)) return;

  const family = getFamily(found);
  const isWord = family === 'word';
  if (isWord) rejectMisspeltSetting(found);

  const terms = splitItems(line.value);
  const hasColon = ({ text }: SourceLine): boolean => text.includes(':');
  const siblings = logs.filter((other) => other !== line && getFamily(other.name) === family);
  const hasSibling = siblings.some((other) => !isWord || (other.value !== '' && hasColon(other) === hasColon(line)));
  // An instruction that says S1 would mean this line's server, as in "n: 5" above "S1 wins".
  const isSymbol = SYMBOLIC_NAME.test(found) && terms.length > 0 && (logs.length > 1 || !isMentioned('S1', others));

  if (isParameter(line, siblings) || (!hasSibling && terms.length > 2 && isIndexRow(line, logs)))
    throw new ScriptError({ key: 'notAServer', found });

  const isLog = terms.length > 1 || hasSibling || isSymbol || isShortLog(line, logs);
  if (isHeading(found) || !isLog) throw new ScriptError({ key: 'notAServer', found });
}

/** Labels that people expect a script to have, each with the error that names the line to write instead. */
const GUESSED_LABELS: readonly (readonly [label: RegExp, key: ProblemKey])[] = [
  [/^(?:title|name|description)$/i, 'howToTitle'],
  [/^(?:ask|question|quiz)$/i, 'howToAsk'],
  [/^(?:goal|task|aim|objective)s?$/i, 'noGoals'],
  [/^learners?$/i, 'learnerInSetup'],
  [/^(?:say|says|notes?|text|narration|comments?)$/i, 'howToNarrate'],
];

/** Throws for a line such as "title: Figure 8", which has the form of a starting log but cannot be one. */
export function rejectGuessedLabel({ kind, name, value }: SetupLine, isAfterSteps: boolean): void {
  const hasWords = splitItems(value).some((item) => /\p{L}/u.test(item) && !EMPTY_CELL.test(item));
  if (kind !== 'log' || !(hasWords || isAfterSteps)) return;

  const key = GUESSED_LABELS.find(([label]) => label.test(name))?.[1];
  if (key !== undefined) throw new ScriptError({ key, found: name, expected: splitItems(value)[0] ?? 'D' });
}
