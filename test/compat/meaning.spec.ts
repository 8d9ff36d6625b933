import { expect, test } from '@playwright/test';
import { CURRENT, readRecords } from './releases.ts';
import { COMPARISONS, observeValues, type ResultRecord, runStrictly, withoutCorrectedPoints } from './results.ts';

/** The same input gives the same JSON values as in a release, and passes `--strict` if it did there. */

const RECORDS = readRecords<ResultRecord>('results');

for (const comparison of COMPARISONS) {
  test(`${comparison.line} --json has the values of the releases`, () => {
    const released = RECORDS.filter((record) => record.kind === 'values').filter(
      ({ line }) => line === comparison.line,
    );
    expect(released).not.toEqual([]);

    const current = withoutCorrectedPoints(observeValues(CURRENT, comparison), comparison);
    for (const { release, values } of released)
      expect.soft(current, release).toMatchObject(withoutCorrectedPoints(values, comparison));
  });
}

test('what passes --strict in a release still does', () => {
  const accepted = RECORDS.filter((record) => record.kind === 'strict');
  expect(accepted.length).toBeGreaterThan(3);

  for (const { input } of accepted) {
    const { status, stderr } = runStrictly(CURRENT, input, test.info().outputPath());
    expect.soft(status, `${JSON.stringify(input)}: ${stderr}`).toBe(0);
  }
});
