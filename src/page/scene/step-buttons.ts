import { appStore } from '../store/store.ts';
import { navigateByArrowKey } from './presenting.ts';

/** Goes to the next stop or, in a run without stops, to the next event. */
export function goToNextStopOrEvent(): void {
  if (appStore.getState().scenario.beats === undefined) appStore.getState().stepForward();
  else navigateByArrowKey(1);
}

export function goToPreviousStopOrEvent(): void {
  if (appStore.getState().scenario.beats === undefined) appStore.getState().stepBack();
  else navigateByArrowKey(-1);
}
