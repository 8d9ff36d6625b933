import { availableParallelism } from 'node:os';
import { at } from '#base/assert.ts';
import { joinLines } from '#base/escape-controls.ts';
import { runToCompletion, runToCompletionAsync } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import { messages as labMessages } from '#features/build-raft/texts/en/index.ts';
import { englishTexts } from '#features/find-run/texts/english.ts';
import { CHECK_OPTIONS, checkSubcommand, MISSING_SEEDS, parseDueStep } from '#package/cli/check-command.ts';
import { measureWidth, padToWidth } from '#package/cli/columns.ts';
import { type CliIo, ExitCode, printDiagnostics, printResult } from '#package/cli/io.ts';
import { isLink } from '#package/cli/link-argument.ts';
import { checkOutputs, writeOutput } from '#package/cli/output.ts';
import { describeReadError } from '#package/cli/source.ts';
import { parseArguments, type Subcommand, UsageError } from '#package/cli/subcommand.ts';
import { interpreterPort } from '#scenario/code.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { formatGradeBook, isGradeBook } from './describe/grade-book.ts';
import { describeInputProblem, describeLayout, listInputNotes, listStepNotes } from './describe/input.ts';
import { createRowBuilder, formatStudent, type GradeRow, type GradingOptions } from './describe/rows.ts';
import { listAttempts, type OpenedSubmission, openSubmissions } from './model/attempts.ts';
import { createEmptyFolder, type InputFile, isSystemName } from './model/files.ts';
import { type Attempt, gradeAttempt, type Outcome } from './model/grade.ts';
import { GRADING_LIMITS } from './model/limits.ts';
import { readSubmissions } from './model/submissions.ts';
import { messages } from './texts/en/index.ts';

const texts = { ...englishTexts, ...messages };

const OPTIONS = { ...CHECK_OPTIONS, csv: { type: 'string' }, canvas: { type: 'boolean' } } as const;

/** Matches the arguments that name a scenario, which only `--seeds` can check. */
const NAMES_SCENARIO = /^(?:scene|bug):|\.raft$/i;

/** `raftlight check`, which with this feature also grades a class. */
export const checkClassSubcommand: Subcommand = {
  name: checkSubcommand.name,
  help: `${checkSubcommand.help}
    Without --seeds, it also grades a class: lists of names and links (text or CSV), programs, scenario files,
    folders and ZIP archives. It takes any number of them. All steps are due unless --step says otherwise.
    --csv OUT        saves the grades for a grade book, with the columns of the input
    --canvas         reads the files as an export of Canvas, and merges each student's files`,
  runInWorker: (task, report) => void gradeRemaining(task as GradingTask, report),
  parse: (argv, note) => {
    const { values, positionals } = parseArguments(argv, OPTIONS, () => undefined);
    const isOneLink = positionals.length === 1 && positionals.every(isLink) && values.csv === undefined;
    const namesScenario = positionals.some((path) => NAMES_SCENARIO.test(path));
    const isClass = values.seeds === undefined && values.code === undefined && !namesScenario && !isOneLink;

    const classOption = (['csv', 'canvas'] as const).find((name) => values[name] !== undefined);
    if (!isClass && classOption !== undefined)
      throw new UsageError(`--${classOption} is for grading a class, without --seeds or --code`);
    if (!isClass || positionals.length === 0) return checkSubcommand.parse(argv, note);

    parseArguments(argv, OPTIONS, note);
    const { strict = false, json = false, csv = null, canvas = false } = values;
    if (values['no-faults'] === true || values.out !== undefined)
      note('--no-faults and --out are not used without --seeds');
    if (json && csv === '-') throw new UsageError('--csv cannot be -, the standard output, together with --json');

    const dueStep = parseDueStep(values.step);
    if (dueStep !== null && dueStep > LAST_STEP)
      throw new UsageError(`--step: ${labMessages.build.noStep(String(dueStep), LAST_STEP)}`);
    return { file: null, execute: (io) => checkClass(positionals, { dueStep, strict, json, csv, canvas }, io) };
  },
};

interface ClassOptions extends GradingOptions {
  readonly json: boolean;
  /** A path, or - for the standard output. */
  readonly csv: string | null;
  readonly canvas: boolean;
}

const CANVAS_CHOICE = 'To merge each student’s files, add --canvas.';

