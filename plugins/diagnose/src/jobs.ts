import type { JobLoaders } from '#scheduler/background-job.ts';

/** @public Collected by src/features/job-worker.ts. */
export const JOBS: JobLoaders = {
  logs: async () => (await import('./state/analyze-logs.ts')).logAnalysisJob,
};
