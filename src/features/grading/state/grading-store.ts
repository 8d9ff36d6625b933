import { at } from '#base/assert.ts';
import { clamp } from '#base/clamp.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import { assignmentStore } from '#features/build-raft/state/assignment.ts';
import { createPageStore, watchStore } from '#page/store/page-store.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { interpreterPort } from '#scenario/code.ts';
import { startBackgroundJob } from '#scheduler/background-job.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { getPageSignal, pageState } from '#scheduler/page-lifetime.ts';
import { runJob } from '#scheduler/run-job.ts';
import type { Outcomes } from '../describe/rows.ts';
import { listAttempts, type OpenedSubmission, openSubmissions } from '../model/attempts.ts';
import type { InputFile } from '../model/files.ts';
import type { Attempt } from '../model/grade.ts';
import { type ClassSubmissions, type InputProblem, readSubmissions } from '../model/submissions.ts';
import type { GradingJobTask, GradingJobUpdate } from './job.ts';

/** The class that is being graded. It is kept in memory only, and outlasts a look at one student's work. */

export interface ClassState {
  readonly phase: 'grading' | 'cancelled' | 'done';
  /** One for each time that the user has chosen or dropped files. */
  readonly inputs: readonly (ClassSubmissions & { readonly files: readonly InputFile[] })[];
  readonly submissions: readonly OpenedSubmission[];
  readonly outcomes: Outcomes;
  /** Whether these grades have been saved as a file. */
  readonly isSaved?: boolean;
}

interface GradingState {
  readonly graded: ClassState | null;
  /** How many choices of files are being read. */
  readonly readingCount: number;
  /** Why the latest choice has added nothing. */
  readonly problem: InputProblem | null;
  /** Whether the lecturer has said that the files are an export of Canvas. */
  readonly isCanvas: boolean;
}

export const gradingStore = createPageStore<GradingState>(() => ({
  graded: null,
  readingCount: 0,
  problem: null,
  isCanvas: false,
}));

const controllers = pageState(() => ({ reading: new AbortController(), grading: new AbortController() }));

/** Stops the reading or grading that is under way, and returns the signal of the next. */
function restart(activity: 'reading' | 'grading'): AbortSignal {
  controllers()[activity].abort();
  controllers()[activity] = new AbortController();
  return controllers()[activity].signal;
}

/** Reads the files and adds their rows to the table. */
export async function gradeFiles(listing: Promise<readonly InputFile[]>): Promise<void> {
  const { signal } = controllers().reading;
  gradingStore.setState(({ readingCount }) => ({ readingCount: readingCount + 1, problem: null }));

  try {
    const [files] = await Promise.all([listing, loadWithRetry('rest', interpreterPort.load)]);
    const read = await runJob(readSubmissions(files, gradingStore.getState().isCanvas), { signal });
    if (read?.ok === false) gradingStore.setState({ problem: read.error });
    if (read?.ok !== true) return;

    const added = await runJob(openSubmissions(read.value.submissions, deflateCompression), { signal });
    if (added === undefined) return;

    const { inputs = [], submissions = [], outcomes = new Map() } = gradingStore.getState().graded ?? {};
    gradeRest({
      phase: 'grading',
      inputs: [...inputs, { ...read.value, files }],
      submissions: [...submissions, ...added],
      outcomes,
    });
  } finally {
    gradingStore.setState(({ readingCount }) => ({ readingCount: readingCount - 1 }));
  }
}

/** Reads all files again, with or without merging them as Canvas names them. */
export async function setCanvas(isCanvas: boolean): Promise<void> {
  const { inputs = [] } = gradingStore.getState().graded ?? {};
  const signal = restart('reading');
  restart('grading');
  gradingStore.setState({ graded: null, isCanvas });

  for (const { files } of inputs) if (!signal.aborted) await gradeFiles(Promise.resolve(files));
}

export function cancelReading(): void {
  restart('reading');
}

export function cancelGrading(): void {
  restart('grading');
  gradingStore.setState(({ graded }) => ({ graded: graded && { ...graded, phase: 'cancelled' } }));
}

export function markGradesSaved(): void {
  gradingStore.setState(({ graded }) => ({ graded: graded && { ...graded, isSaved: true } }));
}

export function clearGrades(): void {
  gradingStore.setState({ graded: null, problem: null, isCanvas: false });
}

/** The most workers that grade at once. One core is left to the page. */
const MAX_WORKERS = 4;

/** Grades the attempts that have no outcome yet. */
export function gradeRest(state: ClassState): void {
  const signal = restart('grading');
  const outcomes = new Map(state.outcomes);
  const all = listAttempts(state.submissions);
  const remaining = all.filter((attempt) => !outcomes.has(attempt));

  const publish = (): void => {
    const isDone = outcomes.size === all.length;
    const phase = isDone ? 'done' : 'grading';
    gradingStore.setState({ graded: { ...state, phase, outcomes: new Map(outcomes), isSaved: false } });
    if (isDone) restart('grading');
  };

  const startWorker = (attempts: readonly Attempt[]): void => {
    const task = { attempts, dueStep: assignmentStore.getState().dueStep ?? LAST_STEP };
    const loadJob = async () => (await loadWithRetry('rest', () => import('./job.ts'))).gradingJob;
    const job = startBackgroundJob<GradingJobTask, GradingJobUpdate>('grading', loadJob, task, (update) => {
      if (update === null) return;
      outcomes.set(at(attempts, update.position), update.outcome);
      publish();
    });
    signal.addEventListener('abort', job.stop);
  };

  const workerCount = Math.min(clamp(navigator.hardwareConcurrency - 1, 1, MAX_WORKERS), remaining.length);
  for (let worker = 0; worker < workerCount; worker++)
    startWorker(remaining.filter((_, position) => position % workerCount === worker));
  publish();
}

function confirmLeaving(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

// The grades are in memory only, so the browser asks before it discards them.
watchStore(gradingStore, () => {
  const { graded } = gradingStore.getState();
  if (graded === null || graded.isSaved === true) removeEventListener('beforeunload', confirmLeaving);
  else addEventListener('beforeunload', confirmLeaving, { signal: getPageSignal() });
});

// Scores are always of the step that is shown as due.
watchStore(assignmentStore, () => {
  const { graded } = gradingStore.getState();
  if (graded !== null) gradeRest({ ...graded, outcomes: new Map() });
});
