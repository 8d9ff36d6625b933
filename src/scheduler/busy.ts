/** Counts the downloads and computations in progress, so that the page can signal when it is idle. */

/** Each operation is represented by the function that ends it. */
const pending = new Set<() => void>();
let listener: ((isBusy: boolean) => void) | null = null;
const idleWaiters: (() => void)[] = [];

/** Sets the function that is called when the first operation begins and when the last one ends. */
export function onBusyChange(callback: typeof listener): void {
  listener = callback;
}

/** Counts an operation until the returned function is called. */
export function markBusy(): () => void {
  const end = (): void => {
    if (!pending.delete(end) || pending.size > 0) return;
    listener?.(false);
    for (const resolve of idleWaiters.splice(0)) resolve();
  };

  pending.add(end);
  if (pending.size === 1) listener?.(true);
  return end;
}

/** Stops counting the operations in progress. Tests share this module, and one may leave an operation unfinished. */
export function resetBusy(): void {
  pending.clear();
}

/** Resolves as soon as no operation is in progress. An operation that awaits this would never end. */
export function whenIdle(): Promise<void> {
  return pending.size === 0 ? Promise.resolve() : new Promise((resolve) => idleWaiters.push(resolve));
}

/** Counts a promise until it settles. */
export function whileBusy<T>(promise: Promise<T>): Promise<T> {
  return promise.finally(markBusy());
}
