import { compareCursors } from '#timeline/stop-finder.ts';
import { paintPictureFirst } from '../store/pane-store.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { isAwaitingAnswer } from './quiz.ts';

/**
 * Lets `move` take the cursor to a nearby moment, and plays the way there. The cursor is at the end at once, so links,
 * undo and the next input do not depend on how far the picture has got.
 */
export function playStep(move: () => void): void {
  const from = appStore.playhead.settle();
  const timeline = currentTimeline(appStore.getState());

  const moveAndGlide = (): void => {
    move();

    const state = appStore.getState();
    const isOnSameRun = currentTimeline(state) === timeline && state.progress === null;
    // The way back to an open question leads through its answer.
    const wouldSpoil = compareCursors(state.cursor, from) < 0 && isAwaitingAnswer(state);
    if (isOnSameRun && !wouldSpoil) appStore.playhead.glideFrom(from);
  };
  paintPictureFirst(() => appStore.playhead.withoutFrames(moveAndGlide));
}

export function playNextEvent(): void {
  playStep(appStore.getState().stepForward);
}

export function playPreviousEvent(): void {
  playStep(appStore.getState().stepBack);
}
