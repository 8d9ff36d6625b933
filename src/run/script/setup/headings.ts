import { isWithinEdits } from '../../../base/closest-name.ts';
import { SWITCH_NAMES } from '../../../raft/switches.ts';
import { type ProblemKey, ScriptError } from '../problems.ts';
import type { SourceLine } from '../source-lines.ts';
import { listStems } from '../tokens.ts';
import { EMPTY_CELL, type SetupLine, SYMBOLIC_NAME, splitItems } from './lines.ts';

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

/** The header of a table counts over all its columns: from 1, or from a number with which no log begins. */
function isIndexRow(line: SetupLine, [first, ...rows]: readonly SetupLine[]): boolean {
  const cells = splitItems(line.value);
  const coversRows = rows.length > 0 && rows.every(({ value }) => splitItems(value).length <= cells.length);
  const start = Number(cells[0]);
  const isCounting = cells.length > 2 && cells.every((cell, offset) => Number(cell) === start + offset);
  const mayBeLog = start !== 1 && rows.some(({ value }) => splitItems(value)[0] === cells[0]);
  return line === first && coversRows && isCounting && !mayBeLog;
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

  if (isParameter(line, siblings) || (!hasSibling && isIndexRow(line, logs)))
    throw new ScriptError({ key: 'notAServer', found });

  const isLog = terms.length > 1 || hasSibling || isSymbol || isShortLog(line, logs);
  if (isHeading(found) || !isLog) throw new ScriptError({ key: 'notAServer', found });
}

/** Labels that people expect a script to have, each with the error that names the line to write instead. */
const GUESSED_LABELS: readonly (readonly [label: RegExp, key: ProblemKey])[] = [
  [/^(?:title|name|description)$/i, 'howToTitle'],
  [/^(?:ask|question|quiz)$/i, 'howToAsk'],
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
