import { at } from '#base/assert.ts';
import { LIMITS } from './limits.ts';
import { parseStatement } from './parser.ts';
import { type CodeProblem, createProblem, type ProblemKind, type ProblemValues } from './problems.ts';
import { createPlaceholder, listPossiblyDefinedNames } from './recovery.ts';
import { findPasteProblem, readRows, type SourceRow } from './rows.ts';
import type { Section, Statement } from './syntax.ts';
import { BLOCK_KEYWORDS, DEFINITION_KEYWORDS, getBracketChange, type Token } from './tokens.ts';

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
  /** Whether it follows the colon of the statement before it, as in `if done: return`. */
  readonly isInline: boolean;
}

export interface ParsedText {
  /** A statement with an error has a placeholder, so that the others can still be checked. Empty if they cannot. */
  readonly lines: readonly SourceLine[];
  readonly errors: readonly CodeProblem[];
  /** The names that the statements with errors may define. */
  readonly uncertainNames: ReadonlySet<string>;
}

/** Parses a program's text, and finds all its syntax errors. */
export function parseProgram(text: string): ParsedText {
  const refuse = (error: CodeProblem): ParsedText => ({ lines: [], errors: [error], uncertainNames: new Set() });

  const rows = readRows(text);
  if (!rows.ok) return refuse(rows.error);

  const parser = new TextParser();
  for (const statementRows of groupRows(rows.value)) parser.add(statementRows);

  const pasteProblem = findPasteProblem(rows.value, parser.errors);
  return pasteProblem === null ? parser : refuse(pasteProblem);
}

/** Returns the statements of a text that is known to be valid. */
export function parseSourceText(text: string): readonly SourceLine[] {
  return parseProgram(text).lines;
}

/** Returns the `declare` block that a line stands in, given the line above it. */
export function getSection(depth: number, previous: { readonly statement: Statement } | undefined): Section | null {
  return depth > 0 && previous?.statement.kind === 'declaration' ? previous.statement.section : null;
}

/** Groups the rows by statement, and drops docstrings. */
function groupRows(rows: readonly SourceRow[]): SourceRow[][] {
  const groups: SourceRow[][] = [];

  for (let start = 0; start < rows.length;) {
    const end = findLastRow(rows, start) + 1;
    if (!at(rows, start).isString) groups.push(rows.slice(start, end));
    start = end;
  }
  return groups;
}

