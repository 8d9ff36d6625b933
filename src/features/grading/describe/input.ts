import { GRADING_LIMITS } from '../model/limits.ts';
import type { ClassSubmissions, InputProblem } from '../model/submissions.ts';
import type { GradingTexts } from '../texts/index.ts';

/** Says why nothing can be graded. */
export function describeInputProblem(problem: InputProblem, { grading }: GradingTexts): string {
  const totalMegabytes = GRADING_LIMITS.totalBytes / 1e6;

  switch (problem.kind) {
    case 'noFiles':
      return grading.noFiles;
    case 'tooManyRows':
      return grading.tooManyRows(GRADING_LIMITS.rows);
    case 'tooManyBytes':
      return grading.tooManyBytes(totalMegabytes);
    case 'unpacksTooLarge':
      return grading.unpacksTooLarge(totalMegabytes);
    case 'noLinks':
      return grading.noLinks(problem.file);
    default:
      return grading.fileProblems[problem.kind](problem.file);
  }
}

/** The JSON output has all of them. */
const MAX_NAMED_FILES = 5;

/** Says what was skipped or guessed. */
export function listInputNotes({ skipped, guessedEncodings }: ClassSubmissions, texts: GradingTexts): string[] {
  const { grading, betweenNames } = texts;
  const notes: string[] = [];

  const skippedLines = skipped.filter(({ line }) => line !== null);
  for (const file of new Set(skippedLines.map((each) => each.file))) {
    const lines = skippedLines.filter((each) => each.file === file).map(({ line }) => line);
    notes.push(grading.skippedLines(file, lines.length, lines.join(betweenNames)));
  }

  const skippedFiles = skipped.filter(({ line }) => line === null).map(({ file }) => file);
  const named = skippedFiles.slice(0, MAX_NAMED_FILES);
  if (skippedFiles.length > MAX_NAMED_FILES) named.push('…');
  if (skippedFiles.length > 0) notes.push(grading.skippedFiles(skippedFiles.length, named.join(betweenNames)));

  for (const { file, encoding } of guessedEncodings) notes.push(grading.guessedEncoding(file, encoding));
  return notes;
}
