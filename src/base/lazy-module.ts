import { assert } from './assert.ts';

/** Code that loads on demand, and can be used synchronously from then on. */
export interface LazyModule<Module> {
  /** A failure is not remembered, so the next call tries again. */
  readonly load: () => Promise<Module>;
  /** Like `load`, for a module that nobody waits for yet. */
  readonly preload: () => Promise<Module>;
  /** Returns the module, or null until it has loaded. */
  readonly peek: () => Module | null;
  /** Returns the module, which must have loaded. */
  readonly get: () => Module;
}

/** What the page adds to every load, from layers that this one may not import. */
interface LoadHooks {
  /** Loads what the imported code has asked for by running. The module counts as loaded only afterwards. */
  readonly afterImport: () => Promise<unknown>;
  /** Wraps a load that somebody waits for. */
  readonly track: <T>(loading: Promise<T>) => Promise<T>;
}

let hooks: LoadHooks = { afterImport: () => Promise.resolve(), track: (loading) => loading };
const listeners = new Set<() => void>();

export function setLoadHooks(pageHooks: LoadHooks): void {
  hooks = pageHooks;
}

/** Calls the listener whenever a lazy module has loaded. Returns the function that unsubscribes. */
export function subscribeToLoads(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Declares a lazy module. Its dependencies load in parallel with it, and have loaded by the time that it has. */
export function lazyModule<Module>(
  importModule: () => Promise<Module>,
  dependencies: readonly LazyModule<unknown>[] = [],
): LazyModule<Module> {
  let loaded: Module | null = null;

  const preload = async (): Promise<Module> => {
    if (loaded !== null) return loaded;

    const [module] = await Promise.all([importModule(), ...dependencies.map((each) => each.preload())]);
    await hooks.afterImport();

    // Of several calls at once, the first to finish counts.
    if (loaded === null) {
      loaded = module;
      for (const listener of listeners) listener();
    }
    return loaded;
  };

  return {
    load: () => (loaded === null ? hooks.track(preload()) : Promise.resolve(loaded)),
    preload,
    peek: () => loaded,
    get: () => {
      assert(loaded !== null, 'a lazy module must be loaded before use');
      return loaded;
    },
  };
}

/**
 * A lazy module that a layer calls but may not import, because it lies above that layer. An entry point says where it
 * comes from. The test for import cycles cannot see these calls, so prefer an import.
 */
interface Port<Module> extends LazyModule<Module> {
  readonly provide: (importModule: () => Promise<Module>) => void;
  /** False where the entry point has no use for the module, as the command line has none for the page's texts. */
  readonly isProvided: () => boolean;
}

export function createPort<Module>(name: string): Port<Module> {
  let provided: (() => Promise<Module>) | null = null;
  const importProvided = (): Promise<Module> => {
    assert(provided !== null, `the entry point must provide the ${name}`);
    return provided();
  };

  return {
    ...lazyModule(importProvided),
    provide: (importModule) => {
      provided = importModule;
    },
    isProvided: () => provided !== null,
  };
}
