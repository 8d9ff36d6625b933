import { createStore } from 'zustand/vanilla';
import type { StepChoice } from '../../engine/simulation/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { restoreFocusTo } from '../store/open-menu.ts';
import { openPanel } from '../store/panels.ts';
import { appStore, currentTimeline } from '../store/store.ts';

/** True while the user picks each next event by hand. This is UI state only: a choice is an ordinary action. */
export const manualSchedulingStore = createStore<boolean>()(() => false);
let unsubscribe: (() => void) | null = null;
/** The element that gets the focus back when manual scheduling ends. */
let opener: Element | null = null;
/** Timelines produced by a choice. At the end of one of these, undo reverts exactly that choice. */
const timelinesAfterChoice = new WeakSet<Timeline>();

/** Pauses playback and lists all possible next events in the workbench. */
export function startManualScheduling(): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPanel('events');
  openPanel('details');
  opener = document.activeElement;
  // Starting playback ends manual scheduling.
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

/** Runs the chosen event as the next step. */
export function chooseNextEvent(choice: StepChoice): void {
  appStore.getState().setHover(null);
  appStore.getState().act(choice);
  timelinesAfterChoice.add(currentTimeline(appStore.getState()));
}

/** Undoes the last choice if the user has just made it. Otherwise steps back one event without changing the run. */
export function undoLastChoice(): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (timelinesAfterChoice.has(timeline) && state.cursor.step === timeline.steps) state.undo();
  else state.stepBack();
}
