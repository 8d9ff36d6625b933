import type { FoundRun } from './moves.ts';

/**
 * The state of a search algorithm. Searches are nested and advance each other by a budget of events; `searchJob` turns
 * the outermost one into long work. It is deterministic: the same calls find the same run.
 */
export interface IncrementalSearch {
  /** Tries about this many more events. */
  advance(events: number): void;
  readonly progress: SearchProgress;
}

export interface SearchProgress {
  /** The number of events tried, and of distinct states reached. */
  readonly events: number;
  readonly states: number;
  /** The length of the longest run so far. In an exhaustive search, all shorter runs have been tried. */
  readonly depth: number;
  readonly foundRun: FoundRun | null;
  /** True if nothing is left to try within the search's bounds. */
  readonly isComplete: boolean;
  /** For an exhaustive search, the widest bounds that it has explored completely. */
  readonly all?: ExhaustiveSearchCoverage | null;
}

/** The bounds within which all runs were explored, and the number of distinct states reached. */
export interface ExhaustiveSearchCoverage {
  readonly servers: number;
  readonly elections: number;
  readonly commands: number;
  readonly restarts: number;
  /** The number of configuration changes. */
  readonly changes: number;
  /** Whether messages were delivered to receivers in a later term. */
  readonly lateMessages: boolean;
  readonly states: number;
}

/** Whether a search cannot improve on an already known run of this length. */
export function cannotFindShorterRun(
  { isComplete, all, depth }: Omit<SearchProgress, 'foundRun'>,
  length: number,
): boolean {
  return isComplete || (all !== undefined && depth >= length);
}
