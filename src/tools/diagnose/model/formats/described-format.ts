import { findClosestName } from '../../../../base/closest-name.ts';
import { fail, ok, type Result } from '../../../../base/result.ts';
import { isRecord, type Json } from '../read/server-line.ts';
import { TIME_UNITS, type TimeUnit, timeEnds } from '../read/time.ts';
import { evenBlanks, type LinePattern, type PatternProblem, readPattern, type ValuePart } from './line-pattern.ts';

/** What a line can mean, and the parts that have to be marked in it, as the sentence would be empty without them. */
export const MEANINGS = {
  'became leader': [],
  'became candidate': [],
  'became follower': [],
  'follows leader': ['peer'],
  'election timeout': [],
  'vote given': ['peer'],
  'vote refused': ['peer'],
  'vote received': ['peer'],
  started: [],
  stopped: [],
  'contact lost': ['peer'],
  'contact restored': ['peer'],
  committed: ['index'],
  'new cluster': [],
} as const satisfies { readonly [meaning: string]: readonly ValuePart[] };

export type Meaning = keyof typeof MEANINGS;

/** How a program writes about Raft, as somebody has described it. */
export interface LogFormat {
  readonly timeUnit: TimeUnit;
  /** The first one that fits a line counts. */
  readonly lines: readonly DescribedLine[];
}

export interface DescribedLine {
  readonly pattern: LinePattern;
  readonly means: Meaning;
}

/** The same as people write it, on the page or in a file. */
export interface WrittenLine {
  readonly line: string;
  readonly means: Meaning;
}

export type LineProblem = PatternProblem | { readonly kind: 'missingPart'; readonly name: string };

/** `path` is the place in the file, as in `lines[2].means`; empty for the whole. */
export type FormatProblem = { readonly path: string } & (
  | LineProblem
  | {
      readonly kind: 'notOneOf';
      readonly found: string;
      readonly known: readonly string[];
      readonly near: string | null;
    }
  | { readonly kind: 'unknownMember'; readonly name: string; readonly known: readonly string[] }
  | { readonly kind: 'noVersion' | 'noLines' | 'noObject' | 'noLine' }
);

const VERSION = 1;
const MEMBERS = ['logFormat', 'timeUnit', 'lines'];
/** More of a wrong value nobody needs to find it. */
const LONGEST_SHOWN = 40;
const LINE_MEMBERS = ['line', 'means'];
export const DEFAULT_UNIT: TimeUnit = 'ms';

export function describedLine({ line, means }: WrittenLine): Result<DescribedLine, LineProblem> {
  const pattern = readPattern(line);
  if (!pattern.ok) return pattern;
  const missing = MEANINGS[means].find((part) => !pattern.value.parts.has(part));
  return missing === undefined ? ok({ pattern: pattern.value, means }) : fail({ kind: 'missingPart', name: missing });
}

/** Reads a description from the value that the text of its file was turned into. */
export function readLogFormat(json: unknown): Result<LogFormat, readonly FormatProblem[]> {
  if (!isRecord(json)) return fail([{ path: '', kind: 'noObject' }]);
  const { logFormat, timeUnit = DEFAULT_UNIT, lines, ...others } = spelled(json, MEMBERS);
  const problems = unknownMembers(others, '', MEMBERS);
  if (String(logFormat) !== String(VERSION)) problems.push({ path: 'logFormat', kind: 'noVersion' });
  const unit = oneOf(timeUnit, Object.keys(TIME_UNITS) as TimeUnit[], 'timeUnit', problems);
  const described: DescribedLine[] = [];
  if (!Array.isArray(lines) || lines.length === 0) problems.push({ path: 'lines', kind: 'noLines' });
  else for (const [nth, line] of lines.entries()) described.push(...lineIn(line, `lines[${nth}]`, problems));
  return problems.length > 0 || unit === null ? fail(problems) : ok({ timeUnit: unit, lines: described });
}

function lineIn(json: unknown, path: string, problems: FormatProblem[]): DescribedLine[] {
  const { line, means: written, ...others } = isRecord(json) ? spelled(json, LINE_MEMBERS) : {};
  problems.push(...unknownMembers(others, path, LINE_MEMBERS));
  if (typeof line !== 'string') {
    problems.push({ path, kind: 'noLine' });
    return [];
  }
  const means = oneOf(written, Object.keys(MEANINGS) as Meaning[], `${path}.means`, problems);
  if (means === null) return [];
  const read = describedLine({ line, means });
  if (read.ok) return [read.value];
  problems.push({ path: `${path}.line`, ...read.error });
  return [];
}

/** The file that `readLogFormat` reads again. */
export function logFormatText(timeUnit: TimeUnit, lines: readonly WrittenLine[]): string {
  const written = lines.map(({ line, means }) => ({ line, means }));
  return `${JSON.stringify({ logFormat: VERSION, timeUnit, lines: written }, null, 2)}\n`;
}

