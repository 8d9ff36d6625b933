import type { MouseEvent } from 'react';
import { pageState } from '#scheduler/page-lifetime.ts';

/** A question's choices can appear under a finger or a mouse that keeps pressing *Continue*. That must not answer it. */

/** A finger never hits one spot twice, but nobody reads a question in less than this pause. */
const FINGER = { maxDistancePx: 32, maxPauseMs: 1500 };
/** A mouse that has not moved has not chosen anything, however long it has rested. */
const MOUSE = { maxDistancePx: 4, maxPauseMs: Infinity };

const lastTap = pageState(() => ({ x: -Infinity, y: -Infinity, atMs: 0 }));

export function recordTap({ clientX, clientY, detail }: MouseEvent): void {
  const isByPointer = detail > 0 && clientX + clientY > 0;
  if (isByPointer) Object.assign(lastTap(), { x: clientX, y: clientY, atMs: performance.now() });
}

/** For the capture phase: stops a tap or a click that repeats the recorded one. */
export function stopStrayTap(tap: MouseEvent): void {
  const { x, y, atMs } = lastTap();
  const { maxDistancePx, maxPauseMs } = matchMedia('(pointer: coarse)').matches ? FINGER : MOUSE;
  const isNear = Math.hypot(tap.clientX - x, tap.clientY - y) <= maxDistancePx;
  if (!isNear || performance.now() - atMs > maxPauseMs) return;

  tap.stopPropagation();
  recordTap(tap);
}
