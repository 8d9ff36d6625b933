import { useEffect, useMemo, useReducer } from 'react';
import type { Job } from '#base/job.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { delay, runJob, runSlice, SLICE_MS } from '#scheduler/run-job.ts';
import { appStore } from '../store/store.ts';

/** The pause between two slices, in wall-clock ms. It is long during playback, so that the animation stays smooth. */
const PAUSE_MS = 4;
const PLAYING_PAUSE_MS = 250;
/** Progress is rendered only every few slices, because a render costs about as much as a slice. */
const PROGRESS_RENDER_INTERVAL_MS = 100;

interface JobOptions {
  readonly isPaused?: boolean;
  /** Length of a first slice that runs during render, so that short work never shows as pending. 0 for none. */
  readonly renderSliceMs?: number;
  /** Whether the work keeps its full speed during playback. */
  readonly isUrgent?: boolean;
}

/**
 * Runs work in time slices while the component is mounted, and re-renders it as the work progresses. Returns the result,
 * or null until there is one. `start` must be memoized, because a new function starts new work.
 */
export function useJob<Result>(
  start: (() => Job<Result>) | null,
  { isPaused = false, renderSliceMs = SLICE_MS / 2, isUrgent = false }: JobOptions = {},
): Result | null {
  const [, forceRender] = useReducer((count: number) => count + 1, 0);
  const state = useMemo(() => (start === null ? null : createJobState(start(), renderSliceMs)), [start, renderSliceMs]);
  useEffect(() => {
    if (state === null || state.isDone || isPaused) return;
    const controller = new AbortController();
    const { signal } = controller;
    const pause = (): Promise<void> => {
      if (isUrgent) return delay(0);
      return delay(appStore.getState().playing ? PLAYING_PAUSE_MS : PAUSE_MS);
    };
    const options = { signal, pause, onProgress: forceRender, progressIntervalMs: PROGRESS_RENDER_INTERVAL_MS };
    void whileBusy(pause())
      .then(() => runJob(state.job, options))
      .then(() => signal.aborted || forceRender());
    return () => controller.abort();
  }, [state, isPaused, isUrgent]);
  return state?.result ?? null;
}

/** Work that keeps its result, since a generator returns it only once. */
interface JobState<Result> {
  readonly job: Job;
  result: Result | null;
  isDone: boolean;
}

function createJobState<Result>(job: Job<Result>, firstSliceMs: number): JobState<Result> {
  function* keepResult(): Job {
    state.result = yield* job;
    state.isDone = true;
  }
  const state: JobState<Result> = { job: keepResult(), result: null, isDone: false };
  if (firstSliceMs > 0) runSlice(state.job, firstSliceMs);
  return state;
}
