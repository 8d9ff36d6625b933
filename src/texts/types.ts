import type { Address } from '../engine/simulation/types.ts';
import type { ComparisonRole } from '../raft/rules/explain.ts';
import type { RuleId } from '../raft/rules.ts';

/** What the page calls a server, client or process. */
export interface HostNamer {
  (address: Address): string;
  /** The servers run a small protocol: they have no roles, disks or timers of Raft. */
  readonly isLesson?: boolean;
}

/** One line of the table of what a rule compared: the comparison, its two values, and whether it is true. */
export interface RuleComparisonRow {
  readonly name: string;
  readonly theirs: string | number;
  readonly own: string | number;
  readonly verdict: string;
  readonly weight: ComparisonRole;
}

/** How a rule decided, in words. */
export interface DecisionExplanation {
  readonly rule: RuleId;
  readonly why: string;
  /** What the two columns of values are. */
  readonly theirs: string;
  readonly own: string;
  readonly rows: readonly RuleComparisonRow[];
  /** Which rule was broken on purpose, when the decision is not what the rule says. */
  readonly broken: string | null;
}

/** An event in words. */
export interface EventText {
  /** Short, without a full stop: `S5 grants its vote to S3`. */
  readonly title: string;
  /** One or two sentences that can stand alone. */
  readonly sentence: string;
  readonly ruling: DecisionExplanation | null;
}
