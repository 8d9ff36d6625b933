import { findDeviationLine } from '#languages/code/model/paths/deviation-line.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';
import type { ObservedDeviation } from './observations.ts';

interface LocatedDeviation extends Pick<ObservedDeviation, 'kind' | 'step' | 'server'> {
  /** Null if the code has no handler for the event. */
  readonly line: number | null;
}

/** Replays a deviation's run to find its line in the code. */
export function locateDeviation(deviation: ObservedDeviation): LocatedDeviation {
  const { kind, step, server, scenario } = deviation;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  return { kind, step, server, line: findDeviationLine(timeline, deviation)?.origin?.firstRow ?? null };
}
