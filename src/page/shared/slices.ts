import { useEffect, useMemo, useReducer } from 'react';
import { appStore } from '../state/hooks.ts';

/** One slice takes about so long, real milliseconds, and there is a pause after it; while the run plays, frames come first. */
const SLICE_MS = 10;
const PAUSE_MS = 4;
const PLAYING_PAUSE_MS = 250;
/** What has been done is drawn only after several slices, as that takes as long as one. */
export const SHOWN_EVERY_MS = 100;

/** Does one bit after the other for one slice, or until a bit says that it is enough. */
export function workForASlice(doBit: () => boolean, ms = SLICE_MS): void {
  const untilMs = performance.now() + ms;
  let isEnough = doBit();
  while (!isEnough && performance.now() < untilMs) isEnough = doBit();
}

/** Goes on with some work for as long as a component is on show, in slices, so that nothing waits for it. */
export function useInSlices<W extends { readonly isComplete: boolean }>(
  work: W | null,
  goOn: (work: W) => void,
  isHeld = false,
): void {
  const [, show] = useReducer((count: number) => count + 1, 0);
  const isDone = isHeld || work?.isComplete === true;
  useEffect(() => {
    if (isDone || work === null) return;
    let shownAt = 0;
    let timer = 0;
    const plan = (): void => {
      timer = window.setTimeout(slice, appStore.getState().playing ? PLAYING_PAUSE_MS : PAUSE_MS);
    };
    const slice = (): void => {
      workForASlice(() => {
        goOn(work);
        return work.isComplete;
      });
      if (!work.isComplete) plan();
      if (!work.isComplete && performance.now() - shownAt < SHOWN_EVERY_MS) return;
      shownAt = performance.now();
      show();
    };
    plan();
    return () => window.clearTimeout(timer);
  }, [work, goOn, isDone]);
}

/** Work that can rest wherever it yields. */
export type SlicedWork<T> = Generator<unknown, T>;

interface Working<T> {
  readonly bits: SlicedWork<T>;
  result: T | null;
  isComplete: boolean;
}

function doNextBit<T>(work: Working<T>): boolean {
  const next = work.bits.next();
  work.isComplete = next.done === true;
  if (next.done === true) work.result = next.value;
  return work.isComplete;
}

/** What comes of some work. Null for as long as it needs more slices than the first one. */
export function useResult<T>(begin: (() => SlicedWork<T>) | null): T | null {
  const work = useMemo(() => {
    if (begin === null) return null;
    const begun: Working<T> = { bits: begin(), result: null, isComplete: false };
    workForASlice(() => doNextBit(begun), SLICE_MS / 2);
    return begun;
  }, [begin]);
  useInSlices(work, doNextBit);
  return work?.result ?? null;
}
