import { getPrimaryRuleSource, type RuleName } from '#raft/rules/catalog.ts';
import { ruleTitle } from './rules.ts';

export { getPrimaryRuleSource as ruleSource };

/** Formats a rule's title and source, such as `Election rule, §5.2`. */
export function ruleAndSource(rule: RuleName): string {
  const title = ruleTitle(rule);
  return `${title.charAt(0).toUpperCase()}${title.slice(1)}, ${getPrimaryRuleSource(rule)}`;
}
