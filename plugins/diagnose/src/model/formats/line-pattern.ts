import { findClosestName } from '#base/closest-name.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { findTimestampEndOffsets } from '../read/time.ts';

/** The placeholders allowed in a line pattern. `any` matches variable text that is ignored. */
export const LOG_PATTERN_PLACEHOLDERS = ['time', 'server', 'peer', 'term', 'index', 'any'] as const;
export type LogPatternPlaceholder = (typeof LOG_PATTERN_PLACEHOLDERS)[number];
export type CapturingPlaceholder = Exclude<LogPatternPlaceholder, 'any'>;

type FoundValues = { [Name in CapturingPlaceholder]?: string };

/** The text that each placeholder captured from a line. */
export type PlaceholderValues = Readonly<FoundValues>;

/** A compiled sample line with placeholders, such as `{time} S{server} became leader in term {term}`. */
export interface LogLinePattern {
  readonly text: string;
  readonly parts: ReadonlySet<LogPatternPlaceholder>;
  /** The segments between the `{any}` placeholders. */
  readonly stretches: readonly PatternSegment[];
}

interface PatternSegment {
  readonly pieces: readonly PatternPiece[];
  /** Whether the segment may begin or end inside a word, as `S` does in `S{any}`. */
  readonly beginsInside: boolean;
  readonly endsInside: boolean;
}

type PatternPiece = { readonly text: string } | { readonly part: CapturingPlaceholder };

export type LogPatternError =
  | { readonly kind: 'unknownPart'; readonly name: string; readonly near: string | null }
  | { readonly kind: 'partTwice'; readonly name: string }
  /** Two adjacent placeholders, with no text to separate their values. */
  | { readonly kind: 'noTextBetween'; readonly name: string; readonly next: string }
  /** A pattern without literal text, which would match nearly every line. */
  | { readonly kind: 'noText' }
  | { readonly kind: 'tooLong'; readonly most: number };

const MAX_PATTERN_LENGTH = 500;
/** Longer lines are truncated, because Raft messages appear near the start of a line. */
const MAX_LINE_LENGTH = 10_000;
const MAX_NAME_LENGTH = 100;

const PLACEHOLDER = /\{ ?([a-z]{1,40}) ?\}/gi;
const NAME = /[\p{L}\p{N}_.:@/-]{1,100}/uy;
const NUMBER = /\d{1,15}/y;

export function compileLogLinePattern(sample: string): Result<LogLinePattern, LogPatternError> {
  if (sample.length > MAX_PATTERN_LENGTH) return fail({ kind: 'tooLong', most: MAX_PATTERN_LENGTH });

  const text = normalizeWhitespace(sample);
  const stretches: PatternPiece[][] = [[]];
  const parts = new Set<LogPatternPlaceholder>();
  let last: { readonly name: string; readonly end: number } | null = null;
  let end = 0;
  for (const mark of text.matchAll(PLACEHOLDER)) {
    const [whole, written = ''] = mark;
    const name = LOG_PATTERN_PLACEHOLDERS.find((part) => part === written.toLowerCase());
    if (name === undefined)
      return fail({ kind: 'unknownPart', name: written, near: findClosestName(written, LOG_PATTERN_PLACEHOLDERS) });
    if (name !== 'any' && parts.has(name)) return fail({ kind: 'partTwice', name });
    if (last?.end === mark.index) return fail({ kind: 'noTextBetween', name: last.name, next: name });

    parts.add(name);
    if (mark.index > end) stretches.at(-1)?.push({ text: text.slice(end, mark.index) });
    if (name === 'any') stretches.push([]);
    else stretches.at(-1)?.push({ part: name });
    end = mark.index + whole.length;
    last = { name, end };
  }
  if (end < text.length) stretches.at(-1)?.push({ text: text.slice(end) });

  const hasWords = stretches.flat().some((piece) => 'text' in piece && /[\p{L}\p{N}]/u.test(piece.text));
  if (!hasWords) return fail({ kind: 'noText' });
  return ok({ text: sample, parts, stretches: stretches.map(createSegment).filter(({ pieces }) => pieces.length > 0) });
}