/** If a bracket is never closed, only a comma or a bracket continues a row, so that the error is reported there. */
function findLastRow(rows: readonly SourceRow[], start: number): number {
  let openBrackets = 0;
  for (let index = start; index < rows.length; index++) {
    const { code, bracketChange } = at(rows, index);
    if (index > start && /^(?:on|def|declare) /.test(code)) break;

    openBrackets += bracketChange;
    if (openBrackets <= 0 && !code.endsWith('\\')) return index;
  }

  const { indent } = at(rows, start);
  let last = start;
  while (/[,([]$/.test(at(rows, last).code) && (rows[last + 1]?.indent.length ?? 0) > indent.length) last++;
  return last;
}

/** Returns the number of tokens up to and including the colon that opens a block, or else the number of all. */
function countHeaderTokens(tokens: readonly Token[]): number {
  if (!BLOCK_KEYWORDS.includes(at(tokens, 0).text)) return tokens.length;

  let openBrackets = 0;
  for (const [index, { text }] of tokens.entries()) {
    openBrackets += getBracketChange(text);
    if (text === ':' && openBrackets === 0) return index + 1;
  }
  return tokens.length;
}

/** Returns the text of the rows from the token `first` on, and before the token `end`. */
function sliceCode(rows: readonly SourceRow[], first: Token, end: Token | undefined): string {
  const pieces: string[] = [];

  for (const { number, indent, code } of rows) {
    if (number < first.line || number > (end?.line ?? Infinity)) continue;
    const from = number === first.line ? first.column - 1 : 0;
    const to = number === end?.line ? end.column - 1 : undefined;
    pieces.push((indent + code).slice(from, to).trim());
  }
  return pieces.join(' ');
}

class TextParser implements ParsedText {
  readonly lines: SourceLine[] = [];
  readonly errors: CodeProblem[] = [];
  readonly uncertainNames = new Set<string>();
  /** The indentations of the open blocks. As in Python, each block chooses its own. */
  private readonly indents: string[] = [];
  /** The wrong indentations that were reported in the current definition. */
  private readonly wrongIndents = new Set<string>();
  /** Rows that are indented further belong to a block that cannot be checked, such as a class. */
  private maxIndentLength = Infinity;

  /** Adds the statement on these rows, and the one after its colon. */
  add(rows: readonly SourceRow[]): void {
    const first = at(rows, 0);
    if (first.indent.length > this.maxIndentLength) return;
    this.maxIndentLength = Infinity;

    const depth = this.enterIndent(first);
    const tokens = rows.flatMap((row) => row.tokens);
    const body = tokens.splice(countHeaderTokens(tokens));
    const [bodyStart] = body;

    const lastRow = at(rows, rows.length - 1).number;
    const comment = bodyStart === undefined ? first.comment : '';
    const origin = { firstRow: first.number, lastRow: bodyStart?.line ?? lastRow, comment, isInline: false };
    this.addStatement(tokens, { depth, code: sliceCode(rows, at(tokens, 0), bodyStart), origin });

    if (bodyStart === undefined) return;
    if (BLOCK_KEYWORDS.includes(bodyStart.text)) return this.report('sameLine', {}, bodyStart);

    const bodyOrigin = { firstRow: bodyStart.line, lastRow, comment: first.comment, isInline: true };
    this.addStatement(body, { depth: depth + 1, code: sliceCode(rows, bodyStart, undefined), origin: bodyOrigin });
  }

  private addStatement(tokens: readonly Token[], line: Omit<SourceLine, 'statement'>): void {
    const { depth, code } = line;
    const first = at(tokens, 0);
    const isDefinition = DEFINITION_KEYWORDS.includes(first.text);
    const section = isDefinition ? null : getSection(depth, this.lines.at(-1));
    const opensBlock = BLOCK_KEYWORDS.includes(first.text) || code.endsWith(':');

    let statement = this.parseWithinLimits(tokens, code, section);
    if (depth === 0 && !isDefinition && statement !== null) statement = this.toConstant(statement, first);
    if (depth > 0 && isDefinition) {
      this.report('nestedDefinition', {}, first);
      statement = null;
    }

    if (statement !== null) {
      this.lines.push({ ...line, statement });
      return;
    }

    for (const name of listPossiblyDefinedNames(tokens)) this.uncertainNames.add(name);
    const isMisplaced = isDefinition !== (depth === 0);
    if (!isMisplaced)
      this.lines.push({ ...line, code: opensBlock ? '…:' : '…', statement: createPlaceholder(tokens, section) });
    else if (opensBlock) this.maxIndentLength = first.column - 1;
  }

  private parseWithinLimits(tokens: readonly Token[], code: string, section: Section | null): Statement | null {
    const first = at(tokens, 0);
    const { statement, errors } = parseStatement(tokens.slice(0, LIMITS.tokens), section);

    // Braces around a block join all its rows, whose length is not the mistake.
    const problems = errors.map((error) => error.toProblem(first.line));
    const isForeign = statement === null && problems.some(({ kind }) => kind === 'unsupported');
    if (!isForeign && (code.length > LIMITS.lineLength || tokens.length > LIMITS.tokens)) {
      if (code.length > LIMITS.lineLength) this.report('lineTooLong', { limit: LIMITS.lineLength }, first);
      else this.report('tooManyTokens', { limit: LIMITS.tokens }, first);
      return null;
    }

    this.errors.push(...problems);
    return statement;
  }

  /** An assignment at the top level declares a volatile variable. */
  private toConstant(statement: Statement, first: Token): Statement | null {
    if (statement.kind === 'assignment' && statement.keys.length === 0 && statement.operator === null)
      return { kind: 'declaration', section: 'volatile', variable: statement };

    this.report(statement.kind === 'unpacking' ? 'declaration' : 'topLevel', {}, first);
    return null;
  }

  /** Updates the indentations of the open blocks, and returns the row's depth. */
  private enterIndent({ indent, tokens }: SourceRow): number {
    const { indents, wrongIndents } = this;
    const first = at(tokens, 0);
    if (indents.length === 0) indents.push(indent);

    const innermost = at(indents, indents.length - 1);
    const isDeeper = indent !== innermost && indent.startsWith(innermost);
    if (isDeeper && this.lines.at(-1)?.code.endsWith(':') === true) indents.push(indent);

    const depth = indents.indexOf(indent);
    if (depth < 0) {
      if (!wrongIndents.has(indent)) this.report('indentation', {}, first);
      wrongIndents.add(indent);
      return DEFINITION_KEYWORDS.includes(first.text) ? 0 : Math.max(1, indents.length - 1);
    }

    if (depth === 0) wrongIndents.clear();
    if (depth > LIMITS.nesting) {
      this.report('tooDeep', { limit: LIMITS.nesting }, first);
      this.maxIndentLength = indent.length - 1;
    }
    indents.length = depth + 1;
    return depth;
  }

  private report(kind: ProblemKind, values: ProblemValues, token: Token): void {
    this.errors.push(createProblem(kind, values, token));
  }
}
