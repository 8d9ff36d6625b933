import { appStore } from '../store/store.ts';

/** Each step renders the whole picture, so fast playback skips the frames that follow one too closely. */
const MIN_RENDER_INTERVAL_MS = 30;

/**
 * Starts the page's only requestAnimationFrame loop, which runs while something moves and the page is visible. Returns
 * a cleanup function.
 */
export function startFrameLoop(): () => void {
  let last: number | null = null;
  let pending = false;
  let hasRendered = false;

  const frame = (now: number): void => {
    pending = false;
    if (last === null || !hasRendered || now - last >= MIN_RENDER_INTERVAL_MS) {
      const { cursor } = appStore.getState();
      appStore.playhead.frame(last === null ? 0 : now - last);
      hasRendered = appStore.getState().cursor.step !== cursor.step;
      last = now;
    }
    request();
  };
  const request = (): void => {
    if (pending) return;
    if (!appStore.playhead.isMoving || document.hidden) {
      last = null;
      return;
    }
    pending = true;
    // Run long work in its own task, separate from the one in which the browser renders.
    if (appStore.getState().progress === null) requestAnimationFrame(frame);
    else requestAnimationFrame((now) => setTimeout(frame, 0, now));
  };
  appStore.playhead.onWake(request);
  document.addEventListener('visibilitychange', request);
  request();
  return () => {
    appStore.playhead.onWake(() => undefined);
    document.removeEventListener('visibilitychange', request);
  };
}
