import type { JobLoaders } from '#scheduler/background-job.ts';

/** @public Collected by src/features/job-worker.ts. */
export const JOBS: JobLoaders = {
  grading: async () => (await import('./state/job.ts')).gradingJob,
};
