import { serveJobInWorker } from '../../../page/shared/background-job.ts';
import { readAndTell } from './incident.ts';

serveJobInWorker(readAndTell);
