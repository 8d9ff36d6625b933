import { serveJobInWorker } from '../../../page/shared/background-job.ts';
import { playInSlices } from './play-in-slices.ts';

serveJobInWorker(playInSlices);
