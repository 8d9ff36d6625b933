import type { AppState, RunCursor } from '../types.ts';

/** While a step is played, the picture trails behind the cursor. Views of the picture ask these, and not the cursor. */

export function getDrawnCursor({ glide, cursor }: AppState): RunCursor {
  return glide?.drawn ?? cursor;
}

/** A moving picture leaves out the marks about single events, which would flicker. */
export function isPictureMoving({ glide, playing }: AppState): boolean {
  return playing || glide !== null;
}
