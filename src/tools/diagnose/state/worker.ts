import { serveJobInWorker } from '../../../page/shared/background-job.ts';
import { runLogAnalysisTask } from './analyze-logs.ts';

serveJobInWorker(runLogAnalysisTask);