function oneOf<Word extends string>(
  found: unknown,
  words: readonly Word[],
  path: string,
  problems: FormatProblem[],
): Word | null {
  const text = typeof found === 'string' ? found.trim() : '';
  const word = words.find((known) => known === text.toLowerCase());
  if (word !== undefined) return word;
  const near = text === '' ? null : findClosestName(text, words);
  problems.push({ path, kind: 'notOneOf', found: shown(found), known: words, near });
  return null;
}

/** What a file says, as text: a terminal would obey some characters. Empty if it says nothing. */
function shown(found: unknown): string {
  return found === undefined || found === '' ? '' : JSON.stringify(found).slice(0, LONGEST_SHOWN);
}

function unknownMembers(others: Json, path: string, known: readonly string[]): FormatProblem[] {
  return Object.keys(others).map((name) => {
    const isPlain = /^[A-Za-z_]\w*$/.test(name);
    const place = isPlain ? (path === '' ? name : `.${name}`) : `[${shown(name.slice(0, LONGEST_SHOWN))}]`;
    return { path: path + place, kind: 'unknownMember', name: shown(name), known };
  });
}

/** The members under the names that are known here, where only capital and small letters differ. */
function spelled(json: Json, names: readonly string[]): Json {
  const sameName = (written: string): string =>
    names.find((name) => name.toLowerCase() === written.toLowerCase()) ?? written;
  return Object.fromEntries(Object.entries(json).map(([name, value]) => [sameName(name), value]));
}

/** Words that tell what a line probably means; all words of a row have to be there, and the first row counts. */
const CLUES: readonly (readonly [means: Meaning, ...words: string[]])[] = [
  ['new cluster', 'test ('],
  ['vote refused', 'vot', 'reject'],
  ['vote refused', 'vot', 'refus'],
  ['vote refused', 'vot', 'den'],
  ['vote received', 'vot', 'got'],
  ['vote received', 'vot', 'receiv'],
  ['vote given', 'grant'],
  ['vote given', 'vote', 'for'],
  ['election timeout', 'timeout'],
  ['election timeout', 'timed out'],
  ['became leader', 'leader'],
  ['became candidate', 'candidate'],
  ['became candidate', 'election'],
  ['became follower', 'follower'],
  ['became follower', 'step', 'down'],
  ['committed', 'commit'],
  ['contact lost', 'disconnect'],
  ['contact restored', 'connect'],
  ['stopped', 'kill'],
  ['stopped', 'crash'],
  ['stopped', 'shut'],
  ['started', 'start'],
];

const SERVER = /\b(S|n|server[ :=]?|node[ :=]?|peer[ :=]?)\d{1,9}\b/gi;
/** Words before the server that a line is about, not the one that writes. */
const OTHER = /\b(?:for|from|to|by) $/;
const TERM = /\b(T|term[ :=]{0,2})\d{1,15}\b/i;
const INDEX = /\b(index[ :=]{0,2}|commit\w{0,10}[ :=]{1,2})\d{1,15}\b/i;

/** A first description of a line, which a person then corrects. */
export function suggestedLine(line: string): WrittenLine {
  const text = evenBlanks(line).replace(/\{ ?[a-z]{1,40} ?\}/gi, '{any}');
  const means = meaningOf(text) ?? 'became leader';
  // `Test (3A): initial election ...`, as the tests of labs begin
  if (means === 'new cluster') return { line: text.replace(/\([^()]{0,100}\).*/, '({any})'), means };
  const [end] = timeEnds(text, 0);
  const isTimed = end !== undefined && text[end] === ' ';
  const marked = new Set<string>();
  const rest = (isTimed ? text.slice(end) : text)
    .replace(SERVER, (_, head: string, at: number, all: string) => {
      const isOther = marked.has('server') || OTHER.test(all.slice(Math.max(0, at - 10), at));
      const part = isOther ? 'peer' : 'server';
      const name = marked.has(part) ? 'any' : part;
      marked.add(name);
      return `${head}{${name}}`;
    })
    .replace(TERM, '$1{term}')
    .replace(INDEX, means === 'committed' ? '$1{index}' : '$&')
    // Other numbers differ from line to line.
    .replace(/(?<![\w{])\d{1,15}(?!\w)/g, '{any}');
  return { line: isTimed ? `{time}${rest}` : rest, means };
}

function meaningOf(line: string): Meaning | null {
  const lower = line.toLowerCase();
  return CLUES.find(([, ...words]) => words.every((word) => lower.includes(word)))?.[0] ?? null;
}

/** Lines to choose from: one of each kind, those first that probably tell something about Raft. */
export function differentLines(lines: readonly string[], most: number): readonly string[] {
  const kinds = new Map<string, string>();
  for (const line of lines) {
    const kind = line.replace(/\d+/g, '0');
    if (line.trim() !== '' && !kinds.has(kind)) kinds.set(kind, line);
  }
  const all = [...kinds.values()];
  const telling = all.filter((line) => meaningOf(line) !== null);
  return [...telling, ...all.filter((line) => !telling.includes(line))].slice(0, most);
}
