import { getPrimaryRuleSource, type RuleName } from '#raft/rules/catalog.ts';
import { ruleTitle } from './rules.ts';

export function ruleSource(rule: RuleName): string {
  return getPrimaryRuleSource(rule)
    .replace('dissertation', '博士论文')
    .replace('figure', '图')
    .replace(/chapter (\d+)/, '第 $1 章')
    .replace('appendix', '附录')
    .replace('errata of 2015', '2015 年勘误')
    .replace('errata', '勘误');
}

export function ruleAndSource(rule: RuleName): string {
  return `${ruleTitle(rule)}，${ruleSource(rule)}`;
}
