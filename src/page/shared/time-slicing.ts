import { useEffect, useMemo, useReducer } from 'react';
import { appStore } from '../state/store.ts';

/** Length of a time slice and of the pause after it, in wall-clock ms. The pause is longer during playback. */
const SLICE_MS = 10;
const PAUSE_MS = 4;
const PLAYING_PAUSE_MS = 250;
/** Progress is rendered only every few slices, because a render costs about as much as a slice. */
export const PROGRESS_RENDER_INTERVAL_MS = 100;

/** Calls `runStep` repeatedly until it returns true or the time slice is used up. */
export function runTimeSlice(runStep: () => boolean, ms = SLICE_MS): void {
  const untilMs = performance.now() + ms;
  let isFinished = runStep();
  while (!isFinished && performance.now() < untilMs) isFinished = runStep();
}

/** Advances incremental work in time slices while the component is mounted, and re-renders it to show progress. */
export function useTimeSlicedWork<W extends { readonly isComplete: boolean }>(
  work: W | null,
  advance: (work: W) => void,
  isPaused = false,
): void {
  const [, forceRender] = useReducer((count: number) => count + 1, 0);
  const isDone = isPaused || work?.isComplete === true;
  useEffect(() => {
    if (isDone || work === null) return;
    let renderedAt = 0;
    let timer = 0;
    const schedule = (): void => {
      timer = window.setTimeout(slice, appStore.getState().playing ? PLAYING_PAUSE_MS : PAUSE_MS);
    };
    const slice = (): void => {
      runTimeSlice(() => {
        advance(work);
        return work.isComplete;
      });
      if (!work.isComplete) schedule();
      if (!work.isComplete && performance.now() - renderedAt < PROGRESS_RENDER_INTERVAL_MS) return;
      renderedAt = performance.now();
      forceRender();
    };
    schedule();
    return () => window.clearTimeout(timer);
  }, [work, advance, isDone]);
}

/** A computation that can be paused at each `yield`. */
export type TimeSlicedWork<T> = Generator<unknown, T>;

interface Job<T> {
  readonly generator: TimeSlicedWork<T>;
  result: T | null;
  isComplete: boolean;
}

function advanceJob<T>(work: Job<T>): boolean {
  const next = work.generator.next();
  work.isComplete = next.done === true;
  if (next.done === true) work.result = next.value;
  return work.isComplete;
}

/**
 * Runs a generator in time slices and returns its result, or null until it finishes. The first slice runs during
 * render.
 */
export function useTimeSlicedResult<T>(start: (() => TimeSlicedWork<T>) | null): T | null {
  const work = useMemo(() => {
    if (start === null) return null;
    const job: Job<T> = { generator: start(), result: null, isComplete: false };
    runTimeSlice(() => advanceJob(job), SLICE_MS / 2);
    return job;
  }, [start]);
  useTimeSlicedWork(work, advanceJob);
  return work?.result ?? null;
}
