import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '../../picture/layout/point.ts';

const NOTHING: Size = { width: 0, height: 0 };

/** The size of an element in whole px, kept up to date. `first` counts until it is known. */
export function useSize<E extends Element>(first: Size = NOTHING): readonly [RefObject<E | null>, Size] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState(first);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || typeof ResizeObserver === 'undefined') return;
    const take = (width: number, height: number): void =>
      setSize((known) => (known.width === width && known.height === height ? known : { width, height }));
    // An observer tells a frame later, and in that frame the page would offer a click on what is not drawn yet.
    if (element.clientWidth > 0) take(element.clientWidth, element.clientHeight);
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) take(Math.floor(entry.contentRect.width), Math.floor(entry.contentRect.height));
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
