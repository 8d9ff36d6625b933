import { createStore } from 'zustand/vanilla';
import type { StepChoice } from '../../engine/simulation/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { appStore } from '../state/hooks.ts';
import { restoreFocusTo } from '../state/open-menu.ts';
import { openPanel } from '../state/panels.ts';
import { currentTimeline } from '../state/store.ts';

/** Whether a person chooses what happens next. The run knows nothing of it: a choice is an action like every other. */
export const manualSchedulingStore = createStore<boolean>()(() => false);
let unsubscribe: (() => void) | null = null;
/** What gets the focus back. */
let opener: Element | null = null;
/** The runs as they were right after a choice: undo takes it back there, and nothing else. */
const timelinesAfterChoice = new WeakSet<Timeline>();

/** Time stands still, and Details lists all possible next events. */
export function startManualScheduling(): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPanel('details');
  opener = document.activeElement;
  // Whoever lets the run play lets time choose.
  unsubscribe ??= appStore.subscribe((state) => {
    if (state.playing) stopManualScheduling(false);
  });
  manualSchedulingStore.setState(true, true);
}

export function stopManualScheduling(restoreFocus = true): void {
  unsubscribe?.();
  unsubscribe = null;
  appStore.getState().setHover(null);
  manualSchedulingStore.setState(false, true);
  if (restoreFocus) restoreFocusTo(opener);
  opener = null;
}

/** The chosen step is taken. */
export function chooseNextEvent(choice: StepChoice): void {
  appStore.getState().setHover(null);
  appStore.getState().act(choice);
  timelinesAfterChoice.add(currentTimeline(appStore.getState()));
}

/** Undoes the last choice if it was made here just now; else goes one event back, as that is another person's run. */
export function undoLastChoice(): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (timelinesAfterChoice.has(timeline) && state.cursor.step === timeline.steps) state.undo();
  else state.stepBack();
}
