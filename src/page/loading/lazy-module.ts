import { whileBusy } from '#scheduler/busy.ts';
import { withTranslations } from '#texts/index.ts';
import { refreshViews } from '../store/view/page-actions.ts';

interface LazyModule<Module> {
  readonly load: () => Promise<Module>;
  /** The module, or null until it has loaded. */
  readonly peek: () => Module | null;
}

/** A module that store selectors read synchronously, such as a feature's headline. They run again once it has loaded. */
export function lazyModule<Module>(importModule: () => Promise<Module>): LazyModule<Module> {
  let loaded: Module | null = null;
  return {
    load: async () => {
      if (loaded === null) {
        loaded = await whileBusy(withTranslations(importModule()));
        refreshViews();
      }
      return loaded;
    },
    peek: () => loaded,
  };
}
