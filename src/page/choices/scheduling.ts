import { createStore } from 'zustand/vanilla';
import type { StepChoice } from '../../engine/simulation/types.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { appStore } from '../state/hooks.ts';
import { focusAgain } from '../state/open-menu.ts';
import { openPanel } from '../state/panels.ts';
import { currentTimeline } from '../state/store.ts';

/** Whether a person chooses what happens next. The run knows nothing of it: a choice is an action like every other. */
export const scheduling = createStore<boolean>()(() => false);
let stop: (() => void) | null = null;
/** What gets the focus back. */
let opener: Element | null = null;
/** The runs as they were right after a choice: undo takes it back there, and nothing else. */
const chosen = new WeakSet<Timeline>();

/** Time stands still, and Details lists all possible next events. */
export function startScheduling(): void {
  const { playing, pause } = appStore.getState();
  if (playing) pause();
  openPanel('details');
  opener = document.activeElement;
  // Whoever lets the run play lets time choose.
  stop ??= appStore.subscribe((state) => {
    if (state.playing) stopScheduling(false);
  });
  scheduling.setState(true, true);
}

export function stopScheduling(givesFocusBack = true): void {
  stop?.();
  stop = null;
  appStore.getState().setHover(null);
  scheduling.setState(false, true);
  if (givesFocusBack) focusAgain(opener);
  opener = null;
}

/** The chosen step is taken. */
export function choose(choice: StepChoice): void {
  appStore.getState().setHover(null);
  appStore.getState().act(choice);
  chosen.add(currentTimeline(appStore.getState()));
}

/** Undoes the last choice if it was made here just now; else goes one event back, as that is another person's run. */
export function takeBack(): void {
  const state = appStore.getState();
  const timeline = currentTimeline(state);
  if (chosen.has(timeline) && state.cursor.step === timeline.steps) state.undo();
  else state.stepBack();
}
