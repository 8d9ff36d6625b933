import { provideInterpreter } from '#languages/ports.ts';
import { type JobLoaders, serveJobsInWorker } from '#scheduler/background-job.ts';

/** The entry point of every worker. All jobs share one bundle, which therefore has only one copy of the engine. */

const JOBS_BY_FEATURE = import.meta.glob<JobLoaders>(['./*/jobs.ts', '../../plugins/*/src/jobs.ts'], {
  eager: true,
  import: 'JOBS',
});

provideInterpreter();
serveJobsInWorker(Object.fromEntries(Object.values(JOBS_BY_FEATURE).flatMap((jobs) => Object.entries(jobs))));
