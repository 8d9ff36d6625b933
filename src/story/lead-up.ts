import type { Timeline } from '#timeline/timeline.ts';
import { getImportance, Importance } from './facts/importance.ts';
import { listRowFacts } from './facts/row-facts.ts';
import type { StoryFact } from './facts/types.ts';
import { listStoryRows } from './rows.ts';

/** Facts before this many steps are not considered. */
const MAX_STEPS_BACK = 2_000;

/** Returns the facts after one step and up to another that could be a headline or violate a rule, in the story's order. */
export function listLeadUpFacts(timeline: Timeline, afterStep: number, lastStep: number): readonly StoryFact[] {
  const firstStep = Math.max(afterStep + 1, lastStep - MAX_STEPS_BACK);
  return listStoryRows(timeline, firstStep, lastStep)
    .flatMap((row) => listRowFacts(row, timeline))
    .filter((fact) => fact.steps[0].step >= firstStep)
    .filter((fact) => getImportance(fact) > Importance.detail || fact.steps[0].violations.length > 0);
}
