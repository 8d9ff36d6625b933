import { at } from '#base/assert.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import { labels as labLabels } from '#features/build-raft/texts/en/labels.ts';
import { describeFinding, describeObservedDeviation } from '#features/find-run/describe/code-finding.ts';
import { MAX_JUDGING_STEPS } from '#features/find-run/model/code/step-allowance.ts';
import type { WholeAttempt } from '#features/practise/model/judge.ts';
import { describeCodeProblem } from '#texts/describe/edits.ts';
import { describeLinkMistakes } from '#texts/describe/problems.ts';
import { type ItemProblem, listAttempts, type OpenedItem, type OpenedSubmission } from '../model/attempts.ts';
import type { Attempt, DeviationAtLine, LabOutcome, Outcome, TaskOutcome } from '../model/grade.ts';
import type { HandedIn } from '../model/submissions.ts';
import type { GradingTexts } from '../texts/index.ts';

/** Turns the outcomes of a class into rows: one for each submission and task. The page and `check` both show these. */

/** The `task` of the lab's rows, in every language. */
export const LAB_TASK = labLabels.title;

export interface GradingOptions {
  /** Null if the lecturer has not chosen one, so that all steps are due. */
  readonly dueStep: number | null;
  /** Whether a link with a part that cannot be read is not graded. */
  readonly strict: boolean;
}

/** The task and the scores are null if nothing can be graded. */
interface Grade {
  readonly solved: boolean;
  readonly task: string | null;
  readonly score: number | null;
  readonly maxScore: number | null;
  readonly failure: string | null;
  readonly warnings: readonly string[];
}

export interface GradeRow extends Grade {
  /** Its `file` is the one that the row is about. */
  readonly submission: OpenedSubmission;
  /** What the score is of. Null if the row has no score. */
  readonly work: { readonly handedIn: HandedIn; readonly attempt: Attempt } | null;
}

export type Outcomes = ReadonlyMap<Attempt, Outcome>;

/** Returns a function that gives the rows of a submission, or null while one of its attempts has no outcome. */
export function createRowBuilder(all: readonly OpenedSubmission[], options: GradingOptions, texts: GradingTexts) {
  const nameCounts = countNames(all);
  const expectsLab = options.dueStep !== null || listAttempts(all).some(({ kind }) => kind === 'lab');

  return (submission: OpenedSubmission, outcomes: Outcomes): GradeRow[] | null => {
    const graded: GradeRow[] = [];
    for (const { handedIn, opened } of submission.items) {
      const withFile = { ...submission, file: handedIn.file };
      if (!opened.ok) {
        graded.push({
          ...refuse(describeItemProblem(opened.error, handedIn, texts)),
          submission: withFile,
          work: null,
        });
        continue;
      }

      const { attempt } = opened.value;
      const outcome = outcomes.get(attempt);
      if (outcome === undefined) return null;

      const grade = describeOutcome(opened.value, outcome, options, texts);
      const row = { ...grade, submission: withFile, work: grade.task === null ? null : { handedIn, attempt } };
      const signOff = handedIn.kind === 'program' ? (handedIn.signOff ?? null) : null;
      graded.push(signOff === null ? row : addWarnings(row, texts.grading.skippedSignOff(signOff)));
    }

    return mergeByTask(submission, graded, texts).map((row) => {
      if (row.task === null) return row;

      const warnings: string[] = [];
      const count = nameCounts.get(getNameKey(submission, row.task)) ?? 0;
      if (count > 1) warnings.push(texts.grading.repeatedName(count));
      if (expectsLab && row.task !== LAB_TASK) warnings.push(texts.grading.notTheLab(row.task));
      return addWarnings(row, ...warnings);
    });
  };
}

/** Returns the name with the platform's ID or the list's file, which tell students of the same name apart. */
export function formatStudent({ name, id, row }: OpenedSubmission): string {
  const detail = id ?? row?.origin ?? name;
  return detail === name ? name : `${name} (${detail})`;
}

function getTask(attempt: Attempt): string {
  return attempt.kind === 'lab' ? LAB_TASK : attempt.task.name;
}

function getNameKey({ name, id }: OpenedSubmission, task: string): string {
  return `${task}\n${id}\n${name.toLowerCase()}`;
}

/** Counts the submissions for each name and task. */
function countNames(all: readonly OpenedSubmission[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const submission of all) {
    const tasks = submission.items.flatMap(({ opened }) => (opened.ok ? getTask(opened.value.attempt) : []));
    for (const task of new Set(tasks))
      counts.set(getNameKey(submission, task), (counts.get(getNameKey(submission, task)) ?? 0) + 1);
  }
  return counts;
}

