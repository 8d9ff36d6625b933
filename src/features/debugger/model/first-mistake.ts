import { findBrokenRulesAffectingStep } from '#analysis/broken-rules/broken-rule-effects.ts';
import { replayInputs } from '#languages/code/model/paths/replay.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Several times the longest way to a demonstration's mistake. A timeout that is ignored comes after the script's end. */
const MAX_STEPS = 500;

/**
 * Returns the first step in which a server handles an input differently from Raft, or null. A crash is no input, so
 * what a server forgets shows at its restart.
 */
export function findFirstMistake(timeline: Timeline): number | null {
  timeline.extendTo({ steps: MAX_STEPS });

  for (const [step] of replayInputs(timeline, 1, MAX_STEPS)) {
    if (findBrokenRulesAffectingStep(timeline, step).length > 0) return step;
  }
  return null;
}
