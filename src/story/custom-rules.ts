import { BROKEN_BY_CUSTOM_RULE, type CustomRuleName, type RuleInputs } from '#engine/custom-rules/definitions.ts';
import { parseRule, type RuleTest } from '#scenario/conditions/rule.ts';
import type { Scenario } from '#scenario/types.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import type { Timeline } from '#timeline/timeline.ts';

export type RuleSources = NonNullable<Scenario['rules']>;

/** A decision in which a custom rule differs from Raft's. */
export interface CustomDeviation {
  readonly name: CustomRuleName;
  readonly inputs: RuleInputs;
  readonly answer: RuleInputs[string];
  /** The parts of the custom rule that settle its answer. */
  readonly tests: readonly RuleTest[];
}

/** Returns the first decision of a step in which one of the run's custom rules differs from Raft's, or null. */
export function findCustomDeviation(timeline: Timeline, step: number, rules: RuleSources): CustomDeviation | null {
  const found = listDecisionsAt(timeline, step).find(({ decision }) => decision.brokenBy === BROKEN_BY_CUSTOM_RULE);
  const { name, inputs } = found?.custom ?? {};
  if (name === undefined || inputs === undefined) return null;
  const rule = parseRule(name, rules[name] ?? '');
  if (!rule.ok) return null;
  return { name, inputs, answer: rule.value.evaluate(inputs), tests: rule.value.listDecidingTests(inputs) };
}
