import type { MouseEvent } from 'react';
import { pageState } from '#scheduler/page-lifetime.ts';

/** The two taps of a double tap are at most this far apart. */
const MAX_PAUSE_MS = 500;
const MAX_DISTANCE_PX = 32;

const lastPress = pageState(() => ({
  button: null as Element | null,
  action: null as string | null,
  x: 0,
  y: 0,
  atMs: 0,
}));

const getAction = (button: Element | null): string | null => button?.getAttribute('data-action') ?? null;

/**
 * For the capture phase: stops the second half of a double tap if the first has replaced its button by another, or
 * changed its `data-action`, as from restarting one server to restarting the next.
 */
export function stopTapOnReplacement(tap: MouseEvent): void {
  const { clientX: x, clientY: y, timeStamp: atMs, detail, target } = tap;
  if (detail === 0 || x + y === 0) return;

  const last = lastPress();
  const isRepeat = atMs - last.atMs <= MAX_PAUSE_MS && Math.hypot(x - last.x, y - last.y) <= MAX_DISTANCE_PX;
  const isReplaced = last.button?.getClientRects().length === 0 || getAction(last.button) !== last.action;
  const button = (target as Element).closest('button');
  if (isRepeat && isReplaced) tap.stopPropagation();
  else Object.assign(last, { button, action: getAction(button), x, y, atMs });
}
