import { expect, it } from 'vitest';
import { findRuleByNameOrCode, getRuleCode, RULE_NAMES } from '#raft/rules/catalog.ts';

it('every rule has a code of its own', () => {
  expect(RULE_NAMES.map((rule) => findRuleByNameOrCode(getRuleCode(rule)))).toEqual(RULE_NAMES);
});
