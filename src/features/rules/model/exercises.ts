import { CUSTOM_RULES, type CustomRuleName, type RuleInputs } from '#engine/custom-rules/definitions.ts';
import { parseRule } from '#scenario/conditions/rule.ts';

/** The naive rule with which each exercise begins, easiest first. Each of them fails. */
export const NAIVE_RULES = {
  win: 'votes >= 2',
  vote: '(votedFor == none || votedFor == candidateId) && lastLogIndex >= myLastLogIndex',
  stepDown: 'term != currentTerm',
  accept: 'prevLogIndex <= myLastLogIndex',
  truncate: 'true',
  followerCommit: 'lastNewIndex',
  commit: 'copies > servers / 2',
} as const satisfies Record<CustomRuleName, string>;

export const EXERCISES = Object.keys(NAIVE_RULES) as readonly CustomRuleName[];

/** Returns the values by which Raft's rule settles a decision, which a wrong rule has overlooked or misjudged. */
export function listDecidingInputs(name: CustomRuleName, inputs: RuleInputs): string[] {
  const { raft } = CUSTOM_RULES[name];
  const rule = parseRule(name, raft);
  const { at, length } = rule.ok ? rule.value.findDecidingClause(inputs) : { at: 0, length: raft.length };
  return [...new Set(raft.slice(at, at + length).match(/[A-Za-z]+/g))].filter((word) => word in inputs);
}

/** Returns whether a rule uses none of the values by which Raft decides. Then a clause is missing, rather than wrong. */
export function isClauseMissing(name: CustomRuleName, source: string, inputs: RuleInputs): boolean {
  const words = new Set(
    source
      .toLowerCase()
      .replaceAll('_', '')
      .match(/[a-z]+/g),
  );
  return !listDecidingInputs(name, inputs).some((input) => words.has(input.toLowerCase()));
}
