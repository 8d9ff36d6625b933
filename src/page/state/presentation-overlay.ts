import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** A place in the picture, in thousandths of its width and height, so that it is the same on every screen. */
export type OverlayPoint = readonly [x: number, y: number];

/** What lies over the picture. */
export interface OverlayState {
  /** Nothing is to be seen, so that the room looks at the speaker. */
  readonly blank: boolean;
  /** The room keeps what it sees and takes no clicks, while the speaker goes on. */
  readonly frozen: boolean;
  /** Where the card stood that was chosen in a place, until the headline has moved in from there. */
  readonly card: { readonly x: number; readonly y: number } | null;
  /** What the hand with the pointer does: it shows a place, or draws. */
  readonly hand: 'none' | 'pointer' | 'pen';
  readonly pointer: OverlayPoint | null;
  /** Drawn by hand; gone at the next stop. */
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
