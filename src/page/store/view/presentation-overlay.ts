import { appStore } from '../store.ts';
import type { OverlayState } from './view-types.ts';

export function updateOverlay(change: Partial<OverlayState>): void {
  appStore.setState(({ overlay }) => ({ overlay: { ...overlay, ...change } }));
}

export function toggleBlank(): void {
  updateOverlay({ blank: !appStore.getState().overlay.blank });
}

export function toggleAnnotationTool(hand: OverlayState['hand']): void {
  updateOverlay({ hand: appStore.getState().overlay.hand === hand ? 'none' : hand, pointer: null });
}

export function clearPenStrokes(): void {
  if (appStore.getState().overlay.strokes.length > 0) updateOverlay({ strokes: [] });
}
