import { listDifferencesAtStart } from '#story/raft-twin.ts';
import { findStoryStep } from '#story/rows.ts';
import type { StoryStep } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** Returns the step at which a counterexample opens: as a rule, the first that the code ends differently than Raft would. */
export function findCauseStep(timeline: Timeline, harmStep: number): number {
  if (listDifferencesAtStart(timeline).length > 0) return 0;

  timeline.extendTo({ steps: harmStep });
  const first = findStep(timeline, 1, harmStep, ({ differsFromEngine }) => differsFromEngine);
  if (first?.difference?.kind !== 'unsaved') return first?.step ?? harmStep;

  // What is not saved gets lost only on a server that crashes afterwards.
  const crashesLater = ({ step, host }: StoryStep): boolean =>
    findStep(timeline, step, harmStep, (later) => later.host === host && later.after?.up === false) !== null;
  const lost = findStep(
    timeline,
    first.step,
    harmStep,
    (step) => step.difference?.kind === 'unsaved' && crashesLater(step),
  );
  return (lost ?? first).step;
}

function findStep(
  timeline: Timeline,
  from: number,
  to: number,
  matches: (step: StoryStep) => boolean,
): StoryStep | null {
  for (let number = from; number <= to; number++) {
    const step = findStoryStep(timeline, number);
    if (step !== undefined && matches(step)) return step;
  }
  return null;
}
