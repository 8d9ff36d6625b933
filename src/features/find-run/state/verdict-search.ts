import { loadWithRetry, useLoadFailures } from '#page/store/resource-loading.ts';
import { type BackgroundJob, type BackgroundJobHandle, startBackgroundJob } from '#scheduler/background-job.ts';
import type { VerdictTask, VerdictUpdate } from './verdict-job.ts';

async function loadVerdictJob(): Promise<BackgroundJob<VerdictTask, VerdictUpdate>> {
  return (await import('./verdict-job.ts')).verdictJob;
}

/** Whether neither the worker nor its fallback on the main thread has loaded, and the page is retrying. */
export function useIsVerdictSearchMissing(): boolean {
  return useLoadFailures(({ resources }) => resources.has(loadVerdictJob));
}

/** Starts the random search for a verdict in a worker. Its updates are of the task's kind. */
export function startVerdictSearch<Task extends VerdictTask>(
  task: Task,
  report: (update: VerdictUpdate<Task>) => void,
): BackgroundJobHandle {
  return startBackgroundJob<VerdictTask, VerdictUpdate>(
    'verdict',
    () => loadWithRetry('rest', loadVerdictJob),
    task,
    report as (update: unknown) => void,
  );
}
