/** Long work that is under way. */
export interface BackgroundJobHandle {
  readonly stop: () => void;
  readonly setPaused?: (isPaused: boolean) => void;
}

/** Works in slices of so many milliseconds, between which whoever shares the thread has a turn. Task and news are plain data. */
export type BackgroundJob<Task, Update> = (
  task: Task,
  sliceMs: number,
  report: (update: Update) => void,
) => BackgroundJobHandle;

/** In the page frames have to come in time; in a worker only an order to rest waits. */
const SLICE_MS = { page: 6, worker: 100 };

/** The whole program of a worker. It is told its task first, and then whether to rest. */
export function serveJobInWorker<Task extends object, Update>(job: BackgroundJob<Task, Update>): void {
  let running: BackgroundJobHandle | null = null;
  self.onmessage = ({ data }: MessageEvent<Task | boolean>) => {
    if (typeof data === 'boolean') running?.setPaused?.(data);
    else running = job(data, SLICE_MS.worker, (update) => self.postMessage(update));
  };
}

/** Starts work in a worker or, where the host forbids that, between the frames of the page. Once stopped, it tells nothing more. */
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
