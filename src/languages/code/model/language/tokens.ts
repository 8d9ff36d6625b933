import type { Position } from './problems.ts';

export interface Token extends Position {
  /** In its standard spelling. */
  readonly text: string;
}

const TOKEN = /[fr]?(?:"[^"]*"|'[^']*')|\d+\.\d+|[\p{L}\d_]+|\/\/=?|[=!<>+\-*/%:|&]=|&&|\|\||\*\*|(?:\+\+|--)$|\S/gu;

/** Spellings from Python, Go, JavaScript and the paper. */
const STANDARD_SPELLINGS = new Map([
  ['True', 'true'],
  ['False', 'false'],
  ['None', 'none'],
  ['null', 'none'],
  ['nil', 'none'],
  ['&&', 'and'],
  ['||', 'or'],
  ['≥', '>='],
  ['≤', '<='],
  ['≠', '!='],
  ['−', '-'],
]);

/** Splits a row without its comment. */
export function tokenize(row: string, line: number): Token[] {
  return Array.from(row.matchAll(TOKEN), (match) => ({
    text: STANDARD_SPELLINGS.get(match[0]) ?? match[0],
    line,
    column: match.index + 1,
  }));
}

export const DEFINITION_KEYWORDS: readonly string[] = ['declare', 'on', 'def'];
export const BLOCK_KEYWORDS: readonly string[] = [...DEFINITION_KEYWORDS, 'if', 'elif', 'else', 'for', 'while'];
const KEYWORDS: readonly string[] = [...BLOCK_KEYWORDS, ...'in is and or not return break continue pass'.split(' ')];

export const LITERALS: ReadonlyMap<string, boolean | null> = new Map([
  ['none', null],
  ['true', true],
  ['false', false],
]);

export function isName(text: string): boolean {
  return /^[\p{L}_]/u.test(text) && !isString(text) && !KEYWORDS.includes(text) && !LITERALS.has(text);
}

/** Whether a token is a string, or a quotation mark without its partner. */
export function isString(text: string): boolean {
  return /["'“‘]/.test(text);
}

/** Returns by how much a token changes the number of open brackets. */
export function getBracketChange(text: string): number {
  if (text === '(' || text === '[' || text === '{') return 1;
  return text === ')' || text === ']' || text === '}' ? -1 : 0;
}
