import { listDifferencesAtStart } from '#story/raft-twin.ts';
import { findStoryStep } from '#story/rows.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Returns the first step that edited code ends differently than Raft would, or null if there is none by `lastStep`. */
export function findFirstDifference(timeline: Timeline, lastStep: number): number | null {
  if (listDifferencesAtStart(timeline).length > 0) return 0;

  timeline.extendTo({ steps: lastStep });
  for (let step = 1; step <= lastStep; step++) {
    if (findStoryStep(timeline, step)?.isDeviation === true) return step;
  }
  return null;
}
