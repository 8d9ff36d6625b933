import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '#picture/layout/point.ts';

const ZERO_SIZE: Size = { width: 0, height: 0 };

const measurers = new Set<() => void>();

/** Updates all tracked sizes at once, for a change of layout that must not be painted with the old ones. */
export function remeasureElements(): void {
  for (const measure of measurers) measure();
}

/** Tracks an element's size in whole pixels. Returns `initial` until the element has been measured. */
export function useElementSize<E extends Element>(initial: Size = ZERO_SIZE): readonly [RefObject<E | null>, Size] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || typeof ResizeObserver === 'undefined') return;
    const update = (width: number, height: number): void =>
      setSize((previous) => (previous.width === width && previous.height === height ? previous : { width, height }));
    const measure = (): void => {
      if (element.clientWidth > 0) update(element.clientWidth, element.clientHeight);
    };

    // Measure now: ResizeObserver fires a frame later, and until then the page would invite clicks on unrendered
    // content.
    measure();
    measurers.add(measure);

    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) update(Math.floor(entry.contentRect.width), Math.floor(entry.contentRect.height));
    });
    observer.observe(element);
    return () => {
      measurers.delete(measure);
      observer.disconnect();
    };
  }, []);
  return [ref, size];
}
