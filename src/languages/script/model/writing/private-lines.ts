import { stripMarkdownFence } from '#scenario/parse.ts';
import type { Scenario } from '#scenario/types.ts';
import { splitLines } from '../source-lines.ts';

/** The lines of a script that only its author should see. Removing one leaves an empty line, so that the others keep their numbers. */

export function hasSpeakerNotes({ beats = [], script }: Scenario): boolean {
  const { narration } = splitLines(script?.text ?? '');
  return beats.some(({ notes }) => notes !== undefined) || narration.some(({ kind }) => kind === 'note');
}

export function withoutNoteLines(text: string): string {
  const noted = new Set(splitLines(text).narration.flatMap(({ kind, line }) => (kind === 'note' ? line : [])));
  if (noted.size === 0) return text;

  return text
    .split('\n')
    .map((raw, index) => (noted.has(index + 1) ? '' : raw))
    .join('\n');
}

/** Keeps what the class sees: the title, the lines that are played, and `say:`. */
export function keepPublicLines(text: string, firstStepLine: number): string {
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