/** Keeps the best attempt at each task. An item that cannot be graded has no task, so it becomes a warning. */
function mergeByTask(submission: OpenedSubmission, graded: readonly GradeRow[], texts: GradingTexts): GradeRow[] {
  const { grading } = texts;
  const rows: GradeRow[] = [];

  for (const task of new Set(graded.flatMap((row) => row.task ?? []))) {
    const attempts = graded.filter((row) => row.task === task);
    const best = at(
      attempts.toSorted((a, b) => (b.score ?? 0) - (a.score ?? 0)),
      0,
    );
    rows.push(attempts.length > 1 ? addWarnings(best, grading.bestCounts(attempts.length)) : best);
  }

  const refused = graded.filter(({ task }) => task === null);
  const first = rows.shift() ?? refused.shift() ?? { ...refuse(grading.noLink), submission, work: null };
  return [addWarnings(first, ...refused.map(({ failure }) => grading.alsoHandedIn(failure ?? ''))), ...rows];
}

function addWarnings(row: GradeRow, ...warnings: readonly string[]): GradeRow {
  return { ...row, warnings: [...row.warnings, ...warnings] };
}

function refuse(failure: string): Grade {
  return { solved: false, task: null, score: null, maxScore: null, failure, warnings: [] };
}

function describeItemProblem(problem: ItemProblem, { file, kind }: HandedIn, texts: GradingTexts): string {
  const { grading, links } = texts;
  const fileName = file.split('/').findLast((part) => part !== '') ?? file;

  switch (problem.kind) {
    case 'noCode':
      return kind === 'link' ? grading.linkWithoutCode : grading.fileWithoutCode(fileName);
    case 'noTask':
      return grading.noTask;
    case 'badProgram':
      return grading.badProgram(problem.problem.line, describeCodeProblem(problem.problem, texts));
    case 'badLink': {
      const { kind: linkProblem, message } = problem.problem;
      const isTranslated = linkProblem !== 'scenario' && linkProblem !== 'noScene' && linkProblem !== 'foreign';
      return isTranslated ? links.problems[linkProblem] : message;
    }
    case 'other':
      return kind === 'link' ? problem.message : `${fileName}: ${problem.message}`;
    default:
      return grading.fileProblems[problem.kind](fileName);
  }
}

function describeOutcome(item: OpenedItem, outcome: Outcome, options: GradingOptions, texts: GradingTexts): Grade {
  const { attempt, slips, hasDamagedScreen } = item;
  if (outcome.kind === 'error') return refuse(texts.grading.internalError(outcome.message));

  const aboutLink: string[] = [];
  if (slips.length > 0) aboutLink.push(describeLinkMistakes(slips, texts));
  if (hasDamagedScreen) aboutLink.push(texts.links.badScreen);
  if (outcome.kind === 'task' && outcome.mismatch !== null)
    aboutLink.push(texts.links.differs[outcome.mismatch.cause](outcome.mismatch.step));
  if (options.strict && aboutLink.length > 0) return refuse(aboutLink.join(texts.betweenSentences));

  let grade: Grade;
  if (outcome.kind === 'lab') grade = describeLabOutcome(outcome, options.dueStep ?? LAST_STEP, texts);
  else if (attempt.kind === 'task') grade = describeTaskOutcome(attempt, outcome, texts);
  else throw new Error('a program has the outcome of a task');
  return { ...grade, warnings: [...aboutLink, ...grade.warnings] };
}

function describeLabOutcome(outcome: LabOutcome, dueStep: number, texts: GradingTexts): Grade {
  const { grading, codeVerdict } = texts;
  const { passedStep, isTooCostly, finding, fault } = outcome;
  if (isTooCostly) return refuse(grading.noVerdict(passedStep + 1, codeVerdict.tooCostly(MAX_JUDGING_STEPS)));

  const sentences = [grading.stepFails(passedStep + 1)];
  if (finding !== null) sentences.push(describeFinding(finding, texts));
  if (fault !== null) sentences.push(describeAtLine(fault, texts));

  const solved = passedStep >= dueStep;
  return {
    solved,
    task: LAB_TASK,
    score: passedStep,
    maxScore: dueStep,
    failure: solved ? null : sentences.join(texts.betweenSentences),
    warnings: outcome.warnings.map((warning) => describeAtLine(warning, texts)),
  };
}

function describeAtLine(deviation: DeviationAtLine, texts: GradingTexts): string {
  const sentence = describeObservedDeviation(deviation, texts);
  return deviation.line === null ? sentence : texts.grading.atLine(deviation.line, sentence);
}

function describeTaskOutcome(
  { task }: WholeAttempt,
  { state, moveCount }: TaskOutcome,
  { grading }: GradingTexts,
): Grade {
  const failures = {
    solved: null,
    open: grading.goalNotReached,
    tooMany: grading.tooManyMoves(moveCount, task.acts),
    forbidden: grading.forbiddenMove,
  };
  const solved = state === 'solved';
  return { solved, task: task.name, score: Number(solved), maxScore: 1, failure: failures[state], warnings: [] };
}
