import { allServerRules, appendEntriesRules, electionRules, leaderRules, requestVoteRules } from './rules/basic.ts';
import {
  contactRules,
  diskRules,
  membershipRules,
  pipeliningRules,
  readRules,
  sessionRules,
  snapshotRules,
  transferRules,
} from './rules/extensions.ts';

/**
 * The rules that decide something, each written once, in `rules/`. A rule is a pure function of the values that it
 * compares. Where it consists of several comparisons, each of them has a name:
 *
 *     voteRule: allOf({ requestIsOfCurrentTerm, voteIsFree, logIsUpToDate })
 *
 * - The engine decides with `decideBy(turn, 'voteRule', values)` (turn.ts).
 * - An explanation calls `explainComparisons(decision)` (rules/explain.ts): every comparison with its two values, and whether
 *   it decided, was passed, or was never made.
 * - Whoever asks about one comparison alone imports it: `voteIsFree(values)`.
 *
 * A trace event carries the name of the rule with the values, so that anybody can evaluate the decision again.
 * What each rule says in one sentence, and where that is written, stands in the catalogs.
 */
export const rules = {
  ...allServerRules,
  ...requestVoteRules,
  ...appendEntriesRules,
  ...electionRules,
  ...leaderRules,

  ...contactRules,
  ...diskRules,
  ...pipeliningRules,
  ...snapshotRules,
  ...membershipRules,
  ...transferRules,
  ...sessionRules,
  ...readRules,
};

export type RuleId = keyof typeof rules;
export type RuleValue = number | string | boolean | null;

/** The values that a rule compares. */
export type RuleValues<R extends RuleId> = Parameters<(typeof rules)[R]>[0];

interface DecisionByRule<R extends RuleId> {
  readonly rule: R;
  readonly values: RuleValues<R>;
  readonly outcome: boolean;
  /** The broken rule that replaced the decision: the outcome is then not what the rule says, and the run is not Raft. */
  readonly brokenBy?: string;
}

/**
 * A decision as recorded in the trace: the rule, the values that it compared, and the outcome. It is a union over the
 * rules `R`, so checking `rule` narrows `values`.
 */
export type Decision<R extends RuleId = RuleId> = { [Rule in R]: DecisionByRule<Rule> }[R];

/** A decision's values for code that treats all rules alike, such as serialization. */
export function getValuesByName({ values }: Pick<Decision, 'values'>): Readonly<Record<string, RuleValue>> {
  return values as Readonly<Record<string, RuleValue>>;
}

/** Applies a rule to values and returns the decision, including the compared values. */
export function decide<R extends RuleId>(rule: R, values: RuleValues<R>): Decision<R> {
  return { rule, values, outcome: evaluate(rule, values) };
}

/** Evaluates a rule by name, for callers that have a decision from a trace. */
export function evaluate<R extends RuleId>(rule: R, values: RuleValues<R>): boolean {
  return (rules[rule] as (values: RuleValues<R>) => boolean)(values);
}
