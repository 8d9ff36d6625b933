import { at } from '#base/assert.ts';
import { clamp } from '#base/clamp.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import { assignmentStore } from '#features/build-raft/state/assignment.ts';
import { createPageStore, watchStore } from '#page/store/page-store.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { interpreterPort } from '#scenario/code.ts';
import { startBackgroundJob } from '#scheduler/background-job.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { runWork } from '#scheduler/run-work.ts';
import type { Outcomes } from '../describe/rows.ts';
import { listAttempts, type OpenedSubmission, openSubmissions } from '../model/attempts.ts';
import type { InputFile } from '../model/files.ts';
import type { Attempt } from '../model/grade.ts';
import { type ClassSubmissions, type InputProblem, readSubmissions } from '../model/submissions.ts';
import type { GradingJobTask, GradingJobUpdate } from './job.ts';

/** The class that is being graded. It is kept in memory only, and outlasts a look at one student's work. */

export interface ClassState {
  readonly phase: 'grading' | 'cancelled' | 'done';
  readonly input: ClassSubmissions;
  readonly submissions: readonly OpenedSubmission[];
  readonly outcomes: Outcomes;
}

type GradingState =
  | { readonly phase: 'empty' | 'reading' }
  | { readonly phase: 'refused'; readonly problem: InputProblem }
  | ClassState;

export const gradingStore = createPageStore<GradingState>(() => ({ phase: 'empty' }));

const current = pageState(() => ({ controller: new AbortController() }));

/** Stops the reading or grading that is under way, and returns the signal of the next. */
function restart(): AbortSignal {
  current().controller.abort();
  current().controller = new AbortController();
  return current().controller.signal;
}

/** Reads the files and grades them, in place of the previous class. */
export async function gradeFiles(listing: Promise<readonly InputFile[]>): Promise<void> {
  const signal = restart();
  gradingStore.setState({ phase: 'reading' }, true);

  const [files] = await Promise.all([listing, loadWithRetry('rest', interpreterPort.load)]);
  const read = await runWork(readSubmissions(files), { signal });
  if (read === undefined) return;
  if (!read.ok) {
    gradingStore.setState({ phase: 'refused', problem: read.error }, true);
    return;
  }

  const submissions = await runWork(openSubmissions(read.value.submissions, deflateCompression), { signal });
  if (submissions !== undefined) gradeRest({ phase: 'grading', input: read.value, submissions, outcomes: new Map() });
}

export function cancelGrading(): void {
  restart();
  const state = gradingStore.getState();
  gradingStore.setState('outcomes' in state ? { ...state, phase: 'cancelled' } : { phase: 'empty' }, true);
}

/** One core is left to the page. */
const MAX_WORKERS = 4;

/** Grades the attempts that have no outcome yet. */
export function gradeRest(state: ClassState): void {
  const signal = restart();
  const outcomes = new Map(state.outcomes);
  const all = listAttempts(state.submissions);
  const remaining = all.filter((attempt) => !outcomes.has(attempt));

  const publish = (): void => {
    const isDone = outcomes.size === all.length;
    gradingStore.setState({ ...state, phase: isDone ? 'done' : 'grading', outcomes: new Map(outcomes) }, true);
    if (isDone) restart();
  };

  const startWorker = (attempts: readonly Attempt[]): void => {
    const task = { attempts, dueStep: assignmentStore.getState().dueStep ?? LAST_STEP };
    const loadJob = async () => (await loadWithRetry('rest', () => import('./job.ts'))).gradingJob;
    const job = startBackgroundJob<GradingJobTask, GradingJobUpdate>(
      import('./worker.ts?worker&inline'),
      loadJob,
      task,
      (update) => {
        if (update === null) return;
        outcomes.set(at(attempts, update.position), update.outcome);
        publish();
      },
    );
    signal.addEventListener('abort', job.stop);
  };

  const workerCount = Math.min(clamp(navigator.hardwareConcurrency - 1, 1, MAX_WORKERS), remaining.length);
  for (let worker = 0; worker < workerCount; worker++)
    startWorker(remaining.filter((_, position) => position % workerCount === worker));
  publish();
}

// Scores are always of the step that is shown as due.
watchStore(assignmentStore, () => {
  const state = gradingStore.getState();
  if ('outcomes' in state) gradeRest({ ...state, outcomes: new Map() });
});
