import { assert, at } from '#base/assert.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { findRuleByNameOrCode, type RuleName } from '#raft/rules/catalog.ts';
import type { ListedSwitch } from '../source/switches.ts';
import { parseStatement } from './parser.ts';
import { getSection, type LineOrigin } from './source-text.ts';
import type { Statement } from './syntax.ts';
import { tokenize } from './tokens.ts';

/** What makes a listing differ from basic Raft. */
export type Change =
  | { readonly kind: 'switch'; readonly name: ListedSwitch }
  | { readonly kind: 'bug'; readonly name: BrokenRuleName }
  | { readonly kind: 'custom'; readonly name: CustomRuleName }
  /** The user's own change. Adjacent added and removed lines share one object. */
  | { readonly kind: 'edit' };

export interface Line {
  /** Stored breakpoints name it, so it never changes. A line that takes over another's job takes over its ID. */
  readonly id: string;
  readonly depth: number;
  readonly code: string;
  readonly statement: Statement;
  readonly rule: RuleName;
  /** If the line is the engine's decision by `rule`: the outcome for which its condition holds. Otherwise null. */
  readonly holdsFor: boolean | null;
  /** Whether running the line settles what an event is about. */
  readonly isOutcome: boolean;
  /** Whether it is part of a program of the author's own, to which the listing's comments do not apply. */
  readonly isOwn?: boolean;
  readonly addedBy?: Change;
  /** A removed line is shown struck out, and never runs. */
  readonly removedBy?: Change;
  /** Only for the lines that were read from a program's text. */
  readonly origin?: LineOrigin;
}

/** A line with the lines that are indented below it. */
export interface Block extends Line {
  readonly body: readonly Block[];
}

const INDENT_WIDTH = 2;
const ANNOTATED_LINE = /^( *)(.*?) +@([\w.]+)(?: ([?!]?)(\w+))?( \*)?$/;

function parseLine(text: string, previous: Line | undefined): Line {
  const [, indent = '', code = '', id, sign = '', ruleName, star] = ANNOTATED_LINE.exec(text) ?? [];
  const rule = ruleName === undefined ? (previous?.rule ?? null) : findRuleByNameOrCode(ruleName);
  assert(id !== undefined && rule !== null, `"${text}" needs an ID and a known rule`);

  const depth = indent.length / INDENT_WIDTH;
  const { statement, errors } = parseStatement(tokenize(code, 1), getSection(depth, previous));
  assert(statement !== null && errors.length === 0, `"${text}" must be a statement`);

  return {
    id,
    depth,
    code,
    statement,
    rule,
    holdsFor: sign === '' ? null : sign === '?',
    isOutcome: star !== undefined,
  };
}

function splitRows(text: string): string[] {
  return text.split('\n').filter((row) => row !== '');
}

export function parseLines(source: string): Line[] {
  const lines: Line[] = [];
  for (const row of splitRows(source)) lines.push(parseLine(row, lines.at(-1)));
  return lines;
}

function getPatchedId(row: string): string {
  return row.slice(row.indexOf('@') + 1);
}

/** Lists the IDs of the lines that a patch removes, or adds lines after. */
export function listPatchedIds(patch: string): string[] {
  return splitRows(patch)
    .filter((row) => !row.startsWith('+'))
    .map(getPatchedId);
}

/** In a patch, `- @id` removes a line, `= @id` only goes to it, and `+` adds a line after the previous one. */
export function applyPatch(original: readonly Line[], patch: string, change: Change): Line[] {
  const lines = [...original];
  let position = -1;

  for (const row of splitRows(patch)) {
    if (row.startsWith('+')) {
      const added = { ...parseLine(row.slice(1), lines[position]), addedBy: change };
      position++;
      lines.splice(position, 0, added);
      continue;
    }

    const id = getPatchedId(row);
    position = lines.findIndex((line) => line.id === id && line.addedBy !== change);
    // A patch may also go on after a line of its own.
    if (position < 0) position = lines.findIndex((line) => line.id === id);
    assert(position >= 0, `a patch names the unknown line "${id}"`);
    if (row.startsWith('-')) lines[position] = { ...at(lines, position), removedBy: change };
  }
  return lines;
}

/** Nests lines by their indentation. A removed line opens no block, and closes none that a later line belongs to. */
export function nestLines(lines: readonly Line[]): Block[] {
  const bodies: Block[][] = [[]];

  for (const [position, line] of lines.entries()) {
    const isRemoved = line.removedBy !== undefined;
    const nextKept = isRemoved ? lines.slice(position).find(({ removedBy }) => removedBy === undefined) : line;
    const depth = Math.min(Math.max(line.depth, nextKept?.depth ?? 0), bodies.length - 1);

    const body: Block[] = [];
    at(bodies, depth).push({ ...line, body });

    bodies.length = depth + 1;
    if (!isRemoved && line.code.endsWith(':')) bodies.push(body);
  }
  return at(bodies, 0);
}

export function listKept(blocks: readonly Block[]): Block[] {
  return blocks.filter(({ removedBy }) => removedBy === undefined);
}

/** Lists the statements inside a block, at all depths, without the removed ones. */
export function listStatements({ body }: Block): Statement[] {
  return listKept(body).flatMap((block) => [block.statement, ...listStatements(block)]);
}

/** Writes the lines that run as a program's text, with an empty row before each definition. */
export function formatLines(lines: readonly Line[], getComment?: (line: Line) => string | undefined): string {
  const rows: string[] = [];

  for (const line of lines) {
    if (line.removedBy !== undefined) continue;
    if (line.depth === 0 && rows.length > 0) rows.push('');

    const row = ' '.repeat(INDENT_WIDTH * line.depth) + line.code;
    const comment = getComment?.(line);
    rows.push(comment === undefined ? row : `${row}  # ${comment}`);
  }
  return `${rows.join('\n')}\n`;
}

/** Whether a broken rule, a custom rule or an edit has added or removed the line. */
export function isChangedLine({ addedBy, removedBy }: Line): boolean {
  return removedBy !== undefined || (addedBy !== undefined && addedBy.kind !== 'switch');
}
