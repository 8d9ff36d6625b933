import { expect, test } from 'vitest';
import { memoizeRecent } from '#base/memoize.ts';

test('memoizeRecent keeps the results that were used last, and drops the others', () => {
  const get = memoizeRecent(2, (_: object) => ({}));
  const [a, b, c] = [{}, {}, {}];
  const [resultOfA, resultOfB] = [get(a), get(b)];

  get(a);
  get(c);
  expect(get(a)).toBe(resultOfA);
  expect(get(b)).not.toBe(resultOfB);
});
