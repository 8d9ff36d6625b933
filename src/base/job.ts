/**
 * A long computation. It yields its progress wherever it may be interrupted, and returns its result. It never reads the
 * clock: `src/scheduler` decides when to pause it.
 */
export type Job<Result = void, Progress = unknown> = Generator<Progress, Result, void>;

/** A job that also awaits input, such as a file or a lazily loaded module. */
export type AsyncJob<Result = void, Progress = unknown> = AsyncGenerator<Progress, Result, void>;

/** Runs a job to its end without pausing. */
export function runToCompletion<Result>(job: Job<Result>): Result {
  let next = job.next();
  while (next.done !== true) next = job.next();
  return next.value;
}

/** Runs an asynchronous job to its end, waiting only for its input. */
export async function runToCompletionAsync<Result>(job: AsyncJob<Result>): Promise<Result> {
  let next = await job.next();
  while (next.done !== true) next = await job.next();
  return next.value;
}

/** Returns the same job with another measure of progress. */
export function* withProgress<Result, From, To>(
  job: Job<Result, From>,
  convert: (progress: From) => To,
): Job<Result, To> {
  let next = job.next();
  for (; next.done !== true; next = job.next()) yield convert(next.value);
  return next.value;
}

/** Like `withProgress`, for asynchronous work. */
export async function* mapProgress<Result, From, To>(
  job: AsyncJob<Result, From>,
  convert: (progress: From) => To,
): AsyncJob<Result, To> {
  let next = await job.next();
  for (; next.done !== true; next = await job.next()) yield convert(next.value);
  return next.value;
}
