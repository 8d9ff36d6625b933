import { compileScript } from './compile.ts';
import { isQuestion } from './correction.ts';
import { tokenize } from './grammar/tokens.ts';
import type { SourceLine } from './source-line.ts';
import { normalizeScriptText, splitLines } from './source-lines.ts';

/** Each omission compiles the script again. */
const MAX_ROUNDS = 10;

const REFERENCE_TO_LAST_ENTRY = /\b(?:it|(?:the|this|that) (?:entry|command))\b(?! +(?:at +index +)?\d)/i;

/**
 * Returns the text with a blank line in place of each question that is a mistake. A question changes nothing in the run,
 * so the other lines keep their verdicts. Null if the text has any other mistake, or nothing else to play.
 */
export function omitUnknownQuestions(written: string): string | null {
  const text = normalizeScriptText(written);
  const sources = splitLines(text).lines;
  const omitted = new Set<number>();

  for (let round = 0; round < MAX_ROUNDS; round++) {
    const remaining = text
      .split('\n')
      .map((line, index) => (omitted.has(index + 1) ? '' : line))
      .join('\n');
    const compiled = compileScript(remaining);
    if (compiled.ok) return dependsOnOmittedLine(sources, omitted) ? null : remaining;

    for (const problem of compiled.error) {
      const source = sources.find(({ line }) => line === problem.line);
      if (source === undefined || omitted.has(source.line) || !isOnlyQuestion(source)) return null;
      omitted.add(source.line);
    }
  }
  return null;
}

/** In "Who can win? A crashes", a step shares the line. */
function isOnlyQuestion(source: SourceLine): boolean {
  const { tokens } = tokenize(source);
  const hasSeveralSentences = /[.;?]\s+\S/.test(source.text);
  return isQuestion(tokens.slice(0, 1)) && !hasSeveralSentences;
}

/** "It" means the entry that was mentioned last, which may be in an omitted question. */
function dependsOnOmittedLine(sources: readonly SourceLine[], omitted: ReadonlySet<number>): boolean {
  const firstOmitted = Math.min(...omitted);
  return sources.some(
    ({ line, text }) => line > firstOmitted && !omitted.has(line) && REFERENCE_TO_LAST_ENTRY.test(text),
  );
}
