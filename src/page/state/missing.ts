import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Messages } from '../../texts/index.ts';

/** What the page can say is missing. */
export type Thing = keyof Messages['missing']['things'];

type Load = () => Promise<unknown>;

interface Missing {
  /** What did not come and is waited for, by what loads it. */
  readonly things: ReadonlyMap<Load, Thing>;
  /**
   * The host has the page, but not this file of it: there is another version by now, or the browser does not ask again
   * for a module that once failed, as browsers did until 2026. Then only a reload helps.
   */
  readonly needsReload: boolean;
}

const missing = createStore<Missing>()(() => ({ things: new Map(), needsReload: false }));

export function useMissing<T>(selector: (state: Missing) => T): T {
  return useStore(missing, selector);
}

const FIRST_PAUSE_MS = 2000;
const LONGEST_PAUSE_MS = 60_000;
/** In a bad network a request can hang for minutes. After this time the page says what is missing. */
const PATIENCE_MS = 8000;

/** What the first click of a visit needs. */
const FIRST: readonly Thing[] = ['simulator', 'language'];
let turnOfTheRest: Promise<unknown> = Promise.resolve();

/** Leaves network and processor to what the first click needs: everything else waits until then. */
export function holdBackTheRest(until: Promise<unknown>): void {
  turnOfTheRest = until;
}

/**
 * Loads what the page cannot do without, however often it has to try: again when the network is back, after a pause, and
 * when somebody asks for it. Until then `missing` has it.
 */
export async function keepTrying<T>(thing: Thing, load: () => Promise<T>): Promise<T> {
  if (!FIRST.includes(thing)) await turnOfTheRest;
  const tell = (): void => {
    missing.setState(({ things }) => ({ things: new Map(things).set(load, thing) }));
    void isPageThere().then((needsReload) => missing.setState({ needsReload }));
  };
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(pauseMs * 2, LONGEST_PAUSE_MS)) {
    const slow = setTimeout(tell, PATIENCE_MS);
    try {
      const loaded = await load();
      const things = new Map(missing.getState().things);
      if (things.delete(load)) missing.setState({ things });
      return loaded;
    } catch {
      tell();
    } finally {
      clearTimeout(slow);
    }
    await nextTry(pauseMs);
  }
}

/** Asks once more for everything that is missing. */
export function tryAgain(): void {
  dispatchEvent(new Event('online'));
}

/** Waits for the network to come back, for somebody who does not want to wait, or for so long. */
export function nextTry(pauseMs = FIRST_PAUSE_MS): Promise<void> {
  return new Promise((resolve) => {
    const go = (): void => {
      clearTimeout(timer);
      removeEventListener('online', go);
      resolve();
    };
    const timer = setTimeout(go, pauseMs);
    addEventListener('online', go);
  });
}

/** Whether a reload would bring a page. A frame without an origin is not told more than that somebody answers. */
async function isPageThere(): Promise<boolean> {
  try {
    const { ok, type } = await fetch(location.href, { mode: 'no-cors', cache: 'no-store' });
    return ok || type === 'opaque';
  } catch {
    return false;
  }
}

/** What a reload would lose is written down first: by whoever keeps the address. */
let write = (): void => undefined;

export function beforeReload(keep: () => void): void {
  write = keep;
}

/** Loads the page again; it comes back at the same moment. */
export function reloadPage(): void {
  write();
  location.reload();
}

/** A deed that came to nothing, because files that it needs did not come. */
export class NotLoaded extends Error {
  readonly thing: Thing;

  constructor(thing: Thing, cause: unknown) {
    super(thing, { cause });
    this.thing = thing;
  }
}

let waiting = 0;

/** Shows at once, by a line at the top of the page, that something is on its way. */
export function awaited<T>(loading: Promise<T>): Promise<T> {
  const count = (more: number): void => {
    waiting += more;
    document.documentElement.toggleAttribute('data-awaited', waiting > 0);
  };
  count(1);
  return loading.finally(() => count(-1));
}

/** Names what a person asked for, should it not come. Nobody has to catch that: src/page/start/later.ts tells it. */
export function naming<T>(thing: Thing, loading: Promise<T>): Promise<T> {
  return awaited(loading).catch((error: unknown) => {
    throw new NotLoaded(thing, error);
  });
}
