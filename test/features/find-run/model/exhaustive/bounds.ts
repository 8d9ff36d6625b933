import type { ExhaustiveSearchBounds } from '#features/find-run/model/exhaustive/exhaustive.ts';

/** Search bounds that allow one election and nothing else. */
export const SINGLE_ELECTION_BOUNDS: ExhaustiveSearchBounds = {
  elections: 1,
  commands: 0,
  restarts: 0,
  heartbeats: 0,
  changes: [],
  changesInARun: 0,
  lateMessages: false,
};
