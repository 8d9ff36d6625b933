import { serveJobInWorker } from '../../../page/shared/background-job.ts';
import { searchInSlices } from './search-in-slices.ts';

serveJobInWorker(searchInSlices);
