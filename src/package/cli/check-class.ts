import { availableParallelism } from 'node:os';
import { at } from '#base/assert.ts';
import { joinLines } from '#base/escape-controls.ts';
import type { ClassList, ClassRow } from './class-list.ts';
import { type CliIo, ExitCode, printDiagnostics } from './io.ts';
import { loadLinkArgument, TASK_LINK_PARTS, type TaskLoader } from './link-argument.ts';

/** Grades the links of a class. Whatever goes wrong with one link affects only its row. */

export interface ClassOptions {
  readonly dueStep: number | null;
  readonly strict: boolean;
  readonly json: boolean;
}

/** The task and the score are null if the link cannot be graded. */
interface RowGrade {
  readonly solved: boolean;
  readonly task: string | null;
  readonly score: number | null;
  readonly maxScore: number | null;
  readonly failure: string | null;
  readonly warnings: readonly string[];
}

interface GradingTask extends ClassOptions {
  readonly links: readonly (string | null)[];
  /** The position of the next link to grade, in memory that all threads share. Links differ widely in their cost. */
  readonly nextPosition: Int32Array;
}

interface GradingUpdate {
  readonly position: number;
  readonly grade: RowGrade;
}

export async function checkClass(
  file: string,
  { rows, skippedLines }: ClassList,
  options: ClassOptions,
  io: CliIo,
  taskLoaders: readonly TaskLoader[],
): Promise<ExitCode> {
  const { dueStep, json } = options;
  if (dueStep !== null) {
    // A wrong --step is the lecturer's mistake, and must not fail every student.
    const lab = await loadLinkArgument(`#/build/${dueStep}`, TASK_LINK_PARTS, {}, taskLoaders);
    if (!lab.ok) {
      printDiagnostics([`--step: ${lab.error}`], io);
      return ExitCode.badInput;
    }
  }
  if (skippedLines.length > 0) {
    const lines = `${skippedLines.length === 1 ? 'line' : 'lines'} ${skippedLines.join(', ')}`;
    printDiagnostics([`${file}: skipped as a header or comment: ${lines}`], io, 'note');
  }

  const labelWidth = Math.min(MAX_LABEL_WIDTH, Math.max(...rows.map((row) => measureWidth(getLabel(row)))));
  const grades = await gradeAll(rows, options, io, taskLoaders, (row, grade) => {
    if (json) return;

    io.out(`${joinLines([formatRow(row, grade, labelWidth)])}\n`);
    const warnings = grade.warnings.map((warning) => `${file}:${row.line}: ${warning}`);
    printDiagnostics(warnings, io, 'warning');
  });

  const solvedCount = grades.filter(({ solved }) => solved).length;
  const solved = solvedCount === rows.length;
  if (json) {
    const graded = rows.map(({ line, label }, position) => ({ line, label, ...at(grades, position) }));
    io.out(`${JSON.stringify({ step: dueStep, solved, rows: graded }, null, 2)}\n`);
  } else {
    io.out(`${solvedCount} of ${rows.length} solved\n`);
  }
  return solved ? ExitCode.ok : ExitCode.unsolved;
}

