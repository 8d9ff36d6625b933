import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** A point in the picture, in thousandths of its width and height, so that it is independent of the screen size. */
export type OverlayPoint = readonly [x: number, y: number];

/** State of the overlays on top of the picture. */
export interface OverlayState {
  /** Blacks out the screen, so that the audience looks at the speaker. */
  readonly blank: boolean;
  /** Freezes the audience's window and blocks its input, while the speaker's window continues. */
  readonly frozen: boolean;
  /** Position of the card clicked on a route page. Cleared once the headline has animated in from there. */
  readonly card: { readonly x: number; readonly y: number } | null;
  /** The active annotation tool. */
  readonly hand: 'none' | 'pointer' | 'pen';
  readonly pointer: OverlayPoint | null;
  /** Pen strokes. They are cleared when the cursor moves to another step. */
  readonly strokes: readonly (readonly OverlayPoint[])[];
}

const INITIAL_STATE: OverlayState = {
  blank: false,
  frozen: false,
  card: null,
  hand: 'none',
  pointer: null,
  strokes: [],
};

export const overlayStore = createStore<OverlayState>()(() => INITIAL_STATE);

export function useOverlayState<T>(selector: (state: OverlayState) => T): T {
  return useStore(overlayStore, selector);
}

export function toggleAnnotationTool(hand: OverlayState['hand']): void {
  overlayStore.setState((state) => ({ hand: state.hand === hand ? 'none' : hand, pointer: null }));
}

export function clearPenStrokes(): void {
  if (overlayStore.getState().strokes.length > 0) overlayStore.setState({ strokes: [] });
}
