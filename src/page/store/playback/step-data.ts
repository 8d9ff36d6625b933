import { getLogicalClocks } from '#timeline/causality/causality.ts';
import { getHostEventTimes } from '#timeline/history/lane-times.ts';
import type { Timeline } from '#timeline/timeline.ts';

/**
 * Computes the per-step data that the views need. Call periodically during a long seek, because computing everything at
 * the end would block for too long.
 */
export function precomputeStepData(run: Timeline): void {
  getLogicalClocks(run).growTo(run.steps);
  getHostEventTimes(run);
}
