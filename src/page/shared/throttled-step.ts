import { useDeferredValue, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { World } from '../../engine/cluster/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { subscribeFrame } from '../state/frame.ts';
import { appStore, useAppState } from '../state/hooks.ts';
import { currentTimeline } from '../state/store.ts';
import type { AnimationFrameState, AppStore } from '../state/types.ts';

/** A step of a run that words are shown for. */
export interface TimelineStep {
  readonly timeline: Timeline;
  readonly step: number;
}

/** The same, and how many steps had been played by then. */
export interface TimelineStepWithLength extends TimelineStep {
  readonly steps: number;
}

/** While playing, the longest that one view waits after another for its turn, in real milliseconds. */
const MAX_QUEUE_WAIT_MS = 50;

/** In a run of so many steps, all views together would keep the page from answering. */
const LONG_RUN_STEPS = 5_000;

export function isRunLong(state = appStore.getState()): boolean {
  return currentTimeline(state).steps >= LONG_RUN_STEPS;
}

/** Does something at once or, in a long run, in a task of its own. */
export function deferIfRunIsLong(callback: () => void): void {
  if (isRunLong()) setTimeout(callback);
  else callback();
}

/** In a long run that stands still, a new value follows in a task of its own. While a run plays, frames would leave no time. */
export function useDeferredIfRunIsLong<T>(value: T): T {
  const isDeferred = useAppState((state) => !state.playing && isRunLong(state));
  const earlier = useDeferredValue(useMemo(() => (isDeferred ? { value } : null), [isDeferred, value]));
  return isDeferred && earlier !== null ? earlier.value : value;
}

/** Lets a part of a view wait for a task in which nothing else is drawn: false until then. */
export function useDeferredMount(isNeeded: boolean): boolean {
  const [isReady, setReady] = useState(!isNeeded);
  useEffect(() => {
    const timer = isReady ? undefined : setTimeout(() => flushSync(() => setReady(true)));
    return () => clearTimeout(timer);
  }, [isReady]);
  return isReady;
}

/**
 * Views that have to show something new, one per frame: all of them in one frame would make it a slow one. Frames that
 * carry no step have room and come first.
 */
class RenderQueue {
  private readonly waiting = new Set<() => void>();
  private world: World | null = null;
  private lastAt = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether a view takes its turn in the frame on show. */
  hasRenderedThisFrame = false;

  add(listeners: Iterable<() => void>): void {
    if (this.waiting.size === 0) this.lastAt = performance.now();
    for (const listener of listeners) this.waiting.add(listener);
  }

  delete(listener: () => void): void {
    this.waiting.delete(listener);
  }

  /** Everyone at once. */
  flush(): void {
    const all = [...this.waiting];
    this.waiting.clear();
    for (const listener of all) listener();
  }

  /** One after the other, without waiting for frames. */
  readonly flushInTasks = (): void => {
    clearTimeout(this.timer);
    const [first] = this.waiting;
    if (first === undefined) return;
    this.timer = setTimeout(() => {
      if (this.waiting.delete(first)) first();
      this.flushInTasks();
    });
  };

  readonly onFrame = ({ world }: AnimationFrameState): void => {
    const hasStep = world !== this.world;
    this.world = world;
    this.hasRenderedThisFrame = false;
    const [first] = this.waiting;
    if (first === undefined || !appStore.getState().playing) return;
    const now = performance.now();
    if (hasStep && now - this.lastAt < MAX_QUEUE_WAIT_MS) return;
    this.lastAt = now;
    this.waiting.delete(first);
    this.hasRenderedThisFrame = true;
    first();
  };
}

const renderQueue = new RenderQueue();
subscribeFrame(renderQueue.onFrame);

/** Whether a paced view takes its turn in this frame: then other work that can wait for the next one does. */
export function isRenderQueueBusy(): boolean {
  return renderQueue.hasRenderedThisFrame;
}

function getCursorStep(state: AppStore): TimelineStepWithLength {
  const timeline = currentTimeline(state);
  return { timeline, step: state.cursor.step, steps: timeline.steps };
}

/**
 * The cursor's step at a pace that can be read: at once while the run stands still, and at most once in `ms` real
 * milliseconds while it plays; then all views show the same step, one after the other.
 */
function throttleStep(ms: number) {
  let shown: TimelineStepWithLength | null = null;
  let timer: ReturnType<typeof setTimeout> | null = null;
  const listeners = new Set<() => void>();
  const current = (): TimelineStepWithLength => {
    shown ??= getCursorStep(appStore.getState());
    return shown;
  };
  const update = (): void => {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    const state = appStore.getState();
    const next = getCursorStep(state);
    const hasGrown = state.progress === null && next.steps !== current().steps;
    if (hasGrown || next.step !== current().step || next.timeline !== current().timeline) {
      shown = next;
      renderQueue.add(listeners);
    }
    if (state.playing) return;
    if (current().steps < LONG_RUN_STEPS) renderQueue.flush();
    else renderQueue.flushInTasks();
  };
  let stop: (() => void) | null = null;
  return {
    current,
    subscribe: (listener: () => void): (() => void) => {
      listeners.add(listener);
      stop ??= appStore.subscribe((state) => {
        if (!state.playing) update();
        else timer ??= setTimeout(update, ms);
      });
      // Between rendering and subscribing the cursor may have moved.
      update();
      return () => {
        listeners.delete(listener);
        renderQueue.delete(listener);
        if (listeners.size > 0) return;
        stop?.();
        stop = null;
        if (timer !== null) clearTimeout(timer);
        timer = null;
        shown = null;
      };
    },
  };
}

/** Twice a second: faster than a sentence can be read, and rare enough not to be felt in the frames of a fast run. */
const visualThrottle = throttleStep(500);
const screenReaderThrottle = throttleStep(3000);

/** The step to show words for. It is another object, too, when the run has grown. */
export function useThrottledStep(): TimelineStepWithLength {
  const { subscribe, current } = useMemo(() => createViewSubscription(), []);
  return useSyncExternalStore(subscribe, current);
}

/** A view keeps its step until its turn comes, also if something else draws it again. Another run shows at once. */
function createViewSubscription() {
  let own = visualThrottle.current();
  return {
    current: (): TimelineStepWithLength =>
      own.timeline === visualThrottle.current().timeline ? own : visualThrottle.current(),
    subscribe: (listener: () => void): (() => void) => {
      const stop = visualThrottle.subscribe(() => {
        own = visualThrottle.current();
        listener();
      });
      own = visualThrottle.current();
      return stop;
    },
  };
}

/** For a view without a paced step: a run grows in place, and this draws the view again when it has come to rest. */
export function useRerenderOnRunGrowth(): void {
  useAppState((state) => (state.playing || state.progress !== null ? -1 : state.revision));
}

/** The step to speak about: slower, so that a screen reader can keep up. */
export function useScreenReaderStep(): TimelineStep {
  return useSyncExternalStore(screenReaderThrottle.subscribe, screenReaderThrottle.current);
}
