import { expect, test } from 'vitest';
import { findRuleDifference } from '#features/find-run/model/rule-difference.ts';

test.each([
  [
    'commit',
    'copies * 2 > servers && entryTerm + 1 >= currentTerm',
    { servers: 3, copies: 2, entryTerm: 1, currentTerm: 2 },
  ],
  ['win', 'votes >= 2', { servers: 5, votes: 2 }],
  ['win', 'votes * 2 >= servers', { servers: 4, votes: 2 }],
  ['win', 'votes > servers / 2 && servers > 1', { servers: 1, votes: 1 }],
] as const)(
  'the %s rule `%s` is shown to differ in the most usual cluster in which it does',
  (rule, source, inputs) => {
    expect(findRuleDifference(rule, source)?.inputs).toMatchObject(inputs);
  },
);
