import type { ClusterHost, TraceEvent } from '../../engine/cluster/types.ts';
import type { InvariantName } from '../../engine/safety/invariants.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { QueryScalar } from './values.ts';

export type LessonQueryFunction = 'order' | 'lamport' | 'vector' | 'remembers';

/** What a question is asked of: the state right after a step, and one of its events where the question is about events. */
export interface QueryScope {
  readonly nowUs: number;
  readonly step: number;
  readonly hosts: readonly ClusterHost[];
  readonly event: TraceEvent | null;
  /** The safety rules that this step was found to break. */
  readonly broken: readonly InvariantName[];
  /** Only where a question may be about more than a moment (`parseAboutRun`). */
  readonly run?: RunQueryScope;
}

/** What is known of a run where a question of a scene is resolved. */
export interface RunQueryScope {
  /** How many events since the question was asked meet a condition. */
  readonly times: (holds: (scope: QueryScope) => boolean) => number;
  /** The same since the run began. */
  readonly timesInAll: (holds: (scope: QueryScope) => boolean) => number;
  /** Whether a server would win if it stood for election now. */
  readonly couldWin: (server: Address) => boolean;
  /** Up to which index of its log no election that could be won now can undo anything. */
  readonly safeIndex: (server: Address) => number;
  /**
   * Of a lesson: how two of its events are ordered (`c e`: `before`, `after`, `concurrent`), the clocks of one (`c`), what a
   * process remembers (`S5.election`).
   */
  readonly lesson: (what: LessonQueryFunction, about: string) => QueryScalar;
}
