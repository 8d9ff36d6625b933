/** Controls a running background job. */
export interface BackgroundJobHandle {
  readonly stop: () => void;
  readonly setPaused?: (isPaused: boolean) => void;
}

/** Starts a job that yields the thread every `sliceMs` milliseconds. The task and the updates must be plain data. */
export type BackgroundJob<Task, Update> = (
  task: Task,
  sliceMs: number,
  report: (update: Update) => void,
) => BackgroundJobHandle;

/** On the main thread, slices must be short enough not to delay frames. In a worker they only delay a pause request. */
const SLICE_MS = { page: 6, worker: 100 };

/** Entry point of a worker. The first message is the task; later boolean messages pause or resume it. */
export function serveJobInWorker<Task extends object, Update>(job: BackgroundJob<Task, Update>): void {
  let running: BackgroundJobHandle | null = null;
  self.onmessage = ({ data }: MessageEvent<Task | boolean>) => {
    if (typeof data === 'boolean') running?.setPaused?.(data);
    else running = job(data, SLICE_MS.worker, (update) => self.postMessage(update));
  };
}

/**
 * Runs a job in a worker, or in time slices on the main thread if workers are unavailable. Reports no updates after
 * `stop`.
 */
export function startBackgroundJob<Task, Update>(
  loadingWorker: Promise<{ readonly default: new () => Worker }>,
  loadJob: () => Promise<BackgroundJob<Task, Update>>,
  task: Task,
  report: (update: Update) => void,
): BackgroundJobHandle {
  let isStopped = false;
  const onUpdate = (update: Update): void => {
    if (!isStopped) report(update);
  };
  const runOnMainThread = async (): Promise<BackgroundJobHandle> => (await loadJob())(task, SLICE_MS.page, onUpdate);
  let running: Promise<BackgroundJobHandle> = loadingWorker
    .then(({ default: JobWorker }): BackgroundJobHandle => {
      const worker = new JobWorker();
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
    stop: () => {
      isStopped = true;
      void running.then(({ stop }) => stop());
    },
  };
}
