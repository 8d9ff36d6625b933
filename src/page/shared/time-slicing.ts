import { useEffect, useMemo, useReducer } from 'react';
import { appStore } from '../state/hooks.ts';

/** One slice takes about so long, real milliseconds, and there is a pause after it; while the run plays, frames come first. */
const SLICE_MS = 10;
const PAUSE_MS = 4;
const PLAYING_PAUSE_MS = 250;
/** What has been done is drawn only after several slices, as that takes as long as one. */
export const PROGRESS_RENDER_INTERVAL_MS = 100;

/** Does one bit after the other for one slice, or until a bit says that it is enough. */
export function runTimeSlice(runStep: () => boolean, ms = SLICE_MS): void {
  const untilMs = performance.now() + ms;
  let isFinished = runStep();
  while (!isFinished && performance.now() < untilMs) isFinished = runStep();
}

/** Goes on with some work for as long as a component is on show, in slices, so that nothing waits for it. */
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

/** Work that can rest wherever it yields. */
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

/** What comes of some work. Null for as long as it needs more slices than the first one. */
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
