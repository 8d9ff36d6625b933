import { expect, test } from 'vitest';
import { parseRule } from '#scenario/conditions/rule.ts';

test('a rule names the comparisons that settle its answer, with their values', () => {
  const rule = parseRule('win', 'not votes < 2 and (servers == 1 or Votes >= servers / 2)');
  expect(rule.ok && rule.value.listDecidingTests({ votes: 2, servers: 4 })).toEqual([
    { withValues: 'votes (2) < 2', isTie: false, fails: true },
    { withValues: 'Votes (2) >= servers (4) / 2', isTie: true, fails: false },
  ]);
});
