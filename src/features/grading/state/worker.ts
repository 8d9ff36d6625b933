import { provideInterpreter } from '#languages/ports.ts';
import { serveJobInWorker } from '#scheduler/background-job.ts';
import { gradingJob } from './job.ts';

provideInterpreter();
serveJobInWorker(gradingJob);
