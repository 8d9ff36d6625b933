/**
 * A long computation. It yields its progress wherever it may be interrupted, and returns its result. It never reads the
 * clock: `src/scheduler` decides when to pause it.
 */
export type Work<Result = void, Progress = unknown> = Generator<Progress, Result, void>;

/** Long work that also awaits input, such as a file or a lazily loaded module. */
export type AsyncWork<Result = void, Progress = unknown> = AsyncGenerator<Progress, Result, void>;

/** Runs work to its end without pausing. */
export function runToCompletion<Result>(work: Work<Result>): Result {
  let next = work.next();
  while (next.done !== true) next = work.next();
  return next.value;
}

/** Runs asynchronous work to its end, waiting only for its input. */
export async function runToCompletionAsync<Result>(work: AsyncWork<Result>): Promise<Result> {
  let next = await work.next();
  while (next.done !== true) next = await work.next();
  return next.value;
}

/** Returns the same work with another measure of progress. */
export function* withProgress<Result, From, To>(
  work: Work<Result, From>,
  convert: (progress: From) => To,
): Work<Result, To> {
  let next = work.next();
  for (; next.done !== true; next = work.next()) yield convert(next.value);
  return next.value;
}

/** Like `withProgress`, for asynchronous work. */
export async function* mapProgress<Result, From, To>(
  work: AsyncWork<Result, From>,
  convert: (progress: From) => To,
): AsyncWork<Result, To> {
  let next = await work.next();
  for (; next.done !== true; next = await work.next()) yield convert(next.value);
  return next.value;
}
