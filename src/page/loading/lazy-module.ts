import { whileBusy } from '#scheduler/busy.ts';
import { loadLinkTexts, withTranslations } from '#texts/index.ts';
import { refreshViews } from '../store/view/page-actions.ts';

interface LazyModule<Module> {
  readonly load: () => Promise<Module>;
  /** The module, or null until it has loaded. */
  readonly peek: () => Module | null;
}

/** A module that store selectors read synchronously, such as a feature's headline. They run again once it has loaded. */
export function lazyModule<Module>(importModule: () => Promise<Module>): LazyModule<Module> {
  return cacheModule(() => withTranslations(importModule()));
}

/** Like `lazyModule`, for a module that a link waits for. It may use only the texts in src/texts/en/link-tables.ts. */
export function linkModule<Module>(importModule: () => Promise<Module>): LazyModule<Module> {
  return cacheModule(async () => (await Promise.all([importModule(), loadLinkTexts()]))[0]);
}

function cacheModule<Module>(load: () => Promise<Module>): LazyModule<Module> {
  let loaded: Module | null = null;
  return {
    load: async () => {
      if (loaded === null) {
        loaded = await whileBusy(load());
        refreshViews();
      }
      return loaded;
    },
    peek: () => loaded,
  };
}
