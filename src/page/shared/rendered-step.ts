import { useSyncExternalStore } from 'react';
import type { World } from '../../engine/cluster/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { subscribeFrame } from '../state/frame.ts';
import { appStore, currentTimeline } from '../state/store.ts';
import { isRenderQueueBusy } from './throttled-step.ts';

/** The step of a run that a view renders, with the world state after that step. */
export interface RenderedStep {
  readonly timeline: Timeline;
  readonly step: number;
  readonly world: World;
}

/** Counts the frames that are available to the cluster view or the log view. */
let frames = 0;
// The render queue subscribed to frames before this listener did, so `isRenderQueueBusy` is already up to date.
subscribeFrame(() => {
  if (!isRenderQueueBusy()) frames++;
});

/**
 * Creates a store of the cursor's step that updates immediately when paused and on every other frame during playback.
 * The two stores alternate so that no frame renders both views, and both yield to the throttled text views. Animations
 * driven through refs still run on every frame.
 */
function createAlternatingStore(parity: 0 | 1) {
  let rendered: RenderedStep | null = null;
  const listeners = new Set<() => void>();
  const refresh = (): RenderedStep => {
    const state = appStore.getState();
    const timeline = currentTimeline(state);
    const { step } = state.cursor;
    if (rendered?.timeline !== timeline || rendered.step !== step)
      rendered = { timeline, step, world: timeline.worldAt(step) };
    return rendered;
  };
  /** An update can be deferred only within the same timeline; a step from another timeline would be meaningless. */
  const canDefer = (): boolean => {
    const state = appStore.getState();
    return state.playing && rendered?.timeline === currentTimeline(state);
  };
  const current = (): RenderedStep => (rendered !== null && canDefer() ? rendered : refresh());
  const update = (): void => {
    const before = rendered;
    if (refresh() !== before) for (const listener of listeners) listener();
  };
  const onFrame = (): void => {
    if (!isRenderQueueBusy() && frames % 2 === parity) update();
  };
  let unsubscribers: (() => void)[] = [];
  return {
    current,
    subscribe: (listener: () => void): (() => void) => {
      listeners.add(listener);
      if (listeners.size === 1) {
        const onState = (): void => {
          if (!canDefer()) update();
        };
        unsubscribers = [subscribeFrame(onFrame), appStore.subscribe(onState)];
      }
      return () => {
        listeners.delete(listener);
        if (listeners.size > 0) return;
        for (const unsubscribe of unsubscribers) unsubscribe();
        rendered = null;
      };
    },
  };
}

const clusterStore = createAlternatingStore(0);
const logsStore = createAlternatingStore(1);

/** Returns the step that the cluster view should render. */
export function useClusterRenderedStep(): RenderedStep {
  return useSyncExternalStore(clusterStore.subscribe, clusterStore.current);
}

/** Returns the step that the log view and the playback controls should render. */
export function useLogsRenderedStep(): RenderedStep {
  return useSyncExternalStore(logsStore.subscribe, logsStore.current);
}
