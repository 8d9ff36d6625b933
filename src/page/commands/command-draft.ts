import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** What the user has typed into the action bar's command field, or null. The field and its menu both send it. */
const draftStore = createStore<string | null>()(() => null);

export const getCommandDraft = (): string | null => draftStore.getState();
export const setCommandDraft = (draft: string | null): void => draftStore.setState(draft, true);

/** The draft ends with the component that shows the field. */
export function useCommandDraft(): string | null {
  useEffect(() => () => setCommandDraft(null), []);
  return useStore(draftStore);
}
