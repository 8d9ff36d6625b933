import type { App } from '../state/store.ts';

/**
 * The only requestAnimationFrame loop of the page. It runs while something moves and the page is visible, and stands
 * still otherwise. Returns how to stop it.
 */
export function startFrameLoop(app: App): () => void {
  let last: number | null = null;
  let pending = false;

  const frame = (now: number): void => {
    pending = false;
    app.playhead.frame(last === null ? 0 : now - last);
    last = now;
    request();
  };
  const request = (): void => {
    if (pending) return;
    if (!app.playhead.isMoving || document.hidden) {
      last = null;
      return;
    }
    pending = true;
    // Long work gets a task of its own, apart from the one in which the browser draws.
    if (app.getState().progress === null) requestAnimationFrame(frame);
    else requestAnimationFrame((now) => setTimeout(frame, 0, now));
  };
  app.playhead.onWake(request);
  document.addEventListener('visibilitychange', request);
  request();
  return () => document.removeEventListener('visibilitychange', request);
}