async function checkClass(paths: readonly string[], options: ClassOptions, io: CliIo): Promise<ExitCode> {
  const { json, csv } = options;
  const refuse = (...lines: readonly string[]): ExitCode => {
    printDiagnostics(lines, io);
    return ExitCode.badInput;
  };

  const listed = listInputFiles(paths, io);
  if (!listed.ok) return refuse(listed.error, MISSING_SEEDS);

  const files = listed.value.filter((file) => !isEarlierOutput(file, csv, io));
  const inputPaths = files.map(({ path }) => path);
  checkOutputs([{ option: '--csv', path: csv }], inputPaths, io);

  const read = await runToCompletionAsync(readSubmissions(files, options.canvas));
  if (!read.ok) return refuse(describeInputProblem(read.error, texts));

  await interpreterPort.load();
  const submissions = await runToCompletionAsync(openSubmissions(read.value.submissions, deflateCompression));
  const buildRows = createRowBuilder(submissions, options, texts);
  if (isPlainScenario(submissions))
    return refuse(buildRows(at(submissions, 0), new Map())?.[0]?.failure ?? '', MISSING_SEEDS);

  const notes = [
    ...listInputNotes(read.value, CANVAS_CHOICE, texts),
    ...listStepNotes(submissions, options.dueStep, texts),
  ];
  printDiagnostics(json ? notes : [describeLayout(read.value, texts), ...notes], io, 'note');

  const nameWidth = Math.min(MAX_NAME_WIDTH, Math.max(...submissions.map((each) => measureWidth(formatStudent(each)))));
  const rows: GradeRow[] = [];
  let printedCount = 0;

  await gradeAll(listAttempts(submissions), options.dueStep ?? LAST_STEP, io, (outcomes) => {
    for (; printedCount < submissions.length; printedCount++) {
      const finished = buildRows(at(submissions, printedCount), outcomes);
      if (finished === null) return;

      rows.push(...finished);
      if (!json) for (const row of finished) printRow(row, nameWidth, csv, io);
    }
  });

  const solvedCount = rows.filter(({ solved }) => solved).length;
  const solved = solvedCount === rows.length;
  const { layout, attachments } = read.value;
  const skipped = [...read.value.skipped, ...attachments.map((file) => ({ file, line: null }))];
  const report = { step: options.dueStep, layout, solved, rows: rows.map(rowToJson), skipped, notes };
  printResult(json ? JSON.stringify(report, null, 2) : texts.grading.summary(solvedCount, rows.length), [csv], io);

  if (csv !== null) writeOutput('--csv', csv, formatGradeBook(rows, ',', texts), io);
  return solved ? ExitCode.ok : ExitCode.unsolved;
}

/** Whether a file in an input folder is the target of `--csv`, and holds the grades of an earlier run. */
function isEarlierOutput({ path, isNested }: InputFile, csv: string | null, io: CliIo): boolean {
  try {
    const isTarget = isNested && csv !== null && io.identify(path) !== null && io.identify(path) === io.identify(csv);
    return isTarget && isGradeBook(new TextDecoder().decode(io.read(path, GRADING_LIMITS.totalBytes)), texts);
  } catch {
    return false;
  }
}

/** Whether the input is a single scenario without a program. Whoever checks one has probably forgotten `--seeds`. */
function isPlainScenario(submissions: readonly OpenedSubmission[]): boolean {
  const [item, ...more] = submissions.flatMap(({ items }) => items);
  return submissions.length === 1 && more.length === 0 && item?.handedIn.kind === 'scenario' && !item.opened.ok;
}

/** Lists the arguments' files, with those in their folders. A link is a file of its own. */
function listInputFiles(paths: readonly string[], io: CliIo): Result<InputFile[], string> {
  const files: InputFile[] = [];

  const add = (path: string, isNested: boolean): void => {
    const info = io.inspect(path);
    const isHidden = isNested && isSystemName(path.slice(path.lastIndexOf('/') + 1));
    if (info.names === null || isHidden) {
      files.push({ path, size: info.size, isNested, read: () => io.read(path, GRADING_LIMITS.totalBytes) });
      return;
    }
    if (isNested && info.names.every(isSystemName)) files.push(createEmptyFolder(path));
    for (const name of info.names) if (files.length <= GRADING_LIMITS.rows) add(`${path}/${name}`, true);
  };

  for (const [position, argument] of paths.entries()) {
    if (isLink(argument)) {
      const bytes = new TextEncoder().encode(argument);
      files.push({ path: `link ${position + 1}`, size: bytes.length, isNested: false, read: () => bytes });
      continue;
    }

    try {
      add(toForwardSlashes(argument).replace(/(?<=.)\/+$/, ''), false);
    } catch (error) {
      return fail(`${argument}: ${describeReadError(error)}`);
    }
  }
  return ok(files);
}

