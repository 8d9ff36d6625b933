import { type RefObject, useEffect, useRef } from 'react';
import type { PanelImperativeHandle } from 'react-resizable-panels';
import { useAppState } from '../store/hooks.ts';

/** The most of the height that a long handler may take from the picture, in percent. */
const MAX_SHARE = 59;

interface PanelRefs {
  readonly panelRef: RefObject<PanelImperativeHandle | null>;
  readonly elementRef: RefObject<HTMLDivElement | null>;
}

/**
 * Lets the event pane grow to fit a long handler. It shrinks back only when playback starts, so that stepping does not
 * shake the picture. `getUsualShare` returns null if the pane must keep its size, and must be memoized.
 */
export function useGrowingEventPane(getUsualShare: () => number | null): PanelRefs {
  const panelRef = useRef<PanelImperativeHandle>(null);
  const elementRef = useRef<HTMLDivElement>(null);
  const hasGrown = useRef(false);
  const playing = useAppState((state) => state.playing);

  useEffect(() => {
    const element = elementRef.current;
    const usualShare = getUsualShare();
    if (element === null || usualShare === null) return;
    if (playing) {
      if (hasGrown.current) panelRef.current?.resize(`${usualShare}%`);
      hasGrown.current = false;
      return;
    }

    const grow = (): void => {
      const pane = element.querySelector('.handler')?.closest('.inspector');
      const overflow = pane ? pane.scrollHeight - pane.clientHeight : 0;
      if (overflow <= 0 || panelRef.current === null || getUsualShare() === null) return;

      const { asPercentage, inPixels } = panelRef.current.getSize();
      panelRef.current.resize(`${Math.min(MAX_SHARE, (asPercentage * (inPixels + overflow)) / inPixels)}%`);
      hasGrown.current = true;
    };
    // The panels have their sizes only after their first render.
    const frame = requestAnimationFrame(grow);
    const observer = new MutationObserver(grow);
    observer.observe(element, { childList: true, subtree: true });
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
    };
  }, [playing, getUsualShare]);

  return { panelRef, elementRef };
}
