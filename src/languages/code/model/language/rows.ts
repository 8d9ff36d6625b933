import { at } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { LIMITS } from './limits.ts';
import { type CodeProblem, createProblem, type ProblemKind } from './problems.ts';
import { getBracketChange, type Token, tokenize } from './tokens.ts';

/** A row of a program's text that holds code. */
export interface SourceRow {
  readonly number: number;
  readonly indent: string;
  readonly code: string;
  readonly comment: string;
  readonly tokens: readonly Token[];
  /** The brackets that it opens, less those that it closes. */
  readonly bracketChange: number;
  /** Whether it holds nothing but a string, as a docstring does. */
  readonly isString: boolean;
  /** Whether the text has a Markdown code block, and this row is not in it. */
  readonly isOutsideFence: boolean;
}

const EMPTY_STRING = '""';

/** Text that was copied from a web page brings invisible characters. */
function normalizeSpaces(row: string): string {
  return row.replace(/^\f+|\p{Cf}/gu, '').replace(/[^\S\t]/g, ' ');
}

/** Letters are left out, since a name may consist of full-width ones. */
const FULL_WIDTH_SIGN = /(?!\p{L})[\uff01-\uff5e]/gu;

/** Replaces what a Chinese input method types for signs and digits. Strings and the comment stay as they are. */
function normalizeSigns(row: string): string {
  return row.replace(/("[^"]*"|'[^']*')|[#＃](.*)|[^"'#＃]+/g, (part, string?: string, comment?: string) => {
    if (comment !== undefined) return `#${comment}`;
    if (string !== undefined) return string;
    return part
      .replace(FULL_WIDTH_SIGN, (sign) => sign.normalize('NFKC'))
      .replaceAll('【', '[')
      .replaceAll('】', ']');
  });
}

/** Finds an ASCII control character that is no white space, also in a string or a comment. */
function findControlCharacter(rows: readonly string[]): CodeProblem | null {
  for (const [index, row] of rows.entries()) {
    const offset = row.search(/[^\s -\uffff]/);
    if (offset < 0) continue;

    const found = `U+${row.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0')}`;
    return createProblem('controlCharacter', { found }, { line: index + 1, column: offset + 1 });
  }
  return null;
}

function isFence(row: string): boolean {
  return row.trimStart().startsWith('```');
}

export function readRows(text: string): Result<SourceRow[], CodeProblem> {
  const texts = text.split(/\r\n?|\n/).map(normalizeSpaces);
  const control = findControlCharacter(texts);
  if (control !== null) return fail(control);

  const rows: SourceRow[] = [];
  let isOutsideFence = texts.filter(isFence).length >= 2;
  const hasFences = isOutsideFence;

  for (let index = 0; index < texts.length; index++) {
    const start = { line: index + 1, column: 1 };
    let row = at(texts, index);
    if (isFence(row)) {
      isOutsideFence = hasFences && !isOutsideFence;
      continue;
    }

    // A string at the start of a row is emptied, since it may hold a # or go on over several rows.
    const [opening, indent = '', quote = ''] = /^(\s*)r?("""|'''|"(?=.*")|'(?=.*'))/.exec(row) ?? [];
    if (opening !== undefined) {
      let rest = row.slice(opening.length);
      while (!rest.includes(quote)) {
        index++;
        if (index === texts.length) return fail(createProblem('openDocstring', { expected: quote }, start));
        rest = at(texts, index);
      }
      row = indent + EMPTY_STRING + rest.slice(rest.indexOf(quote) + quote.length);
    }

    const parsed = parseRow(row, start.line, isOutsideFence);
    if (parsed.code === '') continue;
    if (rows.length === LIMITS.lines) return fail(createProblem('tooManyLines', { limit: LIMITS.lines }, start));
    rows.push(parsed);
  }
  return ok(rows);
}

function parseRow(text: string, number: number, isOutsideFence: boolean): SourceRow {
  const [beforeComment = '', ...commentParts] = normalizeSigns(text).split('#');
  const indented = beforeComment.replace(/;\s*$/, '').trimEnd();
  const code = indented.trimStart();
  const tokens = tokenize(indented, number);

  return {
    number,
    indent: indented.slice(0, -code.length),
    code,
    comment: commentParts.join('#').trim(),
    tokens,
    bracketChange: tokens.reduce((sum, token) => sum + getBracketChange(token.text), 0),
    isString: code === EMPTY_STRING,
    isOutsideFence,
  };
}

/** Returns the one cause of a text's errors if it was pasted with line numbers, as a diff or with prose around it. */
export function findPasteProblem(rows: readonly SourceRow[], errors: readonly CodeProblem[]): CodeProblem | null {
  const failedLines = new Set(errors.map(({ line }) => line));
  const failed = rows.filter(({ number }) => failedLines.has(number));
  const blame = (kind: ProblemKind, row: SourceRow | undefined): CodeProblem | null =>
    row === undefined ? null : createProblem(kind, {}, at(row.tokens, 0));

  const isNumbered = ({ code }: SourceRow): boolean => /^\d/.test(code);
  if (2 * rows.filter(isNumbered).length >= rows.length) return blame('lineNumbers', failed.find(isNumbered));

  const prose = failed.find(({ isOutsideFence }) => isOutsideFence);
  const diffRow = failed.find(({ indent, code }) => indent === '' && /^(?:[+-]|@@)/.test(code));
  return blame('outsideFence', prose) ?? blame('diff', diffRow);
}
