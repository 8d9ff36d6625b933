import type { Deviation } from '#analysis/deviations/kinds.ts';
import type { Scenario } from '#scenario/types.ts';

/** A forbidden step, with a run that has it. */
export interface ObservedDeviation extends Deviation {
  readonly scenario: Scenario;
}

/** What the runs so far have shown besides harm. Plain data, so that a worker can go on with it. */
export interface Observations {
  /** The first forbidden step of each kind. */
  readonly deviations: ObservedDeviation[];
}

export function createObservations(): Observations {
  return { deviations: [] };
}

export function recordDeviation({ deviations }: Observations, deviation: Deviation, scenario: Scenario): void {
  const isNewKind = deviation.isForbidden && !deviations.some(({ kind }) => kind === deviation.kind);
  if (isNewKind) deviations.push({ ...deviation, scenario });
}
