import { useSyncExternalStore } from 'react';
import type { World } from '../../engine/cluster/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { subscribeFrame } from '../state/frame.ts';
import { appStore } from '../state/hooks.ts';
import { currentTimeline } from '../state/store.ts';
import { isRenderQueueBusy } from './throttled-step.ts';

/** What a view draws: a step of a run, and the world right after it. */
export interface RenderedStep {
  readonly timeline: Timeline;
  readonly step: number;
  readonly world: World;
}

/** Frames in which one of the halves has its turn. */
let frames = 0;
// `isTurnTaken` comes with its own listener, which was there before this one and has settled who goes first.
subscribeFrame(() => {
  if (!isRenderQueueBusy()) frames++;
});

/**
 * The cursor's step for one half of the page: at once while the run stands still, and in every other frame while it
 * plays. The halves take turns, so that no frame has to draw both, and let a view of words go first; what moves by
 * reference moves in every frame.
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
  /** In another run a step of the old one means nothing. */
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

/** What the cluster draws. */
export function useClusterRenderedStep(): RenderedStep {
  return useSyncExternalStore(clusterStore.subscribe, clusterStore.current);
}

/** What the logs draw, and the transport bar with them. */
export function useLogsRenderedStep(): RenderedStep {
  return useSyncExternalStore(logsStore.subscribe, logsStore.current);
}
