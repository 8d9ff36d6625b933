import type { StepChoice } from '#engine/simulation/types.ts';
import { performActions } from '#page/commands/action-command.ts';
import { playPreviousEvent } from '#page/scene/played-step.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Timelines produced by a choice. At the end of one of these, undo reverts exactly that choice. */
const timelinesAfterChoice = new WeakSet<Timeline>();

/** Runs the chosen event as the next step. */
export function chooseNextEvent(choice: StepChoice): void {
  appStore.getState().setHover(null);
  performActions(choice);
  timelinesAfterChoice.add(currentTimeline(appStore.getState()));
}

/** Undoes the last choice if the user has just made it. Otherwise steps back one event without changing the run. */
export function undoLastChoice(): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (timelinesAfterChoice.has(timeline) && state.cursor.step === timeline.steps) state.undo();
  else playPreviousEvent();
}
