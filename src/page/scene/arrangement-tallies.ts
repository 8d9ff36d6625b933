import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { countTallyColumns } from '#picture/logs/tallies.ts';
import type { Scenario } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import type { Topic } from '#story/moment/subject.ts';
import type { SceneSurvey } from './survey-scene.ts';

/** The part of a scene during which its layout holds. */
interface SceneArrangement {
  /** The stop whose question is displayed, or -1. */
  readonly questionIndex: number;
  /** Whether the layout holds for the whole scene. */
  readonly hasOneArrangement: boolean;
}

/** Returns the most columns of seats that the table has at any stop of an arrangement. */
export function countArrangementTallyColumns(
  { run, stops, positions }: SceneSurvey,
  view: Scenario['view'],
  { questionIndex, hasOneArrangement }: SceneArrangement,
): number {
  const countAt = (step: number | undefined, outcomes: boolean, topic?: Topic): number => {
    if (step === undefined) return 0;
    const hidden = { ...NOTHING_HIDDEN, outcomes };
    // Read as in motion, because the trail is not needed.
    return countTallyColumns(
      deriveMomentView({ timeline: run, step, stops, hidden, topic, table: view, isMoving: true }).majorities,
    );
  };

  const arrangementEnd = positions[questionIndex]?.decided?.step ?? Infinity;
  const counts = stops.flatMap((stop, index) => {
    const { asked, decided } = positions[index] ?? {};
    if (hasOneArrangement ? stop.question !== undefined : index === questionIndex)
      return [countAt(asked?.step, true), countAt(decided?.step, false, { kind: 'answer', stop })];

    const step = asked?.step ?? Infinity;
    const isInArrangement = index > questionIndex && step < arrangementEnd;
    return isInArrangement && stop.question === undefined ? countAt(step, false, { kind: 'stop', stop }) : [];
  });
  return Math.max(0, ...counts);
}
