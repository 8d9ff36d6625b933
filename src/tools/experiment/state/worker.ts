import { serveJobInWorker } from '../../../page/shared/background-job.ts';
import { runExperimentInSlices } from './run-in-slices.ts';

serveJobInWorker(runExperimentInSlices);
