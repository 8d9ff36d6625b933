import { createStore } from 'zustand/vanilla';

/**
 * True from the start of the page until the run of its link or history entry is open. The store holds the default run
 * in the meantime, which must not be shown.
 */
export const isOpeningLinkStore = createStore<boolean>()(() => false);
