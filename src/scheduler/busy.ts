import { pageState, unlessPageEnds } from './page-lifetime.ts';

/** Counts the downloads and computations in progress, so that the page can signal when it is idle. */

interface Activity {
  /** Each operation is represented by the function that ends it. */
  readonly pending: Set<() => void>;
  readonly idleWaiters: (() => void)[];
  listener: ((isBusy: boolean) => void) | null;
}

const activity = pageState<Activity>(() => ({ pending: new Set(), idleWaiters: [], listener: null }));

/** Sets the function that is called when the first operation begins and when the last one ends. */
export function onBusyChange(listener: (isBusy: boolean) => void): void {
  activity().listener = listener;
}

/** Counts an operation until the returned function is called. */
export function markBusy(): () => void {
  const end = (): void => {
    const { pending, listener, idleWaiters } = activity();
    if (!pending.delete(end) || pending.size > 0) return;
    listener?.(false);
    for (const resolve of idleWaiters.splice(0)) resolve();
  };

  const { pending, listener } = activity();
  pending.add(end);
  if (pending.size === 1) listener?.(true);
  return end;
}

/** Resolves as soon as no operation is in progress. An operation that awaits this would never end. */
export function whenIdle(): Promise<void> {
  const { pending, idleWaiters } = activity();
  return pending.size === 0 ? Promise.resolve() : new Promise((resolve) => idleWaiters.push(resolve));
}

/** Counts a promise until it settles. If the page ends first, the result never settles. */
export function whileBusy<T>(promise: Promise<T>): Promise<T> {
  return unlessPageEnds(promise.finally(markBusy()));
}
