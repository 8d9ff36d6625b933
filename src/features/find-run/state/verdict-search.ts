import { type BackgroundJobHandle, startBackgroundJob } from '#scheduler/background-job.ts';
import type { VerdictTask, VerdictUpdate } from './verdict-job.ts';

/** Starts the random search for a verdict in a worker. Its updates are of the task's kind. */
export function startVerdictSearch<Task extends VerdictTask>(
  task: Task,
  report: (update: VerdictUpdate<Task>) => void,
): BackgroundJobHandle {
  return startBackgroundJob<VerdictTask, VerdictUpdate>(
    import('./verdict-worker.ts?worker&inline'),
    async () => (await import('./verdict-job.ts')).verdictJob,
    task,
    report as (update: unknown) => void,
  );
}
