import { provideInterpreter } from '#languages/ports.ts';
import { serveJobInWorker } from '#scheduler/background-job.ts';
import { verdictJob } from './verdict-job.ts';

provideInterpreter();
serveJobInWorker(verdictJob);
