import { serveJobInWorker } from '#scheduler/background-job.ts';
import { experimentJob } from './experiment-job.ts';

serveJobInWorker(experimentJob);
