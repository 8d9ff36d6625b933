import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { INVARIANTS, type InvariantName } from '#engine/safety/invariants.ts';
import { parseClaim } from '#scenario/conditions/compile.ts';
import { claimToSearchGoal, type SearchGoal } from '#scenario/conditions/goal.ts';
import { findWordIgnoringCase } from '#scenario/links/handwritten-link.ts';
import type { Scenario } from '#scenario/types.ts';
import { TWO_LEADERS_PROPERTY } from '../describe/search.ts';

const GOAL_BY_NAME: { readonly [name: string]: SearchGoal } = {
  '': { kind: 'anyRule' },
  any: { kind: 'anyRule' },
  'two-leaders': { kind: 'sometimes', source: TWO_LEADERS_PROPERTY },
  'lost-entry': { kind: 'rule', rule: 'committedStays' },
};

/** Parses the `find=` parameter: a predefined name, an invariant to violate, or a condition to satisfy. */
export function parseLinkGoal(find: string, servers: number): SearchGoal | null {
  const name = findWordIgnoringCase(find, Object.keys(GOAL_BY_NAME));
  if (name !== undefined) return GOAL_BY_NAME[name] ?? null;
  const rule = findWordIgnoringCase(find, Object.keys(INVARIANTS) as InvariantName[]);
  if (rule !== undefined) return { kind: 'rule', rule };
  const parsed = parseClaim(/^(always|sometimes)\b/.test(find) ? find : `sometimes ${find}`, servers);
  return 'query' in parsed ? claimToSearchGoal(parsed.query) : null;
}

/** Returns the rule for which the search picks a suitable cluster, if a link names only that broken rule. */
export function getLoneBrokenRule(
  { broken = [] }: Scenario,
  hasCluster: boolean,
  aim: SearchGoal,
): BrokenRuleName | null {
  return broken.length === 1 && !hasCluster && aim.kind === 'anyRule' ? (broken[0] ?? null) : null;
}
