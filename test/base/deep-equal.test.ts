import { expect, test } from 'vitest';
import { isDeepEqual } from '#base/deep-equal.ts';

test.each([
  [{ marks: [{ x: 1, y: null }] }, { marks: [{ y: null, x: 1 }] }, true],
  [{ marks: [{ x: 1 }] }, { marks: [{ x: 2 }] }, false],
  [{ x: undefined }, { y: 1 }, false],
  [[1], [1, 2], false],
  [[], {}, false],
  [null, {}, false],
])('%j and %j: %s', (a, b, expected) => {
  expect([isDeepEqual(a, b), isDeepEqual(b, a)]).toEqual([expected, expected]);
});
