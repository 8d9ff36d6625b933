import { afterEach, beforeEach, vi } from 'vitest';

/** jsdom has no layout, so this stubs ResizeObserver to report the given size for every element immediately. */
export function stubElementSize(width: number, height: number): void {
  class FixedObserver implements ResizeObserver {
    private readonly callback: ResizeObserverCallback;
    constructor(callback: ResizeObserverCallback) {
      this.callback = callback;
    }
    observe(target: Element): void {
      const contentRect = { width, height } as DOMRectReadOnly;
      this.callback([{ contentRect, target } as ResizeObserverEntry], this);
    }
    unobserve(): void {}
    disconnect(): void {}
  }
  beforeEach(() => {
    vi.stubGlobal('ResizeObserver', FixedObserver);
  });
  afterEach(() => {
    vi.unstubAllGlobals();
  });
}
