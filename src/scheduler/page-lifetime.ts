/**
 * Scopes listeners, timers and state to the page, so that ending it leaves nothing behind. In a worker and on the command
 * line no page starts or ends, and they last as long as the process.
 */

type Cleanup = () => void;

const installers: (() => void)[] = [];
const cleanups = new Set<Cleanup>();
/** Ends the page that is running. Null if there is none. */
let endRunningPage: Cleanup | null = null;

/** Runs a cleanup when the page ends, before those registered earlier. Returns a function that runs it ahead of time. */
export function onPageEnd(cleanup: Cleanup): Cleanup {
  const runOnce = (): void => {
    if (cleanups.delete(runOnce)) cleanup();
  };
  cleanups.add(runOnce);
  return runOnce;
}

/** Runs `install` whenever a page starts. A lazy module loads after the start, so then it also runs at once. */
export function onPageStart(install: () => void): void {
  installers.push(install);
  if (endRunningPage !== null) install();
}

function runCleanups(): void {
  // A cleanup may read page state, which registers another one.
  while (cleanups.size > 0) {
    for (const cleanup of [...cleanups].reverse()) cleanup();
  }
}

/** Ends the previous page, if any, and begins the next. Returns the function that ends it. */
export function beginPageLifetime(): Cleanup {
  runCleanups();

  const end = (): void => {
    if (endRunningPage !== end) return;
    endRunningPage = null;
    runCleanups();
  };
  endRunningPage = end;

  for (const install of installers.slice()) install();
  return end;
}

/** Returns a getter for state that is created on first use, and forgotten when the page ends. */
export function pageState<State extends object>(create: () => State): () => State {
  let state: State | null = null;
  return () => {
    if (state === null) {
      onPageEnd(() => (state = null));
      state = create();
    }
    return state;
  };
}

/** Returns a signal that aborts when the page ends, for `addEventListener`. */
export const getPageSignal = pageState((): AbortSignal => {
  const controller = new AbortController();
  onPageEnd(() => controller.abort());
  return controller.signal;
});

/** Like `setTimeout`, but cancelled when the page ends. Returns a function that cancels it. */
export function setPageTimeout(callback: () => void, delayMs = 0): Cleanup {
  const timer = setTimeout(() => {
    cancel();
    callback();
  }, delayMs);
  const cancel = onPageEnd(() => clearTimeout(timer));
  return cancel;
}

/** Like `requestAnimationFrame`, but cancelled when the page ends. */
export function requestPageFrame(callback: (nowMs: number) => void): void {
  const frame = requestAnimationFrame((nowMs) => {
    cancel();
    callback(nowMs);
  });
  const cancel = onPageEnd(() => cancelAnimationFrame(frame));
}

/** Settles like `promise`, or never if the page ends first. As in a closed tab, the code that awaits it does not go on. */
export function unlessPageEnds<T>(promise: Promise<T>): Promise<T> {
  const signal = getPageSignal();
  const never = (): Promise<never> => new Promise(() => undefined);
  return promise.then(
    (value) => (signal.aborted ? never() : value),
    () => (signal.aborted ? never() : promise),
  );
}
