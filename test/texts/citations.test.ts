import { expect, it } from 'vitest';
import { RULE_NAMES } from '#raft/rules/catalog.ts';
import { en } from '#texts/en/index.ts';
import { ruleSource as chineseRuleSource } from '#texts/zh-Hans/rule-sources.ts';

/** The sections of the paper's extended version that describe the protocol. */
const PAPER_SECTION = /^§(?:5\.[1-6]|5\.4\.[1-3]|[678])$/;

it('a bare § is a section of the paper, and a bare figure does not occur', () => {
  const bare = RULE_NAMES.flatMap((rule) => en.ruleSource(rule).split(', ')).filter((one) => /^(§|figure)/.test(one));
  expect(bare.filter((one) => !PAPER_SECTION.test(one))).toEqual([]);
});

it('cites the paper where it has the rule, and else names the dissertation', () => {
  const cited = (['snapshotRule', 'olderTermEntries', 'preVoteRule', 'snapshotSizeRule'] as const).map(en.ruleSource);
  expect(cited).toEqual(['§7', '§5.4.2', 'dissertation §9.6', 'dissertation §5.1.2']);
  expect(chineseRuleSource('preVoteRule')).toBe('博士论文 §9.6');
});
