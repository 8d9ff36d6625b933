import { withProgress } from '#base/job.ts';
import { interpreterPort } from '#scenario/code.ts';
import type { BackgroundJob } from '#scheduler/background-job.ts';
import { type Attempt, gradeAttempt, type Outcome } from '../model/grade.ts';

export interface GradingJobTask {
  readonly attempts: readonly Attempt[];
  readonly dueStep: number;
}

/** The outcome of the attempt at a position of the task. Null only shows that the job is at work. */
export type GradingJobUpdate = { readonly position: number; readonly outcome: Outcome } | null;

/** The background job that grades attempts in order. */
export const gradingJob: BackgroundJob<GradingJobTask, GradingJobUpdate> = async function* (
  { attempts, dueStep },
  send,
) {
  await interpreterPort.load();

  for (const [position, attempt] of attempts.entries()) {
    const outcome = yield* withProgress(gradeAttempt(attempt, dueStep), () => buildNoUpdate);
    send({ position, outcome });
  }
  return buildNoUpdate;
};

const buildNoUpdate = (): null => null;
