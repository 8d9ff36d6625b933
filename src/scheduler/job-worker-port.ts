import { createPort } from '#base/lazy-module.ts';

/** The worker that has the jobs of all features. It runs the job whose name it is given. */
export const jobWorkerPort = createPort<{ readonly default: new (options: { name: string }) => Worker }>('job worker');
