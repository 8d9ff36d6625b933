import { createScanner, getNodeValue, type Node, type ParseError, parseTree } from 'jsonc-parser';
import { lowerBound } from '#base/arrays.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { formatJsonPath, type JsonPath, MAX_PROBLEMS, type ScenarioProblem } from '../problem.ts';

/** A parsed JSON text that can map paths back to source positions. */
export interface ParsedJsonText {
  readonly value: unknown;
  /** Warnings about duplicate keys in an object. The last value wins. */
  readonly repeated: readonly ScenarioProblem[];
  /** Adds the line and column to each problem. */
  readonly locate: (problems: readonly ScenarioProblem[]) => readonly ScenarioProblem[];
}

/** Bounds the syntax tree. Nine full logs and a full list of actions have less than half as many values. */
const MAX_VALUES = 1_000_000;

/** Counts objects, lists and scalars without building them. */
function hasTooManyValues(text: string): boolean {
  if (text.length <= MAX_VALUES) return false;

  const scanner = createScanner(text, true);
  let count = 0;
  for (scanner.scan(); scanner.getTokenOffset() < text.length && count <= MAX_VALUES; scanner.scan()) {
    const first = text.charAt(scanner.getTokenOffset());
    // The string before a colon was a key.
    if (first === ':') count--;
    else if (!',]}'.includes(first)) count++;
  }
  return count > MAX_VALUES;
}

/** White space that JSON does not know. Web pages and word processors indent with it. */
const UNUSUAL_SPACE = /[^\S \t\r\n]|[\u200b\u2060]/;
const STRING_OR_COMMENT = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|\/\/[^\r\n]*|\/\*[\s\S]*?(?:\*\/|$)/;

/** Replaces unusual white space outside strings, and keeps all positions. */
function normalizeSpaces(text: string): string {
  if (!UNUSUAL_SPACE.test(text)) return text;

  const pattern = new RegExp(`(${STRING_OR_COMMENT.source})|${UNUSUAL_SPACE.source}`, 'g');
  return text.replace(pattern, (_, kept?: string) => kept ?? ' ');
}

/** Parses hand-written JSON, allowing comments, trailing commas and any white space. */
export function parseLenientJson(written: string): Result<ParsedJsonText, readonly ScenarioProblem[]> {
  const text = normalizeSpaces(written);
  if (hasTooManyValues(text)) {
    return fail([{ path: '', message: `the text is too large; the limit is ${MAX_VALUES} values` }]);
  }

  const source = new LocatedText(text);
  const quick = tryParseStrict(text);
  if (quick !== null) return ok({ ...quick, repeated: [], locate: (problems) => source.locate(problems) });
  const tree = source.read();
  if (!tree.ok) return tree;
  return ok({
    value: getNodeValue(tree.value) as unknown,
    repeated: source.findDuplicateKeys(tree.value),
    locate: (problems) => source.locate(problems),
  });
}

/**
 * Parses a hand-written JSON file as leniently as a scenario: in any encoding and with comments. The problems that
 * `check` reports get their line and column.
 */
export function parseLenientJsonFile<Value>(
  bytes: Uint8Array,
  check: (json: unknown) => Result<Value, readonly ScenarioProblem[]>,
): Result<Value, readonly ScenarioProblem[]> {
  const read = parseLenientJson(decodeFileText(bytes).text);
  if (!read.ok) return read;
  const checked = check(read.value.value);
  return checked.ok ? checked : fail(read.value.locate(checked.error));
}

export interface DecodedFile {
  readonly text: string;
  /** The encoding, if the file is neither UTF-8 nor UTF-16 and it had to be guessed. */
  readonly guessed: 'GBK' | 'Windows-1252' | null;
}

export function decodeFileText(bytes: Uint8Array): DecodedFile {
  const [first, second] = bytes;
  const isUtf16 = (first === 0xff && second === 0xfe) || (first !== 0 && second === 0);
  const isUtf16BigEndian = (first === 0xfe && second === 0xff) || (first === 0 && second !== 0);
  if (isUtf16 || isUtf16BigEndian) {
    return { text: new TextDecoder(isUtf16 ? 'utf-16le' : 'utf-16be').decode(bytes), guessed: null };
  }

  const utf8 = decodeStrictly(bytes, 'utf-8');
  if (utf8 !== null) return { text: utf8, guessed: null };

  // Older editors do not mark their encoding. Chinese ones use GBK, and nearly all Western ones Windows-1252.
  const western = new TextDecoder('windows-1252').decode(bytes);
  const chinese = GBK_AS_WESTERN.test(western) ? decodeStrictly(bytes, 'gbk') : null;
  return chinese === null ? { text: western, guessed: 'Windows-1252' } : { text: chinese, guessed: 'GBK' };
}

/** Two common Chinese characters in a row, or a full-width sign. Western words have neither byte sequence. */
const GBK_AS_WESTERN = /[\xa1-\xfe]{4}|[\xa1\xa3][\xa1-\xbf]/;

function decodeStrictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Fast path for strict JSON without duplicate keys; returns null otherwise. Parsing with source positions is ten times
 * slower.
 */
