import { pageState } from '#scheduler/page-lifetime.ts';
import type { AnimationFrameState } from '../types.ts';

/**
 * Listener for animated elements. It is called on every frame while something moves, and whenever the cursor changes.
 * Listeners update their SVG nodes through refs and must not set React state.
 */
type Listener = (moment: AnimationFrameState) => void;

const listeners = new Set<Listener>();
const frames = pageState<{ latest: AnimationFrameState | null }>(() => ({ latest: null }));

/** Calls `listener` immediately with the latest moment and then on every frame. Returns an unsubscribe function. */
export function subscribeFrame(listener: Listener): () => void {
  listeners.add(listener);
  const { latest } = frames();
  if (latest !== null) listener(latest);
  return () => {
    listeners.delete(listener);
  };
}

export function notifyFrameListeners(moment: AnimationFrameState): void {
  frames().latest = moment;
  for (const listener of listeners) listener(moment);
}
