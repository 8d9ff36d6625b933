import type { ClusterHost, ClusterRun, TraceEvent } from '#engine/cluster/types.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { QueryScalar } from './values.ts';

export type ProtocolQueryFunction = 'order' | 'lamport' | 'vector' | 'remembers';

/**
 * The context in which a query is evaluated: the state right after a step and, for an event query, one of its events.
 */
export interface QueryScope {
  readonly nowUs: number;
  readonly step: number;
  readonly hosts: readonly ClusterHost[];
  /** The hosts before the step, for `changed`. Without them, nothing has changed. */
  readonly hostsBefore?: readonly ClusterHost[] | undefined;
  readonly event: TraceEvent | null;
  /** The invariants that this step violated. */
  readonly broken: readonly InvariantName[];
  /** Only set for scene queries, which can refer to the run's history (`parseSceneQuery`). */
  readonly run?: RunQueryScope;
  /** Only set for a custom rule, which sees these values and nothing else. */
  readonly inputs?: { readonly [name: string]: QueryScalar };
}

/** The functions over a run's history that are available when a scene's question is resolved. */
export interface RunQueryScope {
  /** Counts the events that satisfy a condition since the question was asked. */
  readonly times: (holds: (scope: QueryScope) => boolean) => number;
  /** Counts the events that satisfy a condition since the start of the run. */
  readonly timesInAll: (holds: (scope: QueryScope) => boolean) => number;
  /** Whether a server would win if it stood for election now. */
  readonly couldWin: (server: Address) => boolean;
  /** Returns the highest index of the server's log that no currently winnable election could overwrite. */
  readonly safeIndex: (server: Address) => number;
  /**
   * Answers a query about a small protocol: the order of two events (`c e` gives `before`, `after` or `concurrent`), the
   * logical clocks of an event (`c`), or a value of a process (`S5.election`).
   */
  readonly lesson: (what: ProtocolQueryFunction, about: string) => QueryScalar;
}

/** Returns the hosts as they were before a run's last step, which has changed at most one of them. */
export function getHostsBefore({ hosts, record: { before, after } }: ClusterRun): readonly ClusterHost[] {
  if (before === after) return hosts;
  return hosts.flatMap((host) => (host.address === after?.address ? (before ?? []) : host));
}
