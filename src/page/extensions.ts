import { jobWorkerPort } from '#scheduler/job-worker-port.ts';
import type { Feature } from './store/feature.ts';

/** Everything that the page has beyond the core. No other file of the core imports from above it. */

export { providePagePorts } from '#languages/page-ports.ts';

export async function loadFeatures(): Promise<readonly Feature[]> {
  jobWorkerPort.provide(() => import('#features/job-worker.ts?worker&inline'));
  return (await import('#features/list.ts')).FEATURES;
}
