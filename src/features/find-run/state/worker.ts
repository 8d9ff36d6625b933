import { serveJobInWorker } from '#scheduler/background-job.ts';
import { searchJob } from './search-job.ts';

serveJobInWorker(searchJob);
