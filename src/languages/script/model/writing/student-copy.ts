import { stripMarkdownFence } from '#scenario/parse.ts';
import type { Scenario, StopJson } from '#scenario/types.ts';
import { splitLines } from '../source-lines.ts';

export function hasNotes({ beats = [], script }: Scenario): boolean {
  const { narration } = splitLines(script?.text ?? '');
  return beats.some(({ notes }) => notes !== undefined) || narration.some(({ kind }) => kind === 'note');
}

/** Returns a copy without the speaker's notes and comments. A script keeps its line numbers, by which its run refers to it. */
export function withoutNotes(scenario: Scenario): Scenario {
  const { beats, script, code } = scenario;
  const copy = { ...scenario };
  if (beats !== undefined) copy.beats = beats.map(({ notes: _, ...stop }): StopJson => stop);
  if (code !== undefined) copy.code = withoutCodeComments(code);
  if (script === undefined) return copy;

  return { ...copy, script: { ...script, text: keepPublicLines(script.text, script.lines[0]?.line ?? Infinity) } };
}

const DOCSTRING = /^[ \t]*(?<quotes>"{3}|'{3}|"|')[\s\S]*?\k<quotes>/;
/** A # in a string begins no comment. */
const STRING = /"[^"\n]*"|'[^'\n]*'/;
const COMMENT_OR_STRING = new RegExp(String.raw`(${DOCSTRING.source}|[ \t]*#.*)|${STRING.source}`, 'gm');

/** A program keeps its line numbers too. */
function withoutCodeComments(code: string): string {
  return code.replace(COMMENT_OR_STRING, (found, comment?: string) => comment?.replace(/.+/g, '') ?? found);
}

/** Keeps what the class sees: the title, the lines that are played, and `say:`. */
function keepPublicLines(text: string, firstStepLine: number): string {
  const { lines, narration, firstComment } = splitLines(text);
  const played = new Set(lines.map(({ line }) => line));
  const verbatim = new Set(narration.filter(({ kind }) => kind === 'say').map(({ line }) => line));
  if (firstComment !== null && firstComment.line < firstStepLine) verbatim.add(firstComment.line);

  const kept = stripMarkdownFence(text)
    .split('\n')
    .map((raw, index) => {
      if (verbatim.has(index + 1)) return raw;
      return played.has(index + 1) ? withoutComment(raw) : '';
    });
  return kept.join('\n').trimEnd();
}

/** Not every # begins a comment, as in "entry #3". The comment is what can go without changing how the line is read. */
function withoutComment(raw: string): string {
  const read = (line: string): string | undefined => splitLines(line).lines[0]?.text;
  const content = read(raw);

  for (const { index } of raw.matchAll(/[#＃%]|[/／]{2}/g)) {
    const before = raw.slice(0, index).trimEnd();
    if (read(before) === content) return before;
  }
  return raw;
}
