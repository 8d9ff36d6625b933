import { appStore } from './store.ts';

/** Goes to the next stop or, in a run without stops, to the next event. Scene navigation is not in the first chunk. */
export function goToNextStopOrEvent(): void {
  if (appStore.getState().scenario.beats === undefined) appStore.getState().stepForward();
  else void import('./presenting.ts').then(({ navigateByArrowKey }) => navigateByArrowKey(1));
}

export function goToPreviousStopOrEvent(): void {
  if (appStore.getState().scenario.beats === undefined) appStore.getState().stepBack();
  else void import('./presenting.ts').then(({ navigateByArrowKey }) => navigateByArrowKey(-1));
}
