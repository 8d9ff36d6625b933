import { useDeferredValue, useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import type { World } from '../../engine/cluster/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { subscribeFrame } from '../state/frame.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { currentTimeline } from '../state/store.ts';
import type { AppStore, Moment } from '../state/types.ts';

/** A step of a run that words are shown for. */
export interface PacedStep {
  readonly timeline: Timeline;
  readonly step: number;
}

/** The same, and how many steps had been played by then. */
export interface GrownStep extends PacedStep {
  readonly steps: number;
}

/** While playing, the longest that one view waits after another for its turn, in real milliseconds. */
const TURN_MS = 50;

/** In a run of so many steps, all views together would keep the page from answering. */
const LONG_RUN = 5_000;

export function isRunLong(state = appStore.getState()): boolean {
  return currentTimeline(state).steps >= LONG_RUN;
}

/** Does something at once or, in a long run, in a task of its own. */
export function soonIfLong(deed: () => void): void {
  if (isRunLong()) setTimeout(deed);
  else deed();
}

/** In a long run that stands still, a new value follows in a task of its own. While a run plays, frames would leave no time. */
export function useInTurn<T>(value: T): T {
  const isDeferred = useApp((state) => !state.playing && isRunLong(state));
  const earlier = useDeferredValue(useMemo(() => (isDeferred ? { value } : null), [isDeferred, value]));
  return isDeferred && earlier !== null ? earlier.value : value;
}

/** Lets a part of a view wait for a task in which nothing else is drawn: false until then. */
export function useOwnTask(isNeeded: boolean): boolean {
  const [isDue, setDue] = useState(!isNeeded);
  useEffect(() => {
    const timer = isDue ? undefined : setTimeout(() => flushSync(() => setDue(true)));
    return () => clearTimeout(timer);
  }, [isDue]);
  return isDue;
}

/**
 * Views that have to show something new, one per frame: all of them in one frame would make it a slow one. Frames that
 * carry no step have room and come first.
 */
class Turns {
  private readonly waiting = new Set<() => void>();
  private world: World | null = null;
  private lastAt = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether a view takes its turn in the frame on show. */
  taken = false;

  add(listeners: Iterable<() => void>): void {
    if (this.waiting.size === 0) this.lastAt = performance.now();
    for (const listener of listeners) this.waiting.add(listener);
  }

  delete(listener: () => void): void {
    this.waiting.delete(listener);
  }

  /** Everyone at once. */
  finish(): void {
    const all = [...this.waiting];
    this.waiting.clear();
    for (const listener of all) listener();
  }

  /** One after the other, without waiting for frames. */
  readonly spread = (): void => {
    clearTimeout(this.timer);
    const [first] = this.waiting;
    if (first === undefined) return;
    this.timer = setTimeout(() => {
      if (this.waiting.delete(first)) first();
      this.spread();
    });
  };

  readonly onFrame = ({ world }: Moment): void => {
    const hasStep = world !== this.world;
    this.world = world;
    this.taken = false;
    const [first] = this.waiting;
    if (first === undefined || !appStore.getState().playing) return;
    const now = performance.now();
    if (hasStep && now - this.lastAt < TURN_MS) return;
    this.lastAt = now;
    this.waiting.delete(first);
    this.taken = true;
    first();
  };
}

const turns = new Turns();
subscribeFrame(turns.onFrame);

/** Whether a paced view takes its turn in this frame: then other work that can wait for the next one does. */
export function isTurnTaken(): boolean {
  return turns.taken;
}

function stepOf(state: AppStore): GrownStep {
  const timeline = currentTimeline(state);
  return { timeline, step: state.cursor.step, steps: timeline.steps };
}

/**
 * The cursor's step at a pace that can be read: at once while the run stands still, and at most once in `ms` real
 * milliseconds while it plays; then all views show the same step, one after the other.
 */
function pacer(ms: number) {
  let shown: GrownStep | null = null;
  let timer: ReturnType<typeof setTimeout> | null = null;
  const listeners = new Set<() => void>();
  const current = (): GrownStep => {
    shown ??= stepOf(appStore.getState());
    return shown;
  };
  const update = (): void => {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    const state = appStore.getState();
    const next = stepOf(state);
    const hasGrown = state.progress === null && next.steps !== current().steps;
    if (hasGrown || next.step !== current().step || next.timeline !== current().timeline) {
      shown = next;
      turns.add(listeners);
    }
    if (state.playing) return;
    if (current().steps < LONG_RUN) turns.finish();
    else turns.spread();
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
        turns.delete(listener);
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
const forEyes = pacer(500);
const forEars = pacer(3000);

/** The step to show words for. It is another object, too, when the run has grown. */
export function usePacedStep(): GrownStep {
  const { subscribe, current } = useMemo(() => inOwnTurn(), []);
  return useSyncExternalStore(subscribe, current);
}

/** A view keeps its step until its turn comes, also if something else draws it again. Another run shows at once. */
function inOwnTurn() {
  let own = forEyes.current();
  return {
    current: (): GrownStep => (own.timeline === forEyes.current().timeline ? own : forEyes.current()),
    subscribe: (listener: () => void): (() => void) => {
      const stop = forEyes.subscribe(() => {
        own = forEyes.current();
        listener();
      });
      own = forEyes.current();
      return stop;
    },
  };
}

/** For a view without a paced step: a run grows in place, and this draws the view again when it has come to rest. */
export function useGrowth(): void {
  useApp((state) => (state.playing || state.progress !== null ? -1 : state.revision));
}

/** The step to speak about: slower, so that a screen reader can keep up. */
export function useSpokenStep(): PacedStep {
  return useSyncExternalStore(forEars.subscribe, forEars.current);
}
