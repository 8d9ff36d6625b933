import type { RuleId } from '#raft/rules.ts';
import { en } from '#texts/en/index.ts';

/** Returns the English label of a rule's answer, such as "Grant the vote." */
export function getOutcomeLabel(rule: RuleId, answer: 'yes' | 'no'): string {
  return en.workbench.outcomes[rule][answer === 'yes' ? 0 : 1];
}
