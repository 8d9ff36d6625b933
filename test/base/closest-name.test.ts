import { expect, test } from 'vitest';
import { findClosestName } from '#base/closest-name.ts';
import { parseQuery } from '#scenario/conditions/compile.ts';

test.each([
  ['ROLE', 'role'],
  ['curentTerm', 'currentTerm'],
  ['commit', 'commitIndex'],
  ['term', 'currentTerm'],
  ['dex', null],
])('the name closest to %s is %s', (written, meant) => {
  expect(findClosestName(written, ['role', 'currentTerm', 'commitIndex', 'lastLogTerm'])).toBe(meant);
});

test('a condition on S2.term is pointed to currentTerm', () => {
  expect(parseQuery('S2.term > 1', 3)).toMatchObject({ problem: { near: 'currentTerm' } });
});
