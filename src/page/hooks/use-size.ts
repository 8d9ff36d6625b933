import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '#picture/layout/point.ts';

const ZERO_SIZE: Size = { width: 0, height: 0 };

const measurers = new Set<() => void>();

/** Updates all tracked sizes at once, for a change of layout that must not be painted with the old ones. */
export function remeasureElements(): void {
  for (const measure of measurers) measure();
}

/** A client size is rounded to the nearest pixel. Left so, the observer would correct it at once, with another render. */
function roundDown(clientPx: number, computed: string): number {
  return Math.min(clientPx, Math.floor(Number.parseFloat(computed)) || clientPx);
}

/** Tracks an element's size in whole pixels. Returns `initial` until the element has been measured. */
export function useElementSize<E extends Element>(
  initial: Size = ZERO_SIZE,
  measuresAtOnce = true,
): readonly [RefObject<E | null>, Size] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || typeof ResizeObserver === 'undefined') return;
    const update = (width: number, height: number): void =>
      setSize((previous) => (previous.width === width && previous.height === height ? previous : { width, height }));
    const measure = (): void => {
      if (element.clientWidth === 0) return;
      const { width, height } = getComputedStyle(element);
      update(roundDown(element.clientWidth, width), roundDown(element.clientHeight, height));
    };

    // Measure now: ResizeObserver fires a frame later, and until then the page would invite clicks on unrendered
    // content.
    if (measuresAtOnce) measure();
    measurers.add(measure);

    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) update(Math.floor(entry.contentRect.width), Math.floor(entry.contentRect.height));
    });
    observer.observe(element);
    return () => {
      measurers.delete(measure);
      observer.disconnect();
    };
  }, [measuresAtOnce]);
  return [ref, size];
}

/**
 * Like `useElementSize`, but waits for the browser's own layout instead of forcing one. The size arrives before the
 * first paint, and what is rendered with it a frame later.
 */
export function useObservedSize<E extends Element>(): readonly [RefObject<E | null>, Size] {
  return useElementSize(ZERO_SIZE, false);
}
