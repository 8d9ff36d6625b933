import { assert } from './assert.ts';

/**
 * A module that a layer calls but may not import, because it lies above that layer. An entry point provides the function
 * that loads it. The test for import cycles cannot see these calls, so prefer an import.
 */
export interface Port<Module> {
  readonly provide: (load: () => Promise<Module>) => void;
  /** False in a build without the module. What needs it must then be hidden or refused. */
  readonly isProvided: () => boolean;
  /** Calls the provided function each time, so that a failed download can be retried. */
  readonly load: () => Promise<Module>;
  /** Returns the module, or null until it has loaded. */
  readonly peek: () => Module | null;
  /** Returns the module, which must have loaded. */
  readonly get: () => Module;
}

export function createPort<Module>(name: string): Port<Module> {
  let loadModule: (() => Promise<Module>) | null = null;
  let loaded: Module | null = null;

  return {
    provide: (load) => {
      loadModule = load;
    },
    isProvided: () => loadModule !== null,
    load: async () => {
      assert(loadModule !== null, `the entry point must provide the ${name}`);
      loaded = await loadModule();
      return loaded;
    },
    peek: () => loaded,
    get: () => {
      assert(loaded !== null, `the ${name} must be loaded before use`);
      return loaded;
    },
  };
}
