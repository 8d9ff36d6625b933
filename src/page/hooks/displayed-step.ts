import { useDeferredValue, useMemo, useSyncExternalStore } from 'react';
import type { World } from '#engine/cluster/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { useAppState } from '../store/hooks.ts';
import { getDrawnCursor } from '../store/playback/drawn-moment.ts';
import { appStore, currentTimeline, isRunLong } from '../store/store.ts';
import type { AppState } from '../store/types.ts';

export interface TimelineStep {
  readonly timeline: Timeline;
  readonly step: number;
}

/** A step together with the world right after it. */
export interface RenderedStep extends TimelineStep {
  readonly world: World;
}

export interface DisplayedStep extends RenderedStep {
  /** The timeline's length. A timeline grows in place, so this is what tells React that it has changed. */
  readonly steps: number;
}

/**
 * Minimum wall-clock time between two renders during playback: slow enough to read or hear. The picture renders in the
 * frame of each step, because the messages do, and the two must agree. While a step is played, the picture follows it,
 * and all other views show its end.
 */
const PLAYBACK_INTERVAL_MS = { picture: null, controls: null, text: 500, speech: 3000 };

type ViewKind = keyof typeof PLAYBACK_INTERVAL_MS;

/**
 * Returns the step that a view should render. This is the page's redraw policy: during playback, views follow the cursor
 * at the interval of their kind. While paused they follow at once, except that in a long run each text view renders in a
 * task of its own. A different timeline is always shown at once, because the old step means nothing in it.
 */
export function useDisplayedStep(kind: ViewKind = 'text'): DisplayedStep {
  const { subscribe, getSnapshot } = useMemo(() => followCursor(kind), [kind]);
  return useSyncExternalStore(subscribe, getSnapshot);
}

function followCursor(kind: ViewKind) {
  const readStep = (state: AppState): number => (kind === 'picture' ? getDrawnCursor(state) : state.cursor).step;
  const readCursor = (state: AppState): DisplayedStep => {
    const timeline = currentTimeline(state);
    const step = readStep(state);
    return { timeline, step, steps: timeline.steps, world: timeline.worldAt(step) };
  };

  let displayed = readCursor(appStore.getState());
  const hasMoved = (state: AppState): boolean =>
    currentTimeline(state) !== displayed.timeline || readStep(state) !== displayed.step;
  // New steps in the timeline also need a render, but during a long-running task that waits until the task ends.
  const isOutdated = (state: AppState): boolean =>
    hasMoved(state) || (state.progress === null && displayed.timeline.steps !== displayed.steps);

  /** Returns how long to wait before the next render, or null to render synchronously. */
  const getDelayMs = (state: AppState): number | null => {
    if (currentTimeline(state) !== displayed.timeline) return null;
    if (state.playing) return PLAYBACK_INTERVAL_MS[kind];
    return PLAYBACK_INTERVAL_MS[kind] !== null && isRunLong(state) ? 0 : null;
  };

  const getSnapshot = (): DisplayedStep => {
    const state = appStore.getState();
    if (hasMoved(state) && getDelayMs(state) === null) displayed = readCursor(state);
    return displayed;
  };

  const subscribe = (onChange: () => void): (() => void) => {
    let scheduled: { readonly delayMs: number; readonly timer: ReturnType<typeof setTimeout> } | undefined;
    const update = (): void => {
      scheduled = undefined;
      if (isOutdated(appStore.getState())) displayed = readCursor(appStore.getState());
      onChange();
    };
    const schedule = (state: AppState): void => {
      const delayMs = getDelayMs(state);
      if (scheduled?.delayMs === delayMs) return;
      clearTimeout(scheduled?.timer);
      scheduled = undefined;
      if (delayMs === null) update();
      else if (isOutdated(state)) scheduled = { delayMs, timer: setTimeout(update, delayMs) };
    };
    // The cursor may have moved between rendering and subscribing.
    schedule(appStore.getState());
    const unsubscribe = appStore.subscribe(schedule);
    return () => {
      unsubscribe();
      clearTimeout(scheduled?.timer);
    };
  };

  return { subscribe, getSnapshot };
}

/**
 * `useDeferredValue`, but only in a long run that is paused. During playback, the picture's updates would keep
 * interrupting the deferred render.
 */
export function useDeferredIfRunIsLong<T>(value: T): T {
  const isDeferred = useAppState((state) => !state.playing && isRunLong(state));
  const earlier = useDeferredValue(useMemo(() => (isDeferred ? { value } : null), [isDeferred, value]));
  return isDeferred && earlier !== null ? earlier.value : value;
}
