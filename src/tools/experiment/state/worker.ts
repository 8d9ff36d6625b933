import { serveJobInWorker } from '../../../runner/background-job.ts';
import { experimentJob } from './experiment-job.ts';

serveJobInWorker(experimentJob);