function tryParseStrict(text: string): { readonly value: unknown } | null {
  try {
    const value = JSON.parse(text) as unknown;
    let names = 0;
    for (const [, colon] of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"(\s*:)?/g)) if (colon !== undefined) names++;
    return names === countKeys(value) ? { value } : null;
  } catch {
    return null;
  }
}

function countKeys(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const members = Object.values(value);
  let count = Array.isArray(value) ? 0 : members.length;
  for (const member of members) count += countKeys(member);
  return count;
}

class LocatedText {
  private readonly text: string;
  private readonly lineStarts: readonly number[];

  constructor(text: string) {
    this.text = text;
    const starts = [0];
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) starts.push(end + 1);
    this.lineStarts = starts;
  }

  /** Parses the text into a tree, or returns the syntax errors: at most one per line, since one typo causes several. */
  read(): Result<Node, readonly ScenarioProblem[]> {
    const errors: ParseError[] = [];
    const tree = tryParseTree(this.text, errors);
    if (tree === 'tooDeep') return fail([{ path: '', message: 'this is nested too deeply' }]);
    if (tree !== undefined && errors.length === 0) return ok(tree);
    const lines = new Map<number, ScenarioProblem>();
    for (const { error, offset, length } of errors) {
      const position = this.positionAt(offset);
      const found = this.text.slice(offset, offset + length);
      if (!lines.has(position.line))
        lines.set(position.line, { path: '', message: syntaxMessage(error, found), ...position });
    }
    return fail([...lines.values()].slice(0, MAX_PROBLEMS));
  }

  private positionAt(offset: number): { readonly line: number; readonly column: number } {
    const line = lowerBound(0, this.lineStarts.length, (index) => (this.lineStarts[index] ?? 0) <= offset);
    return { line, column: offset - (this.lineStarts[line - 1] ?? 0) + 1 };
  }

  findDuplicateKeys(tree: Node): ScenarioProblem[] {
    const problems: ScenarioProblem[] = [];
    visit(tree, [], (node, path) => {
      const first = new Map<string, number>();
      for (const { children: [name] = [] } of node.type === 'object' ? (node.children ?? []) : []) {
        if (name === undefined) continue;
        const before = first.get(name.value as string);
        first.set(name.value as string, name.offset);
        if (before === undefined) continue;
        const message = `this appears twice, first on line ${this.positionAt(before).line}; the last one is used`;
        problems.push({
          path: formatJsonPath([...path, name.value as string]),
          message,
          ...this.positionAt(name.offset),
        });
      }
      return true;
    });
    return problems;
  }

  locate(problems: readonly ScenarioProblem[]): readonly ScenarioProblem[] {
    if (problems.length === 0) return problems;
    const tree = tryParseTree(this.text, []);
    if (tree === undefined || tree === 'tooDeep') return problems;

    const wanted = new Set(problems.flatMap(({ path }) => listPathAndParents(path)));
    const offsets = new Map<string, number>();
    visit(tree, [], (node, path) => {
      const formatted = formatJsonPath(path);
      if (!wanted.has(formatted)) return false;
      offsets.set(formatted, node.offset);
      return true;
    });
    const located = problems.map((problem) => {
      // A missing property has no position, so use that of the nearest existing parent.
      const path = listPathAndParents(problem.path).find((candidate) => offsets.has(candidate)) ?? '';
      return { ...problem, ...this.positionAt(offsets.get(path) ?? 0) };
    });
    return located.sort((a, b) => a.line - b.line || a.column - b.column);
  }
}

/** For `a[0].b`, returns `a[0].b`, `a[0]`, `a` and the empty path. */
function listPathAndParents(path: string): string[] {
  const parents = Array.from(path.matchAll(/^|[.[]/g), ({ index }) => path.slice(0, index));
  return [path, ...parents.reverse()];
}

function tryParseTree(text: string, errors: ParseError[]): Node | undefined | 'tooDeep' {
  try {
    return parseTree(text, errors, { allowTrailingComma: true });
  } catch {
    return 'tooDeep'; // The parser recurses once per level and has overflowed the stack.
  }
}

/** No scenario is nested deeper. The limit prevents a stack overflow on deeply nested input. */
const MAX_DEPTH = 20;

/** The callback returns whether to visit the node's children. */
function visit(node: Node, path: JsonPath, callback: (node: Node, path: JsonPath) => boolean): void {
  if (path.length > MAX_DEPTH || !callback(node, path)) return;
  node.children?.forEach((child, index) => {
    const [name, value] = child.type === 'property' ? (child.children ?? []) : [];
    if (name === undefined) visit(child, [...path, index], callback);
    else if (value !== undefined) visit(value, [...path, name.value as string], callback);
  });
}

/** Error messages, indexed by the parser's error code. */
const SYNTAX_MESSAGES: readonly (string | undefined)[] = [
  undefined,
  'expected a value: strings and names must be in straight double quotes',
  'this is not a valid JSON number',
  'expected a name in straight double quotes',
  'expected a value',
  'expected ":" after the name',
  'expected "," before this',
  'expected "}" at the end of the object',
  'expected "]" at the end of the list',
  'expected nothing after the end of the object',
  'invalid comment: expected // or /* */',
  'expected "*/" at the end of the comment',
  'expected a double quote at the end of the string, on the same line',
  'this number is incomplete',
  'expected four digits after \\u',
  'expected \\\\ for a backslash: this is not a valid escape sequence',
  'a string cannot contain this control character; write a line break as \\n',
];

function syntaxMessage(error: number, found: string): string {
  const expected = SYNTAX_MESSAGES[error] ?? 'this is not JSON';
  const shown = found.length > 30 ? `${found.slice(0, 28)}...` : found;
  return `${expected}, found ${shown.trim() === '' ? 'the end of the text' : shown}`;
}
