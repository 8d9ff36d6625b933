import { useDeferredValue, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { World } from '../../engine/cluster/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { subscribeFrame } from '../state/frame.ts';
import { useAppState } from '../state/hooks.ts';
import { appStore, currentTimeline } from '../state/store.ts';
import type { AnimationFrameState, AppStore } from '../state/types.ts';

/** A step within a timeline. */
export interface TimelineStep {
  readonly timeline: Timeline;
  readonly step: number;
}

/** A timeline step, plus the number of steps that had been simulated at that time. */
export interface TimelineStepWithLength extends TimelineStep {
  readonly steps: number;
}

/** During playback, the maximum wait between two queued renders, in wall-clock milliseconds. */
const MAX_QUEUE_WAIT_MS = 50;

/** From this many steps on, rendering all views at once would make the page unresponsive. */
const LONG_RUN_STEPS = 5_000;

export function isRunLong(state = appStore.getState()): boolean {
  return currentTimeline(state).steps >= LONG_RUN_STEPS;
}

/** Runs the callback immediately or, if the run is long, in a separate task. */
export function deferIfRunIsLong(callback: () => void): void {
  if (isRunLong()) setTimeout(callback);
  else callback();
}

/** Defers a new value to a separate task while a long run is paused. During playback, deferred renders would starve. */
export function useDeferredIfRunIsLong<T>(value: T): T {
  const isDeferred = useAppState((state) => !state.playing && isRunLong(state));
  const earlier = useDeferredValue(useMemo(() => (isDeferred ? { value } : null), [isDeferred, value]));
  return isDeferred && earlier !== null ? earlier.value : value;
}

/** Lets a component render in a task of its own: returns false until that task runs. Always true if not `isNeeded`. */
export function useDeferredMount(isNeeded: boolean): boolean {
  const [isReady, setReady] = useState(!isNeeded);
  useEffect(() => {
    const timer = isReady ? undefined : setTimeout(() => flushSync(() => setReady(true)));
    return () => clearTimeout(timer);
  }, [isReady]);
  return isReady;
}

/**
 * Queue of views that need to re-render. Renders one per frame to keep frames short, preferring frames in which the
 * simulation did not step.
 */
class RenderQueue {
  private readonly waiting = new Set<() => void>();
  private world: World | null = null;
  private lastAt = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** True if a queued view rendered in the current frame. */
  hasRenderedThisFrame = false;

  add(listeners: Iterable<() => void>): void {
    if (this.waiting.size === 0) this.lastAt = performance.now();
    for (const listener of listeners) this.waiting.add(listener);
  }

  delete(listener: () => void): void {
    this.waiting.delete(listener);
  }

  /** Renders all queued views synchronously. */
  flush(): void {
    const all = [...this.waiting];
    this.waiting.clear();
    for (const listener of all) listener();
  }

  /** Renders the queued views in separate tasks, without waiting for frames. */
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

/** Returns whether a throttled view rendered in this frame, in which case deferrable work should wait for the next. */
export function isRenderQueueBusy(): boolean {
  return renderQueue.hasRenderedThisFrame;
}

function getCursorStep(state: AppStore): TimelineStepWithLength {
  const timeline = currentTimeline(state);
  return { timeline, step: state.cursor.step, steps: timeline.steps };
}

/**
 * Creates a store of the cursor's step that updates immediately when paused, and at most once every `ms` wall-clock
 * milliseconds during playback. All subscribers get the same step, one after the other.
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

/** Two updates per second: faster than a sentence can be read, but rare enough not to affect the frame rate. */
const visualThrottle = throttleStep(500);
const screenReaderThrottle = throttleStep(3000);

/** Returns the cursor's step, throttled so that text stays readable. Also returns a new object when the run grows. */
export function useThrottledStep(): TimelineStepWithLength {
  const { subscribe, current } = useMemo(() => createViewSubscription(), []);
  return useSyncExternalStore(subscribe, current);
}

/**
 * Keeps a view on its previous step until the render queue reaches it, even if it re-renders for another reason. A
 * change of timeline takes effect immediately.
 */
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

/**
 * Re-renders the caller once the run has stopped growing. Timelines grow in place, so views that do not use
 * `useThrottledStep` would miss the change.
 */
export function useRerenderOnRunGrowth(): void {
  useAppState((state) => (state.playing || state.progress !== null ? -1 : state.revision));
}

/** Returns the cursor's step, throttled enough for a screen reader to keep up. */
export function useScreenReaderStep(): TimelineStep {
  return useSyncExternalStore(screenReaderThrottle.subscribe, screenReaderThrottle.current);
}
