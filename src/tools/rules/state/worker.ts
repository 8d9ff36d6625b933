import { serveJobInWorker } from '../../../runner/background-job.ts';
import { verdictJob } from './verdict-job.ts';

serveJobInWorker(verdictJob);
