import { assert, expect, test } from 'vitest';
import { parseRule } from '#scenario/conditions/rule.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';

test.each([
  ['vote', 'votedFor == none && term > 0', 'term'],
  ['vote', 'currentTerm <= lastLogTerm', 'currentTerm'],
  ['accept', 'args.term > 0', 'args.term'],
] as const)('the %s rule `%s` is told that the terms have been compared', (rule, source, name) => {
  const parsed = parseRule(rule, source);
  assert(!parsed.ok);
  expect(describeQueryError(parsed.error, en)).toBe(fillTemplate(en.queryTexts.termsCompared, { name }));
});

test('a misspelt term of a log is still corrected', () => {
  expect(parseRule('vote', 'lastLogTrem > 0')).toMatchObject({ error: { near: 'lastLogTerm' } });
});
