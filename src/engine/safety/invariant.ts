import type { ServerId } from '../../raft/configuration.ts';
import type { ClusterEnvelope, ClusterHost, FinishedOperation } from '../cluster/types.ts';
import type { ServerChange } from './change.ts';
import type { MonitorFacts } from './facts/facts.ts';

/** Why a client may read an old value: by such a read, or because a lease rests on what the settings do not give. */
export type StaleReadExcuse = 'localRead' | 'leaseWithoutStickiness' | 'leaseByWrongClocks';

/** What shows that an invariant is broken. */
export interface Counterexample {
  /** Those involved; the one that the step happened to comes first. */
  readonly servers: readonly ServerId[];
  /** The values compared, by name. */
  readonly values: { readonly [name: string]: number | string | boolean | null };
  /** The log index concerned, where there is one. */
  readonly index?: number;
  /** The term concerned, where there is one. */
  readonly term?: number;
  /** The settings allow it, so nothing is broken. */
  readonly allowedBy?: StaleReadExcuse;
}

/** Takes what an invariant found. An example with the same `key` is reported only once in a run. */
export type ViolationReporter = (example: Counterexample, key: string) => void;

/** An answer that a client has just got. */
export interface ClientAnswer {
  readonly client: number;
  readonly finished: FinishedOperation;
  /** All hosts, as they are now. */
  readonly hosts: readonly ClusterHost[];
}

/** A rule that must be true at all times, and how it is checked. */
export interface Invariant {
  /** Its name in a sentence. */
  readonly title: string;
  /** What must be true, in one sentence. */
  readonly statement: string;
  /** Looks at what a step did to one server. Its cost must follow what the step changed, never the size of a log. */
  readonly check?: (change: ServerChange, facts: MonitorFacts, report: ViolationReporter) => void;
  /** Looks at a message that a server has just sent. */
  readonly checkSent?: (
    envelope: ClusterEnvelope,
    sender: ClusterHost,
    facts: MonitorFacts,
    report: ViolationReporter,
  ) => void;
  /** Looks at an answer that a client has just got. */
  readonly checkAnswer?: (answer: ClientAnswer, facts: MonitorFacts, report: ViolationReporter) => void;
  /** Whether the state that a run begins with is taken for granted. */
  readonly trustsFirstState?: true;
}

/** By name, which also stands in questions: `broken(electionSafety)`. */
export interface InvariantTable {
  readonly [name: string]: Invariant;
}
