import { pageState } from '#scheduler/page-lifetime.ts';
import { isProjectorWindow } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { leaveViewMode } from '../store/view/page-actions.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';

/** Leaves presentation mode and full screen. Tools do that too, and presenting.ts opens scenes through them. */

export function exitPresentationMode(): void {
  if (document.fullscreenElement) toggleFullScreen();
  if (isProjectorWindow(appStore.getState())) return;
  updateOverlay({ blank: false, frozen: false, hand: 'none', showsStory: false, showsCode: false, showsEditor: false });
  leaveViewMode();
}

/** True if full screen was requested and has not been granted, whether still pending or denied. */
const fullScreen = pageState(() => ({ isPending: false }));

export function isFullScreenPending(): boolean {
  return fullScreen().isPending;
}

export function toggleFullScreen(): void {
  fullScreen().isPending = !document.fullscreenElement;
  if (!document.fullscreenEnabled) return;

  const change = fullScreen().isPending ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  const onGranted = (): void => {
    fullScreen().isPending = false;
  };
  void change.then(onGranted, () => undefined);
}
