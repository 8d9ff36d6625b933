import type { MouseEvent } from 'react';
import { pageState } from '#scheduler/page-lifetime.ts';

/** A question's choices can appear under a finger that keeps tapping *Continue*. Such taps must not answer it. */

/** Nobody reads a question in less time. */
const MAX_PAUSE_MS = 1500;
const MAX_DISTANCE_PX = 32;

const lastTap = pageState(() => ({ x: 0, y: 0, atMs: -Infinity }));

export function recordTap({ clientX, clientY, detail }: MouseEvent): void {
  const isByFinger = detail > 0 && matchMedia('(pointer: coarse)').matches;
  if (isByFinger) Object.assign(lastTap(), { x: clientX, y: clientY, atMs: performance.now() });
}

/** For the capture phase: stops a tap that repeats the recorded one. A pause or another place ends the series. */
export function stopStrayTap(tap: MouseEvent): void {
  const { x, y, atMs } = lastTap();
  const isNear = Math.hypot(tap.clientX - x, tap.clientY - y) <= MAX_DISTANCE_PX;
  if (!isNear || performance.now() - atMs > MAX_PAUSE_MS) return;

  tap.stopPropagation();
  recordTap(tap);
}
