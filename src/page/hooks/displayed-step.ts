import { useDeferredValue, useMemo, useSyncExternalStore } from 'react';
import type { World } from '#engine/cluster/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type StoreReader, useAppState, useStoreReader } from '../store/hooks.ts';
import { arePanesCatchingUp } from '../store/pane-store.ts';
import { getDrawnCursor } from '../store/playback/drawn-moment.ts';
import { currentTimeline, isRunLong } from '../store/selectors.ts';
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

/** A view that renders in the frame in which the cursor moves. */
const IMMEDIATELY = null;

/**
 * How often each kind of view follows the cursor during playback, as the minimum wall-clock time between two renders.
 * The picture has to agree with the messages, which move in every frame. Text must stay long enough to be read or heard.
 */
const PLAYBACK_INTERVAL_MS = { picture: IMMEDIATELY, controls: IMMEDIATELY, text: 500, speech: 3000 };

type ViewKind = keyof typeof PLAYBACK_INTERVAL_MS;

/**
 * Returns the step that a view should render, which may lag behind the cursor:
 *
 * - During playback, the view is throttled to the interval of its kind.
 * - In a paused run, it follows at once. If the run is long, each text view waits for a task of its own.
 * - In a pane of the debugger, it waits for a step's picture instead (`paneStore`).
 * - While a step is animated, the picture follows the animation, and all other views show the step's end.
 * - Another timeline is always shown at once, because the old step means nothing in it.
 */
export function useDisplayedStep(kind: ViewKind = 'text'): DisplayedStep {
  const store = useStoreReader();
  const { subscribe, getSnapshot } = useMemo(() => createStepStore(store, kind), [store, kind]);
  return useSyncExternalStore(subscribe, getSnapshot);
}

/** Creates an external store for React, whose snapshot is the step that one view displays. */
function createStepStore(store: StoreReader, kind: ViewKind) {
  const readStep = (state: AppState): number => (kind === 'picture' ? getDrawnCursor(state) : state.cursor).step;
  const readCursor = (state: AppState): DisplayedStep => {
    const timeline = currentTimeline(state);
    const step = readStep(state);
    return { timeline, step, steps: timeline.steps, world: timeline.worldAt(step) };
  };

  let displayed = readCursor(store.getState());
  const hasMoved = (state: AppState): boolean =>
    currentTimeline(state) !== displayed.timeline || readStep(state) !== displayed.step;
  // New steps in the timeline also need a render, but during a long-running task that waits until the task ends.
  const isOutdated = (state: AppState): boolean =>
    hasMoved(state) || (state.progress === null && displayed.timeline.steps !== displayed.steps);

  /** Returns how long to wait before the next render. */
  const getDelayMs = (state: AppState): number | null => {
    if (currentTimeline(state) !== displayed.timeline) return IMMEDIATELY;
    if (state.playing) return PLAYBACK_INTERVAL_MS[kind];

    const isText = PLAYBACK_INTERVAL_MS[kind] !== IMMEDIATELY;
    return isText && isRunLong(state) && !arePanesCatchingUp() ? 0 : IMMEDIATELY;
  };

  // React may render for another reason before the subscription has seen a move.
  const getSnapshot = (): DisplayedStep => {
    const state = store.getState();
    if (hasMoved(state) && getDelayMs(state) === IMMEDIATELY) displayed = readCursor(state);
    return displayed;
  };

  const subscribe = (onChange: () => void): (() => void) => {
    let scheduled: { readonly delayMs: number; readonly timer: ReturnType<typeof setTimeout> } | undefined;
    const update = (): void => {
      scheduled = undefined;
      if (isOutdated(store.getState())) displayed = readCursor(store.getState());
      onChange();
    };

    const schedule = (): void => {
      const state = store.getState();
      const delayMs = getDelayMs(state);
      // A pending update keeps its timer, or steady changes would postpone it for ever.
      if (scheduled?.delayMs === delayMs) return;

      clearTimeout(scheduled?.timer);
      scheduled = undefined;
      if (delayMs === IMMEDIATELY) update();
      else if (isOutdated(state)) scheduled = { delayMs, timer: setTimeout(update, delayMs) };
    };

    // The cursor may have moved between rendering and subscribing.
    schedule();
    const unsubscribe = store.subscribe(schedule);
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
