import type { AsyncJob, Job } from '#base/job.ts';
import { markBusy } from './busy.ts';
import { setPageTimeout, unlessPageEnds } from './page-lifetime.ts';

/** How long work may block rendering and input, in wall-clock milliseconds. */
export const SLICE_MS = 10;

/** Advances work at least once, and then until it ends or `sliceMs` have passed. Returns its last yield or its result. */
export function runSlice<Result, Progress>(
  job: Job<Result, Progress>,
  sliceMs = SLICE_MS,
): IteratorResult<Progress, Result> {
  const untilMs = performance.now() + sliceMs;
  let next = job.next();
  while (next.done !== true && performance.now() < untilMs) next = job.next();
  return next;
}

/** Resolves in a later task, so that rendering, input and messages get their turn. */
export function delay(ms = 0): Promise<void> {
  return new Promise((resolve) => setPageTimeout(resolve, ms));
}

export interface RunOptions<Progress> {
  readonly sliceMs?: number;
  /** Awaited between two slices. */
  readonly pause?: () => Promise<unknown>;
  /** Receives the latest progress after the first slice, and then at most once per `progressIntervalMs`. */
  readonly onProgress?: (progress: Progress) => void;
  readonly progressIntervalMs?: number;
}

/**
 * Runs work in time slices, the first of them at once. Resolves to its result, or to undefined if the signal aborts it.
 * Aborted work is left suspended, so that another call can resume it. Work also stops when the page ends.
 */
export function runJob<Result, Progress>(
  job: Job<Result, Progress> | AsyncJob<Result, Progress>,
  options: RunOptions<Progress> & { readonly signal: AbortSignal },
): Promise<Result | undefined>;
export function runJob<Result, Progress>(
  job: Job<Result, Progress> | AsyncJob<Result, Progress>,
  options?: RunOptions<Progress>,
): Promise<Result>;
export async function runJob<Result, Progress>(
  job: Job<Result, Progress> | AsyncJob<Result, Progress>,
  options: RunOptions<Progress> & { readonly signal?: AbortSignal } = {},
): Promise<Result | undefined> {
  const { signal, sliceMs = SLICE_MS, pause = delay, onProgress, progressIntervalMs = 0 } = options;
  const isAborted = (): boolean => signal?.aborted === true;

  let sliceStartMs = performance.now();
  let reportedMs = -Infinity;
  const endBusy = markBusy();
  try {
    while (!isAborted()) {
      const next = Symbol.asyncIterator in job ? await unlessPageEnds(job.next()) : runSlice(job, sliceMs);
      if (isAborted()) break;
      if (next.done === true) return next.value;

      const nowMs = performance.now();
      if (nowMs < sliceStartMs + sliceMs) continue;
      if (nowMs - reportedMs >= progressIntervalMs) {
        reportedMs = nowMs;
        onProgress?.(next.value);
      }

      if (isAborted()) break;
      await unlessPageEnds(pause());
      sliceStartMs = performance.now();
    }
    return undefined;
  } finally {
    endBusy();
  }
}
