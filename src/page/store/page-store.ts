import { createStore, type StoreApi } from 'zustand/vanilla';
import { onPageEnd, onPageStart } from '#scheduler/page-lifetime.ts';

/** Creates a store that is emptied when the page ends. Its state may come from storage, so each start creates it anew. */
export function createPageStore<State>(createState: (store: StoreApi<State>) => State): StoreApi<State> {
  const store = createStore<State>()((_set, _get, api) => createState(api));
  onPageStart(() => {
    store.setState(createState(store), true);
    onPageEnd(() => store.setState(store.getInitialState(), true));
  });
  return store;
}

/** Subscribes from the start of each page to its end. Call it at the top level of a module. */
export function watchStore<State>(store: StoreApi<State>, listener: (state: State, before: State) => void): void {
  onPageStart(() => onPageEnd(store.subscribe(listener)));
}
