import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { replacedAt } from '#base/arrays.ts';
import { assert, at } from '#base/assert.ts';
import { fail, ok } from '#base/result.ts';
import { formatFixedMs, formatMs, msToUs, parseDurationMs, usToMs } from '#base/time.ts';

describe('time', () => {
  test('has no trailing zeros on the page', () => {
    expect([0, 10_000, 100_000, 38_250, 1].map(formatMs)).toEqual(['0', '10', '100', '38.25', '0.001']);
  });

  test('is milliseconds with at most three decimals externally, and integer microseconds internally', async () => {
    expect([0, 1, 150, 0.001, 1318.25, 1e9].map(msToUs)).toEqual([0, 1000, 150_000, 1, 1_318_250, 1e12]);
    expect([0.0001, 1.00005, Number.NaN, Number.POSITIVE_INFINITY, 1e300].map(msToUs)).toEqual([
      null,
      null,
      null,
      null,
      null,
    ]);
    await fc.assert(
      fc.property(fc.nat(1e12), (us) => {
        expect(msToUs(usToMs(us))).toBe(us);
        expect(msToUs(Number(formatFixedMs(us)))).toBe(us);
      }),
      { seed: 3, numRuns: 1000 },
    );
  });

  test('is parsed despite floating-point rounding errors', () => {
    const sum = 999_999.1 + 0.2;
    expect(sum).not.toBe(999_999.3);
    expect(msToUs(sum)).toBe(999_999_300);
  });

  test('is always formatted with three decimals', () => {
    expect([0, 1, 1000, 1_318_250, 60_000_000].map(formatFixedMs)).toEqual([
      '0.000',
      '0.001',
      '1.000',
      '1318.250',
      '60000.000',
    ]);
  });
});

describe('assertions', () => {
  test('throw with a message that names the failure', () => {
    expect(() => assert(true, 'never')).not.toThrow();
    expect(() => assert(false, 'a link for every pair')).toThrow('assertion failed: a link for every pair');
    expect(at(['a', 'b'], 1)).toBe('b');
    expect(() => at(['a'], 1)).toThrow('index 1 is outside of 0..0');
  });

  test('replacedAt does not mutate the array', () => {
    const before = [1, 2, 3];
    expect(replacedAt(before, 1, 9)).toEqual([1, 9, 3]);
    expect(before).toEqual([1, 2, 3]);
  });

  test('a result is a value or a reason', () => {
    expect(ok(1)).toEqual({ ok: true, value: 1 });
    expect(fail('why')).toEqual({ ok: false, error: 'why' });
  });
});

test.each([
  ['300ms', 300],
  ['1.1 s', 1100],
  ['.5SEC', 500],
  ['2min', 120_000],
  ['3 秒', 3000],
  ['0', 0],
  ['5', null],
  ['1,500ms', null],
  ['-1s', null],
  ['2 days', null],
])('parses the duration %s', (text, ms) => {
  expect(parseDurationMs(text)).toBe(ms);
});
