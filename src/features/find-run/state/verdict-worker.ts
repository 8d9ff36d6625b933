import { serveJobInWorker } from '#scheduler/background-job.ts';
import { verdictJob } from './verdict-job.ts';

serveJobInWorker(verdictJob);
