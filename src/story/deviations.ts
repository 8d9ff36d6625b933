import { createPort } from '#base/lazy-module.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { Deviation } from './deviation-kinds.ts';

/** The steps of a run in which edited code does not do what Raft does. */
export interface Departures {
  readonly count: number;
  readonly firstStep: number | null;
  /** The last step that was checked, if the run is longer than that. */
  readonly uncheckedAfter: number | null;
}

/** Tells what edited code does against the paper. */
export interface DeviationNotes {
  /** Returns the deviation that the story tells at a step, if any. */
  find(timeline: Timeline, step: number): Deviation | null;
  /** Returns null if every step up to `lastStep` is as in Raft. */
  countDepartures(timeline: Timeline, lastStep: number): Departures | null;
  describe(deviation: Deviation, name: (address: Address) => string): string;
}

/** Stories and headlines have no such notes until this has loaded. */
export const deviationNotesPort = createPort<DeviationNotes>('notes on edited code');
