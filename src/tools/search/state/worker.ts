import { serveJobInWorker } from '../../../page/shared/background-job.ts';
import { runSearchInSlices } from './search-in-slices.ts';

serveJobInWorker(runSearchInSlices);
