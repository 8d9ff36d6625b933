/** Counts the downloads and computations in progress, so that the page can signal when it is idle. */

let pendingCount = 0;
let listener: ((isBusy: boolean) => void) | null = null;

/** Sets the function that is called when the first operation begins and when the last one ends. */
export function onBusyChange(callback: typeof listener): void {
  listener = callback;
}

/** Counts an operation until the returned function is called, which must happen once. */
export function markBusy(): () => void {
  if (pendingCount++ === 0) listener?.(true);
  return () => {
    if (--pendingCount === 0) listener?.(false);
  };
}

/** Counts a promise until it settles. */
export function whileBusy<T>(promise: Promise<T>): Promise<T> {
  return promise.finally(markBusy());
}
