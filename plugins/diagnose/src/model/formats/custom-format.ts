import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { isRecord, type UnknownJsonObject } from '../read/server-line.ts';
import { findTimestampEndOffsets, type LogTimeUnit, US_PER_LOG_TIME_UNIT } from '../read/time.ts';
import {
  type CapturingPlaceholder,
  compileLogLinePattern,
  type LogLinePattern,
  type LogPatternError,
  normalizeWhitespace,
} from './line-pattern.ts';

/** The meanings that a log line can have, each with the placeholders that its pattern must contain. */
export const REQUIRED_PLACEHOLDERS_BY_MEANING = {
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
} as const satisfies { readonly [meaning: string]: readonly CapturingPlaceholder[] };

export type LogLineMeaning = keyof typeof REQUIRED_PLACEHOLDERS_BY_MEANING;

/** A user-defined description of how a program logs Raft events. */
export interface CustomLogFormat {
  readonly timeUnit: LogTimeUnit;
  /** The rules for log lines. The first one that matches is used. */
  readonly lines: readonly LogLineRule[];
}

export interface LogLineRule {
  readonly pattern: LogLinePattern;
  readonly means: LogLineMeaning;
}

/** A line rule in the form in which users enter it, on the page or in a file. */
export interface LogLineRuleSource {
  readonly line: string;
  readonly means: LogLineMeaning;
}

export type LogLineRuleError = LogPatternError | { readonly kind: 'missingPart'; readonly name: string };

