import type { ServerId } from '#raft/configuration.ts';
import type { ClusterEnvelope, ClusterHost, FinishedOperation } from '../cluster/types.ts';
import type { ServerChange } from './change.ts';
import type { MonitorFacts } from './facts/facts.ts';
import type { LeaseExcuse } from './facts/leases.ts';

/** Why a stale read is permitted: it was a local read, or the scenario broke an assumption of leases. */
export type StaleReadExcuse = 'localRead' | LeaseExcuse;

/** The further ways in which the invariants with several clauses can fail. */
export type InvariantClause =
  | 'formerLeader'
  | 'termDecreased'
  | 'termLostWithDisk'
  | 'voteForgotten'
  | 'voteNotOnDisk'
  | 'voteOfOlderTerm'
  | 'commitPastLog'
  | 'appliedPastCommit'
  | 'snapshotPastApplied'
  | 'entryOfFutureTerm'
  | 'logHasGap'
  | 'nextIndexOutOfRange'
  | 'snapshotTermDiffers'
  | 'snapshotsDiffer'
  | 'otherConfiguration'
  | 'snapshotConfiguration'
  | 'severalVotersChanged'
  | 'jointMismatch';

/** The evidence that an invariant is violated. */
export interface Counterexample {
  /** The servers involved. The one that took the step comes first. */
  readonly servers: readonly ServerId[];
  /** The clause that has failed, unless it is the main one of the invariant. It is not published. */
  readonly clause?: InvariantClause | undefined;
  /** The values compared, by name. */
  readonly values: { readonly [name: string]: number | string | boolean | null };
  /** The log index concerned, where there is one. */
  readonly index?: number;
  /** The term concerned, where there is one. */
  readonly term?: number;
  /** The step at which a client got the earlier answer that this one contradicts. */
  readonly otherStep?: number;
  /** Set if the settings permit this behaviour, so that it is not a violation. */
  readonly allowedBy?: StaleReadExcuse;
  /** Set if the log order refutes an answer, and the search for another order was cut short. */
  readonly isSearchIncomplete?: true;
}

/** Receives a counterexample from an invariant check. Each `key` is reported only once per run. */
export type ViolationReporter = (example: Counterexample, key: string) => void;

/** A response that a client has just received. */
export interface ClientAnswer {
  readonly client: number;
  /** The server that has answered. After a retry, it need not be the one that the client asked last. */
  readonly server: number;
  readonly finished: FinishedOperation;
  /** All hosts in their current state. */
  readonly hosts: readonly ClusterHost[];
}

/** A safety property that must hold at all times, and its checks. */
export interface Invariant {
  /** The display name, for use in sentences. */
  readonly title: string;
  /** What must be true, in one sentence. */
  readonly statement: string;
  /**
   * Checks the effect of a step on one server. Its cost must be proportional to what changed, never to the size of a
   * log.
   */
  readonly check?: (change: ServerChange, facts: MonitorFacts, report: ViolationReporter) => void;
  /** Checks a message that a server has just sent. */
  readonly checkSent?: (
    envelope: ClusterEnvelope,
    sender: ClusterHost,
    facts: MonitorFacts,
    report: ViolationReporter,
  ) => void;
  /** Checks a response that a client has just received. */
  readonly checkAnswer?: (answer: ClientAnswer, facts: MonitorFacts, report: ViolationReporter) => void;
  /** If set, the initial state of a run is not checked. */
  readonly trustsFirstState?: true;
}

/** Invariants keyed by name. Queries use the same names: `broken(electionSafety)`. */
export interface InvariantTable {
  readonly [name: string]: Invariant;
}
