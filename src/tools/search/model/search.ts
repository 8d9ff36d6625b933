import type { FoundRun } from './moves.ts';

/**
 * A search in progress. It does a little at a time, so that whoever runs it can show how far it is, pause it and stop it.
 * Pure: the same calls find the same run.
 */
export interface IncrementalSearch {
  /** Tries about so many more events. */
  advance(events: number): void;
  readonly progress: SearchProgress;
}

export interface SearchProgress {
  /** How many events were tried, and how many different states they led to. */
  readonly events: number;
  readonly states: number;
  /** How many events the longest run had, or those that every run shorter than this was tried with. */
  readonly depth: number;
  readonly foundRun: FoundRun | null;
  /** Nothing is left to try within the bounds of the search. */
  readonly isComplete: boolean;
  /** The widest bounds within which every run was tried, for a search that tries all. */
  readonly all?: ExhaustiveSearchCoverage | null;
  /** By step of a run, for the question when its end was decided. */
  readonly chances?: readonly StepRolloutCounts[];
}

/** How many of the random futures after a step had what was looked for. */
export interface StepRolloutCounts {
  readonly step: number;
  readonly futures: number;
  readonly hits: number;
}

/** What may happen in all the runs that were tried, and to how many different states they led. */
export interface ExhaustiveSearchCoverage {
  readonly servers: number;
  readonly elections: number;
  readonly commands: number;
  readonly restarts: number;
  /** Of the configuration. */
  readonly changes: number;
  /** Whether messages may arrive when their receiver is in a later term. */
  readonly lateMessages: boolean;
  readonly states: number;
}

/** Whether a search will find nothing shorter than a run of so many events, which it or another one has found. */
export function cannotFindShorterRun(
  { isComplete, all, depth }: Omit<SearchProgress, 'foundRun'>,
  length: number,
): boolean {
  return isComplete || (all !== undefined && depth >= length);
}
