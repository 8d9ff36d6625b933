import { createStore } from 'zustand/vanilla';
import { openPanel } from '../state/panels.ts';

/** Whether somebody has asked for the field that searches events, until it has been given to them. */
export const wantsSearch = createStore<boolean>()(() => false);

/** Shows the events, with the search field ready to be written in. */
export function searchEvents(): void {
  openPanel('events');
  wantsSearch.setState(true, true);
}

/** Whether it is wanted; it is not any more afterwards. */
export function takeWanted(): boolean {
  const was = wantsSearch.getState();
  if (was) wantsSearch.setState(false, true);
  return was;
}