function toForwardSlashes(path: string): string {
  return process.platform === 'win32' ? path.replaceAll('\\', '/') : path;
}

interface GradingTask {
  readonly attempts: readonly Attempt[];
  readonly dueStep: number;
  /** The position of the next attempt to grade, in memory that all threads share. Attempts differ widely in their cost. */
  readonly nextPosition: Int32Array;
}

interface GradingUpdate {
  readonly position: number;
  readonly outcome: Outcome;
}

const PROGRESS_INTERVAL_MS = 250;

/** Grades on all cores. Calls `onProgress` at the start, and after each outcome. */
function gradeAll(
  attempts: readonly Attempt[],
  dueStep: number,
  { spawnWorker, progress }: CliIo,
  onProgress: (outcomes: ReadonlyMap<Attempt, Outcome>) => void,
): Promise<void> {
  const outcomes = new Map<Attempt, Outcome>();
  onProgress(outcomes);
  if (attempts.length === 0) return Promise.resolve();

  const nextPosition = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const task: GradingTask = { attempts, dueStep, nextPosition };

  // Printing a row clears the progress line, and the last step of the lab takes seconds, so a timer redraws it.
  const showProgress = (): void => progress?.(`Graded ${outcomes.size} of ${attempts.length}. Ctrl+C stops it.`);
  const timer = setInterval(showProgress, PROGRESS_INTERVAL_MS);

  return new Promise((resolve) => {
    const onUpdate = (update: unknown): void => {
      const { position, outcome } = update as GradingUpdate;
      outcomes.set(at(attempts, position), outcome);
      onProgress(outcomes);
      showProgress();
      if (outcomes.size < attempts.length) return;

      clearInterval(timer);
      resolve();
    };

    if (spawnWorker === undefined) return void gradeRemaining(task, onUpdate);

    // Each worker ends by itself when no attempt is left.
    const workerCount = Math.min(availableParallelism(), attempts.length);
    for (let started = 0; started < workerCount; started++) spawnWorker(checkSubcommand.name, task, onUpdate);
  });
}

async function gradeRemaining(task: GradingTask, report: (update: GradingUpdate) => void): Promise<void> {
  await interpreterPort.load();
  for (;;) {
    const position = Atomics.add(task.nextPosition, 0, 1);
    const attempt = task.attempts[position];
    if (attempt === undefined) return;
    report({ position, outcome: runToCompletion(gradeAttempt(attempt, task.dueStep)) });
  }
}

function rowToJson({ submission, solved, task, score, maxScore, failure, warnings }: GradeRow): object {
  const { name, id, file, row } = submission;
  return {
    line: row?.line ?? 1,
    label: row?.label ?? name,
    name,
    id,
    file,
    solved,
    task,
    score,
    maxScore,
    failure,
    warnings,
  };
}

/** The maximum width of the column of names. A longer name shifts only its own row. */
const MAX_NAME_WIDTH = 40;
const SCORE_WIDTH = '10 of 10'.length;

function printRow(row: GradeRow, nameWidth: number, csv: string | null, io: CliIo): void {
  const { submission, solved, task, score, maxScore, failure, warnings } = row;
  const name = padToWidth(formatStudent(submission), nameWidth);
  const points = (score === null ? '-' : `${score} of ${maxScore}`).padStart(SCORE_WIDTH);
  const place = submission.row === null ? submission.file : `${submission.file}:${submission.row.line}`;

  const result = task === null ? `NOT GRADED ${place}` : `${solved ? 'SOLVED' : 'NOT SOLVED'} ${task}`;
  printResult(joinLines([`${name}  ${points}  ${result}${failure === null ? '' : `: ${failure}`}`]), [csv], io);
  printDiagnostics(
    warnings.map((warning) => `${place}: ${warning}`),
    io,
    'warning',
  );
}