/** An error in a format file. `path` locates it, as in `lines[2].means`, and is empty for the whole file. */
export type LogFormatError = { readonly path: string } & (
  | LogLineRuleError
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
const FORMAT_KEYS = ['logFormat', 'timeUnit', 'lines'];
/** Invalid values are truncated to this length in error messages. */
const MAX_QUOTED_LENGTH = 40;
const RULE_KEYS = ['line', 'means'];
export const DEFAULT_LOG_TIME_UNIT: LogTimeUnit = 'ms';

export function compileLogLineRule({ line, means }: LogLineRuleSource): Result<LogLineRule, LogLineRuleError> {
  const pattern = compileLogLinePattern(line);
  if (!pattern.ok) return pattern;
  const missing = REQUIRED_PLACEHOLDERS_BY_MEANING[means].find((part) => !pattern.value.parts.has(part));
  return missing === undefined ? ok({ pattern: pattern.value, means }) : fail({ kind: 'missingPart', name: missing });
}

/** Validates and compiles a custom log format from parsed JSON. */
export function parseCustomLogFormat(json: unknown): Result<CustomLogFormat, readonly LogFormatError[]> {
  if (!isRecord(json)) return fail([{ path: '', kind: 'noObject' }]);
  const { logFormat, timeUnit = DEFAULT_LOG_TIME_UNIT, lines, ...others } = normalizeKeyCase(json, FORMAT_KEYS);
  const problems = reportUnknownKeys(others, '', FORMAT_KEYS);
  if (String(logFormat) !== String(VERSION)) problems.push({ path: 'logFormat', kind: 'noVersion' });
  const unit = parseEnum(timeUnit, Object.keys(US_PER_LOG_TIME_UNIT) as LogTimeUnit[], 'timeUnit', problems);
  const described: LogLineRule[] = [];
  if (!Array.isArray(lines) || lines.length === 0) problems.push({ path: 'lines', kind: 'noLines' });
  else for (const [index, line] of lines.entries()) described.push(...parseRule(line, `lines[${index}]`, problems));
  return problems.length > 0 || unit === null ? fail(problems) : ok({ timeUnit: unit, lines: described });
}

function parseRule(json: unknown, path: string, problems: LogFormatError[]): LogLineRule[] {
  const { line, means: written, ...others } = isRecord(json) ? normalizeKeyCase(json, RULE_KEYS) : {};
  problems.push(...reportUnknownKeys(others, path, RULE_KEYS));
  if (typeof line !== 'string') {
    problems.push({ path, kind: 'noLine' });
    return [];
  }
  const means = parseEnum(
    written,
    Object.keys(REQUIRED_PLACEHOLDERS_BY_MEANING) as LogLineMeaning[],
    `${path}.means`,
    problems,
  );
  if (means === null) return [];
  const read = compileLogLineRule({ line, means });
  if (read.ok) return [read.value];
  problems.push({ path: `${path}.line`, ...read.error });
  return [];
}

/** Returns the JSON text of a format file, which `parseCustomLogFormat` can read back. */
export function serializeCustomLogFormat(timeUnit: LogTimeUnit, lines: readonly LogLineRuleSource[]): string {
  const written = lines.map(({ line, means }) => ({ line, means }));
  return `${JSON.stringify({ logFormat: VERSION, timeUnit, lines: written }, null, 2)}\n`;
}

function parseEnum<Word extends string>(
  found: unknown,
  words: readonly Word[],
  path: string,
  problems: LogFormatError[],
): Word | null {
  const text = typeof found === 'string' ? found.trim() : '';
  const word = words.find((known) => known === text.toLowerCase());
  if (word !== undefined) return word;
  const near = text === '' ? null : findClosestName(text, words);
  problems.push({ path, kind: 'notOneOf', found: quoteValue(found), known: words, near });
  return null;
}

/** Quotes a value from the file as JSON, which escapes terminal control characters. Empty if there is no value. */
function quoteValue(found: unknown): string {
  return found === undefined || found === '' ? '' : JSON.stringify(found).slice(0, MAX_QUOTED_LENGTH);
}

function reportUnknownKeys(others: UnknownJsonObject, path: string, known: readonly string[]): LogFormatError[] {
  return Object.keys(others).map((name) => {
    const isPlain = /^[A-Za-z_]\w*$/.test(name);
    const suffix = isPlain ? (path === '' ? name : `.${name}`) : `[${quoteValue(name.slice(0, MAX_QUOTED_LENGTH))}]`;
    return { path: path + suffix, kind: 'unknownMember', name: quoteValue(name), known };
  });
}

/** Returns the object with its keys matched case-insensitively to the known names. */
function normalizeKeyCase(json: UnknownJsonObject, names: readonly string[]): UnknownJsonObject {
  const sameName = (written: string): string =>
    names.find((name) => name.toLowerCase() === written.toLowerCase()) ?? written;
  return Object.fromEntries(Object.entries(json).map(([name, value]) => [sameName(name), value]));
}

/** Keywords that suggest a line's meaning. The first row whose keywords all occur in the line is used. */
const MEANING_KEYWORDS: readonly (readonly [means: LogLineMeaning, ...words: string[]])[] = [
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
/** Matches a preposition that marks the following server as the peer rather than the logging server. */
const PEER_PREPOSITION = /\b(?:for|from|to|by) $/;
const TERM = /\b(T|term[ :=]{0,2})\d{1,15}\b/i;
const INDEX = /\b(index[ :=]{0,2}|commit\w{0,10}[ :=]{1,2})\d{1,15}\b/i;

/** Suggests a rule for a sample log line, which the user can then correct. */
export function suggestLogLineRule(line: string): LogLineRuleSource {
  const text = normalizeWhitespace(line).replace(/\{ ?[a-z]{1,40} ?\}/gi, '{any}');
  const means = guessMeaning(text) ?? 'became leader';
  // Course lab tests begin with a line such as `Test (3A): initial election ...`.
  if (means === 'new cluster') return { line: text.replace(/\([^()]{0,100}\).*/, '({any})'), means };

  const [end] = findTimestampEndOffsets(text, 0);
  const isTimed = end !== undefined && text[end] === ' ';
  const marked = new Set<string>();
  const rest = (isTimed ? text.slice(end) : text)
    .replace(SERVER, (_, head: string, at: number, all: string) => {
      const isOther = marked.has('server') || PEER_PREPOSITION.test(all.slice(Math.max(0, at - 10), at));
      const part = isOther ? 'peer' : 'server';
      const name = marked.has(part) ? 'any' : part;
      marked.add(name);
      return `${head}{${name}}`;
    })
    .replace(TERM, '$1{term}')
    .replace(INDEX, means === 'committed' ? '$1{index}' : '$&')
    // Any other number is assumed to vary between lines.
    .replace(/(?<![\w{])\d{1,15}(?!\w)/g, '{any}');
  return { line: isTimed ? `{time}${rest}` : rest, means };
}

function guessMeaning(line: string): LogLineMeaning | null {
  const lower = line.toLowerCase();
  return MEANING_KEYWORDS.find(([, ...words]) => words.every((word) => lower.includes(word)))?.[0] ?? null;
}

/** Picks one sample of each kind of line, with those that probably concern Raft first. */
export function pickDistinctSampleLines(lines: readonly string[], maxCount: number): readonly string[] {
  const kinds = new Map<string, string>();
  for (const line of lines) {
    const kind = line.replace(/\d+/g, '0');
    if (line.trim() !== '' && !kinds.has(kind)) kinds.set(kind, line);
  }
  const all = [...kinds.values()];
  const relevant = all.filter((line) => guessMeaning(line) !== null);
  return [...relevant, ...all.filter((line) => !relevant.includes(line))].slice(0, maxCount);
}
