import { serveJobInWorker } from '../../../runner/background-job.ts';
import { logAnalysisJob } from './analyze-logs.ts';

serveJobInWorker(logAnalysisJob);