/** Grades on all cores, and calls `onGraded` in the order of the rows. */
function gradeAll(
  rows: readonly ClassRow[],
  options: ClassOptions,
  { spawnWorker, progress }: CliIo,
  taskLoaders: readonly TaskLoader[],
  onGraded: (row: ClassRow, grade: RowGrade) => void,
): Promise<RowGrade[]> {
  const nextPosition = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const task: GradingTask = { ...options, links: rows.map(({ link }) => link), nextPosition };
  const finished = new Map<number, RowGrade>();
  const inOrder: RowGrade[] = [];

  // Printing a row clears the progress line, and the last step of the lab takes seconds, so a timer redraws it.
  const showProgress = (): void => progress?.(`Graded ${finished.size} of ${rows.length} links. Ctrl+C stops it.`);
  const timer = setInterval(showProgress, PROGRESS_INTERVAL_MS);

  return new Promise((resolve) => {
    const onUpdate = (update: unknown): void => {
      const { position, grade } = update as GradingUpdate;
      finished.set(position, grade);
      for (let next = finished.get(inOrder.length); next !== undefined; next = finished.get(inOrder.length)) {
        onGraded(at(rows, inOrder.length), next);
        inOrder.push(next);
      }

      showProgress();
      if (inOrder.length < rows.length) return;

      clearInterval(timer);
      resolve(inOrder);
    };

    if (spawnWorker === undefined) return gradeInWorker(task, onUpdate, taskLoaders);

    // Each worker ends by itself when no link is left.
    const workerCount = Math.min(availableParallelism(), rows.length);
    for (let started = 0; started < workerCount; started++) spawnWorker('check', task, onUpdate);
  });
}

const PROGRESS_INTERVAL_MS = 250;

export function gradeInWorker(
  task: unknown,
  report: (update: GradingUpdate) => void,
  taskLoaders: readonly TaskLoader[],
): void {
  void gradeRemainingLinks(task as GradingTask, report, taskLoaders);
}

async function gradeRemainingLinks(
  task: GradingTask,
  report: (update: GradingUpdate) => void,
  taskLoaders: readonly TaskLoader[],
): Promise<void> {
  for (;;) {
    const position = Atomics.add(task.nextPosition, 0, 1);
    const link = task.links[position];
    if (link === undefined) return;

    const grade = await gradeLink(link, task, taskLoaders).catch((error: unknown) =>
      refuse(`Raftlight failed on this link: ${String(error)}`),
    );
    report({ position, grade });
  }
}

function refuse(failure: string): RowGrade {
  return { solved: false, task: null, score: null, maxScore: null, failure, warnings: [] };
}

async function gradeLink(
  text: string | null,
  { dueStep, strict }: ClassOptions,
  taskLoaders: readonly TaskLoader[],
): Promise<RowGrade> {
  if (text === null) return refuse('This line has no Raftlight link.');

  const loaded = await loadLinkArgument(text, TASK_LINK_PARTS, {}, taskLoaders);
  if (!loaded.ok) return refuse(loaded.error);

  const { scenario, link, warnings } = loaded.value;
  if (!link?.task)
    return refuse('This link is not to a task. Ask for the link from Hand in, or from Share in the task.');
  if (strict && warnings.length > 0) return refuse(warnings.join(' '));

  // The step that a student had open does not decide what is due.
  const grade = link.task.grade({ scenario, moment: link.moment, dueStep: dueStep ?? 'all' }, {});
  if (!grade.ok) return refuse(grade.error.join(' '));

  const { solved, task, score, maxScore, failure } = grade.value;
  return { solved, task, score, maxScore, failure, warnings: [...warnings, ...grade.value.warnings] };
}

/** A longer label shifts only its own row. */
const MAX_LABEL_WIDTH = 40;
const SCORE_WIDTH = '10 of 10'.length;

function getLabel({ label, line }: ClassRow): string {
  return label === '' ? `line ${line}` : label;
}

/** Chinese, Japanese and Korean characters take two columns of a terminal. */
function measureWidth(text: string): number {
  return text.length + (text.match(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/gu)?.length ?? 0);
}

function formatRow(row: ClassRow, { solved, task, score, maxScore, failure }: RowGrade, labelWidth: number): string {
  const label = getLabel(row);
  const padding = ' '.repeat(Math.max(0, labelWidth - measureWidth(label)));
  const points = (score === null ? '-' : `${score} of ${maxScore}`).padStart(SCORE_WIDTH);

  let result = `${solved ? 'SOLVED' : 'NOT SOLVED'} ${task}`;
  if (task === null) result = `NOT GRADED line ${row.line}`;
  return `${label}${padding}  ${points}  ${result}${failure === null ? '' : `: ${failure}`}`;
}
