import { findAdjacentRowStep } from '../../run/story/navigation.ts';
import { appStore, currentTimeline } from '../store/store.ts';

/** Goes to the next or previous row of the story. Without one, it goes on by events or back to the start. */
export function goToAdjacentRow(direction: 1 | -1): void {
  const { step } = appStore.playhead.settle();
  const state = appStore.getState();
  const found = findAdjacentRowStep(currentTimeline(state), step, direction);
  if (found === null && direction === 1) state.stepForward();
  else state.openAt(found ?? 0, 0);
}