/** Truncates and trims a line and collapses runs of spaces and tabs, since column padding varies between lines. */
export function normalizeWhitespace(line: string): string {
  return line
    .slice(0, MAX_LINE_LENGTH)
    .replace(/[ \t]+/g, ' ')
    .trim();
}

/** Builds a segment with its outer spaces trimmed, because an adjacent `{any}` may match the empty string. */
function createSegment(
  all: readonly PatternPiece[],
  partIndex: number,
  { length }: { readonly length: number },
): PatternSegment {
  const first = all[0];
  const last = all.at(-1);
  const pieces = all.flatMap((piece): PatternPiece[] => {
    if (!('text' in piece)) return [piece];
    const begun = piece === first ? piece.text.trimStart() : piece.text;
    const text = piece === last ? begun.trimEnd() : begun;
    return text === '' ? [] : [{ text }];
  });
  const beginsInside = partIndex > 0 && first !== undefined && 'text' in first && !first.text.startsWith(' ');
  const endsInside = partIndex < length - 1 && last !== undefined && 'text' in last && !last.text.endsWith(' ');
  return { pieces, beginsInside, endsInside };
}

/**
 * Matches a pattern anywhere in a line that has passed through `normalizeWhitespace`, and returns the captured values
 * or null. Each segment takes its first match without backtracking, so the time is linear in the line length.
 */
export function matchLogLinePattern(line: string, { stretches }: LogLinePattern): PlaceholderValues | null {
  for (const { pieces } of stretches) {
    for (const piece of pieces) if ('text' in piece && !line.includes(piece.text)) return null;
  }
  const values: FoundValues = {};
  let from = 0;
  for (const segment of stretches) {
    const found = findSegmentEnd(line, from, segment, values);
    if (found === null) return null;
    from = found;
  }
  return values;
}

/** Returns the end offset of the segment's first match, or null if there is none. */
function findSegmentEnd(line: string, from: number, segment: PatternSegment, values: FoundValues): number | null {
  const { pieces, beginsInside, endsInside } = segment;
  const [first] = pieces;
  for (let at = from; at < line.length; at++) {
    if (first !== undefined && 'text' in first) {
      at = line.indexOf(first.text, at);
      if (at < 0) return null;
    }
    if (!beginsInside && isInsideWord(line, at)) continue;
    const end = matchPiecesAt(line, at, pieces, values);
    if (end !== null && (endsInside || !isInsideWord(line, end))) return end;
  }
  return null;
}

function matchPiecesAt(
  line: string,
  start: number,
  pieces: readonly PatternPiece[],
  values: FoundValues,
): number | null {
  let at = start;
  for (const [index, piece] of pieces.entries()) {
    if ('text' in piece) {
      if (!line.startsWith(piece.text, at)) return null;
      at += piece.text.length;
      continue;
    }

    const next = pieces[index + 1];
    const end = findValueEnd(line, at, piece.part, next !== undefined && 'text' in next ? next.text : '');
    if (end === null) return null;
    values[piece.part] = line.slice(at, end);
    at = end;
  }
  return at;
}

/**
 * Returns the end offset of the value that starts at `at`, or null if there is none. `next` is the text that must
 * follow it.
 */
function findValueEnd(line: string, at: number, part: CapturingPlaceholder, next: string): number | null {
  if (part === 'time') return findTimestampEndOffsets(line, at).find((end) => line.startsWith(next, end)) ?? null;
  if (part === 'term' || part === 'index') {
    NUMBER.lastIndex = at;
    return NUMBER.test(line) ? NUMBER.lastIndex : null;
  }
  if (next !== '') {
    const length = line.slice(at, at + MAX_NAME_LENGTH + next.length).indexOf(next, 1);
    return length < 0 || line.slice(at, at + length).includes(' ') ? null : at + length;
  }
  NAME.lastIndex = at;
  const [name = ''] = NAME.exec(line) ?? [];
  // Trailing punctuation is not part of the name.
  const { length } = name.replace(/[.:/-]{1,9}$/, '');
  return length === 0 ? null : at + length;
}

/** Whether the offset is inside a word. Prevents `leader` from matching `leaders`, and term 1 from matching 12. */
function isInsideWord(line: string, at: number): boolean {
  return at > 0 && /^\w\w$/.test(line.slice(at - 1, at + 1));
}
