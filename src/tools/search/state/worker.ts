import { serveJobInWorker } from '../../../runner/background-job.ts';
import { searchJob } from './search-job.ts';

serveJobInWorker(searchJob);
