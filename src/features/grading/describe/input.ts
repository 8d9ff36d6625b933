import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import type { OpenedSubmission } from '../model/attempts.ts';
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

export function describeLayout({ layout }: ClassSubmissions, { grading }: GradingTexts): string {
  return layout === 'list' || layout === 'files' ? grading.layouts[layout] : grading.layouts.export(layout);
}

/** The most files that a message names. The JSON output has all of them. */
const MAX_NAMED_FILES = 5;

/** Says what was skipped or guessed. `canvasChoice` tells how to declare an export of Canvas. */
export function listInputNotes(input: ClassSubmissions, canvasChoice: string, texts: GradingTexts): string[] {
  const { grading, betweenNames } = texts;
  const { skipped, attachments, doubtfulLists, doubtfulTexts, guessedNames, guessedEncodings } = input;
  const formatFiles = (files: readonly string[]): string =>
    (files.length > MAX_NAMED_FILES ? [...files.slice(0, MAX_NAMED_FILES), '…'] : files).join(betweenNames);

  const notes = [...doubtfulLists.map(grading.doubtfulList), ...input.doubtfulPairings.map(grading.doubtfulPairing)];
  if (doubtfulTexts.length > 0) notes.push(grading.doubtfulTexts(formatFiles(doubtfulTexts)));
  if (input.isAmbiguous) notes.push(grading.ambiguousNames);
  if (input.canvasDoubt === 'possible') notes.push(grading.mayBeCanvas + texts.betweenSentences + canvasChoice);
  if (input.canvasDoubt === 'absent') notes.push(grading.notCanvas);

  const skippedLines = skipped.filter(({ line }) => line !== null);
  for (const file of new Set(skippedLines.map((each) => each.file))) {
    const lines = skippedLines.filter((each) => each.file === file).map(({ line }) => line);
    notes.push(grading.skippedLines(file, lines.length, lines.join(betweenNames)));
  }

  const skippedFiles = skipped.filter(({ line }) => line === null).map(({ file }) => file);
  if (skippedFiles.length > 0) notes.push(grading.skippedFiles(skippedFiles.length, formatFiles(skippedFiles)));
  if (attachments.length > 0) notes.push(grading.skippedAttachments(formatFiles(attachments)));

  if (guessedNames.length > 0) notes.push(grading.guessedNames(formatFiles(guessedNames)));
  for (const { file, encoding } of guessedEncodings) notes.push(grading.guessedEncoding(file, encoding));
  return notes;
}

/** Says so if no link was made at the step that is due, because the lecturer has then probably chosen the wrong one. */
export function listStepNotes(
  submissions: readonly OpenedSubmission[],
  dueStep: number | null,
  { grading, betweenNames }: GradingTexts,
): string[] {
  const linked = submissions.flatMap(({ items }) =>
    items.flatMap(({ opened }) => (opened.ok ? (opened.value.linkedStep ?? []) : [])),
  );
  const steps = [...new Set(linked)].sort((a, b) => a - b);
  const due = dueStep ?? LAST_STEP;
  return steps.length === 0 || steps.includes(due)
    ? []
    : [grading.otherStep(steps.join(betweenNames), steps.length, due)];
}
