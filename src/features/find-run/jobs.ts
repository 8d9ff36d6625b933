import type { JobLoaders } from '#scheduler/background-job.ts';

/** @public Collected by src/features/job-worker.ts. */
export const JOBS: JobLoaders = {
  search: async () => (await import('./state/search-job.ts')).searchJob,
  verdict: async () => (await import('./state/verdict-job.ts')).verdictJob,
};
