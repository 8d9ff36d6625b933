import type { JobLoaders } from '#scheduler/background-job.ts';

/** @public Collected by src/features/job-worker.ts. */
export const JOBS: JobLoaders = {
  experiment: async () => (await import('./state/experiment-job.ts')).experimentJob,
};
