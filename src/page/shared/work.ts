/** Long work that is under way. */
export interface Running {
  readonly stop: () => void;
  readonly rest?: (isResting: boolean) => void;
}

/** Works in slices of so many milliseconds, between which whoever shares the thread has a turn. Task and news are plain data. */
export type Work<Task, News> = (task: Task, sliceMs: number, tell: (news: News) => void) => Running;

/** In the page frames have to come in time; in a worker only an order to rest waits. */
const SLICE_MS = { page: 6, worker: 100 };

/** The whole program of a worker. It is told its task first, and then whether to rest. */
export function serve<Task extends object, News>(work: Work<Task, News>): void {
  let running: Running | null = null;
  self.onmessage = ({ data }: MessageEvent<Task | boolean>) => {
    if (typeof data === 'boolean') running?.rest?.(data);
    else running = work(data, SLICE_MS.worker, (news) => self.postMessage(news));
  };
}

/** Starts work in a worker or, where the host forbids that, between the frames of the page. Once stopped, it tells nothing more. */
export function startWork<Task, News>(
  loadingWorker: Promise<{ readonly default: new () => Worker }>,
  loadWork: () => Promise<Work<Task, News>>,
  task: Task,
  tell: (news: News) => void,
): Running {
  let isStopped = false;
  const hear = (news: News): void => {
    if (!isStopped) tell(news);
  };
  const here = async (): Promise<Running> => (await loadWork())(task, SLICE_MS.page, hear);
  let running: Promise<Running> = loadingWorker
    .then(({ default: OwnWorker }): Running => {
      const worker = new OwnWorker();
      worker.onmessage = ({ data }: MessageEvent<News>) => hear(data);
      worker.onerror = () => {
        worker.terminate();
        if (!isStopped) running = here();
      };
      worker.postMessage(task);
      return { stop: () => worker.terminate(), rest: (isResting) => worker.postMessage(isResting) };
    })
    .catch(here);
  return {
    rest: (isResting) => void running.then(({ rest }) => rest?.(isResting)),
    stop: () => {
      isStopped = true;
      void running.then(({ stop }) => stop());
    },
  };
}
