import { useEffect, useState } from 'react';

const POINTER_REST_MS = 3000;

/** Returns whether the pointer has not moved for a while. Always false unless `isActive`. */
export function usePointerRest(isActive: boolean): boolean {
  const [isResting, setResting] = useState(false);

  useEffect(() => {
    if (!isActive) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const wake = (): void => {
      setResting(false);
      clearTimeout(timer);
      timer = setTimeout(setResting, POINTER_REST_MS, true);
    };
    wake();
    const controller = new AbortController();
    for (const type of ['pointermove', 'pointerdown']) addEventListener(type, wake, { signal: controller.signal });
    return () => {
      controller.abort();
      clearTimeout(timer);
    };
  }, [isActive]);

  return isActive && isResting;
}
