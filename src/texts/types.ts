import type { Address } from '../engine/simulation/types.ts';
import type { RuleId } from '../raft/rules.ts';

/** Returns the display name of a server, client or process. */
export interface HostNamer {
  (address: Address): string;
  /** True if the hosts run a lesson protocol, and so have none of Raft's roles, disks or timers. */
  readonly isLesson?: boolean;
}

/** A localized explanation of how a rule decided. */
export interface DecisionExplanation {
  readonly rule: RuleId;
  readonly why: string;
}

/** The localized description of an event. */
export interface EventText {
  /** A short title without a full stop, such as `S5 grants its vote to S3`. */
  readonly title: string;
  /** One or two self-contained sentences. */
  readonly sentence: string;
  readonly ruling: DecisionExplanation | null;
}
