import { markBusy, onBusyChange } from '#scheduler/busy.ts';
import { onPageEnd } from '#scheduler/page-lifetime.ts';
import { appStore } from '../store/store.ts';

/**
 * Keeps `data-busy` on the root element while the page loads or computes anything that it is going to show. Playback
 * and workers do not count. index.html starts with the attribute set.
 */
export function startBusySignal(): void {
  onBusyChange((isBusy) => document.documentElement.toggleAttribute('data-busy', isBusy));

  // A long seek is advanced by the frame loop, so it has no promise.
  let endSeek: (() => void) | null = null;
  const unsubscribe = appStore.subscribe(({ progress }) => {
    if (progress !== null) {
      endSeek ??= markBusy();
    } else {
      endSeek?.();
      endSeek = null;
    }
  });
  onPageEnd(unsubscribe);
}
