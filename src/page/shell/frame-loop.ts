import { getPageSignal, requestPageFrame, setPageTimeout } from '#scheduler/page-lifetime.ts';
import { appStore } from '../store/store.ts';

/** Each step renders the whole picture, so fast playback skips the frames that follow one too closely. */
const MIN_RENDER_INTERVAL_MS = 30;
/** Up to this speed, in virtual seconds per real second, the eye follows a message and would see a skipped frame. */
const MAX_SMOOTH_SPEED = 0.1;

/** Starts the page's only requestAnimationFrame loop, which runs while something moves and the page is visible. */
export function startFrameLoop(): void {
  let last: number | null = null;
  let pending = false;
  let maySkip = false;

  const frame = (now: number): void => {
    pending = false;
    if (last === null || !maySkip || now - last >= MIN_RENDER_INTERVAL_MS) {
      const { cursor, speed } = appStore.getState();
      appStore.playhead.frame(last === null ? 0 : now - last);
      maySkip = (speed ?? 0) > MAX_SMOOTH_SPEED && appStore.getState().cursor.step !== cursor.step;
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
    if (appStore.getState().progress === null) requestPageFrame(frame);
    else requestPageFrame((now) => setPageTimeout(() => frame(now)));
  };

  const signal = getPageSignal();
  appStore.playhead.onWake(request);
  document.addEventListener('visibilitychange', request, { signal });
  // Any input completes a step that is being played, so that the user sees the moment at which it acts.
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, () => appStore.playhead.settle(), { capture: true, signal });

  request();
}
