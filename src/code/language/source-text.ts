import { at } from '#base/assert.ts';
import { LIMITS } from './limits.ts';
import { parseStatement } from './parser.ts';
import { CodeError } from './problems.ts';
import type { Section, Statement } from './syntax.ts';
import { type Token, tokenize } from './tokens.ts';

/** A statement of a program's text. */
export interface SourceLine {
  readonly depth: number;
  /** Without indentation and comment. */
  readonly code: string;
  readonly statement: Statement;
  readonly origin: LineOrigin;
}

/** Where a statement stands in its text, counting from 1. It goes on over several rows while a bracket is open. */
export interface LineOrigin {
  readonly firstRow: number;
  readonly lastRow: number;
  /** Empty if it has none. */
  readonly comment: string;
}

interface Row {
  readonly number: number;
  readonly indent: string;
  readonly code: string;
  readonly comment: string;
  readonly tokens: readonly Token[];
}

const MAX_ROWS_PER_STATEMENT = 12;

/** Parses a program's text. Throws a `CodeError` at its first mistake. */
export function parseSourceText(text: string): SourceLine[] {
  const rows = readRows(text);
  const lines: SourceLine[] = [];
  const indents = [rows[0]?.indent ?? ''];

  for (let index = 0; index < rows.length; ) {
    const parts = takeStatementRows(rows, index);
    const first = at(parts, 0);
    const last = at(parts, parts.length - 1);
    index += parts.length;

    const code = parts.map((part) => part.code).join(' ');
    checkLength(code, first.number);

    const previous = lines.at(-1);
    const depth = enterIndent(indents, first, previous);
    const tokens = parts.flatMap((part) => part.tokens);
    if (tokens.length > LIMITS.tokens) throw new CodeError('tooManyTokens', { limit: LIMITS.tokens }, tokens[0]);
    const statement = parseStatement(tokens, getSection(depth, previous));

    const isDefinition = ['on', 'def', 'declare'].includes(at(tokens, 0).text);
    if (isDefinition !== (depth === 0))
      throw new CodeError(isDefinition ? 'nestedDefinition' : 'topLevel', {}, tokens[0]);

    const origin = { firstRow: first.number, lastRow: last.number, comment: first.comment };
    lines.push({ depth, code, statement, origin });
  }
  return lines;
}

/** Returns the `declare` block that a line stands in, given the line above it. */
export function getSection(depth: number, previous: { readonly statement: Statement } | undefined): Section | null {
  return depth > 0 && previous?.statement.kind === 'declaration' ? previous.statement.section : null;
}

/** Returns the rows that hold code. Text that was copied from a web page brings invisible characters and fences. */
function readRows(text: string): Row[] {
  const rows: Row[] = [];

  for (const [index, raw] of text.split(/\r\n?|\n/).entries()) {
    const number = index + 1;
    const [beforeComment = '', ...commentParts] = raw
      .replace(/\p{Cf}/gu, '')
      .replace(/[^\S\t]/g, ' ')
      .split('#');
    const indented = beforeComment.replace(/;\s*$/, '').trimEnd();
    const code = indented.trimStart();
    if (code === '' || code.startsWith('```')) continue;

    checkLength(code, number);
    if (rows.length === LIMITS.lines)
      throw new CodeError('tooManyLines', { limit: LIMITS.lines }, { line: number, column: 1 });

    const indent = indented.slice(0, -code.length);
    rows.push({ number, indent, code, comment: commentParts.join('#').trim(), tokens: tokenize(indented, number) });
  }
  return rows;
}

function checkLength(code: string, line: number): void {
  if (code.length > LIMITS.lineLength)
    throw new CodeError('lineTooLong', { limit: LIMITS.lineLength }, { line, column: 1 });
}

/** A bracket that is never closed leaves its row alone, so that the error is reported there. */
function takeStatementRows(rows: readonly Row[], start: number): Row[] {
  const candidates = rows.slice(start, start + MAX_ROWS_PER_STATEMENT);
  let openBrackets = 0;

  for (const [offset, { tokens }] of candidates.entries()) {
    for (const { text } of tokens) {
      if (text === '(' || text === '[') openBrackets++;
      if (text === ')' || text === ']') openBrackets--;
    }
    if (openBrackets <= 0) return candidates.slice(0, offset + 1);
  }
  return candidates.slice(0, 1);
}

/** Updates the indentations of the open blocks, and returns the row's depth. As in Python, each block chooses its own. */
function enterIndent(indents: string[], { indent, tokens }: Row, previous: SourceLine | undefined): number {
  const innermost = at(indents, indents.length - 1);
  const isDeeper = indent !== innermost && indent.startsWith(innermost);
  if (isDeeper && previous?.code.endsWith(':') === true) indents.push(indent);

  const depth = indents.indexOf(indent);
  if (depth < 0) throw new CodeError('indentation', {}, tokens[0]);
  if (depth > LIMITS.nesting) throw new CodeError('tooDeep', { limit: LIMITS.nesting }, tokens[0]);

  indents.length = depth + 1;
  return depth;
}
