import { serveJobInWorker } from '#scheduler/background-job.ts';
import { logAnalysisJob } from './analyze-logs.ts';

serveJobInWorker(logAnalysisJob);
