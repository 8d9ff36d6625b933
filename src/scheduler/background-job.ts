import { assert } from '#base/assert.ts';
import type { AsyncJob, Job } from '#base/job.ts';
import { jobWorkerPort } from './job-worker-port.ts';
import { onPageEnd } from './page-lifetime.ts';
import { delay, runJob } from './run-job.ts';

/** Builds an update. It is called only for updates that are sent. `spentMs` is the job's running time, without pauses. */
export type UpdateBuilder<Update> = (spentMs: number) => Update;

/**
 * Long work that can run in a worker, so the task and the updates must be plain data. The update that it returns is
 * always sent, and those that it yields only about ten times a second. `send` is for others that must not be skipped.
 */
export type BackgroundJob<Task, Update> = (
  task: Task,
  send: (update: Update) => void,
) => Job<UpdateBuilder<Update>, UpdateBuilder<Update>> | AsyncJob<UpdateBuilder<Update>, UpdateBuilder<Update>>;

/** A feature's jobs by name, which its `jobs.ts` exports as `JOBS`. */
export type JobLoaders = Readonly<Record<string, () => Promise<BackgroundJob<never, unknown>>>>;

/** Controls a running background job. */
export interface BackgroundJobHandle {
  readonly stop: () => void;
  readonly setPaused?: (isPaused: boolean) => void;
}

/** On the main thread, slices must be short enough not to delay frames. In a worker they only delay a pause request. */
const SLICE_MS = { page: 6, worker: 100 };
const UPDATE_INTERVAL_MS = 100;

/**
 * Rethrows an error outside any promise. A worker's `error` event fires for uncaught exceptions, but not for rejected
 * promises.
 */
function throwUncaught(error: unknown): void {
  setTimeout(() => {
    throw error;
  });
}

/** Runs a job on this thread, starting in a later task. */
export function startJob<Task, Update>(
  job: BackgroundJob<Task, Update>,
  task: Task,
  send: (update: Update) => void,
  sliceMs = SLICE_MS.worker,
): Required<BackgroundJobHandle> {
  const controller = new AbortController();
  let isPaused = false;
  let resume = (): void => undefined;
  let startMs = performance.now();

  const pause = async (): Promise<void> => {
    const pausedAtMs = performance.now();
    await delay();
    if (isPaused) await new Promise<void>((resolve) => (resume = resolve));
    startMs += performance.now() - pausedAtMs;
  };

  const onProgress = (build: UpdateBuilder<Update>): void => send(build(performance.now() - startMs));
  const options = { signal: controller.signal, sliceMs, pause, onProgress, progressIntervalMs: UPDATE_INTERVAL_MS };
  pause()
    .then(() => runJob(job(task, send), options))
    .then((last) => last && onProgress(last))
    .catch(throwUncaught);

  return {
    stop: () => controller.abort(),
    setPaused: (paused) => {
      isPaused = paused;
      if (!paused) resume();
    },
  };
}

/**
 * Runs the job that this worker is named after, and evaluates only that job's modules. The first message is the task;
 * later boolean messages pause or resume it.
 */
export function serveJobsInWorker(jobs: JobLoaders): void {
  const loadJob = jobs[self.name];
  assert(loadJob !== undefined, `no feature has a job named "${self.name}"`);

  const start = async (task: never): Promise<Required<BackgroundJobHandle>> =>
    startJob(await loadJob(), task, (update) => self.postMessage(update));

  let running: Promise<Required<BackgroundJobHandle>> | null = null;
  self.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (typeof data === 'boolean') void running?.then(({ setPaused }) => setPaused(data));
    else {
      running = start(data as never);
      running.catch(throwUncaught);
    }
  };
}

/**
 * Runs the job of this name in a worker. If workers are unavailable, `loadJob` provides it, and it runs in time slices
 * on the main thread. Reports no updates after `stop`, which the end of the page calls too.
 */
export function startBackgroundJob<Task, Update>(
  name: string,
  loadJob: () => Promise<BackgroundJob<Task, Update>>,
  task: Task,
  report: (update: Update) => void,
): BackgroundJobHandle {
  let isStopped = false;
  const onUpdate = (update: Update): void => {
    if (!isStopped) report(update);
  };
  const runOnMainThread = async (): Promise<BackgroundJobHandle> =>
    startJob(await loadJob(), task, onUpdate, SLICE_MS.page);

  let running: Promise<BackgroundJobHandle> = jobWorkerPort
    .preload()
    .then(({ default: JobWorker }): BackgroundJobHandle => {
      const worker = new JobWorker({ name });
      worker.onmessage = ({ data }: MessageEvent<Update>) => onUpdate(data);
      worker.onerror = () => {
        worker.terminate();
        if (!isStopped) running = runOnMainThread();
      };
      worker.postMessage(task);
      return { stop: () => worker.terminate(), setPaused: (isPaused) => worker.postMessage(isPaused) };
    })
    .catch(runOnMainThread);

  return {
    setPaused: (isPaused) => void running.then(({ setPaused }) => setPaused?.(isPaused)),
    stop: onPageEnd(() => {
      isStopped = true;
      void running.then(({ stop }) => stop());
    }),
  };
}
