/**
 * True in `npm run test:heavy`, which runs Vitest with `--mode full` on every test file that imports this module.
 * Sampled tests then use all their cases, and tests that are too slow for `npm test` run too.
 */
export const isFullSuite = process.env['FULL_SUITE'] === 'true';

/** Returns the number of cases for a test: `few` in `npm test`, `all` in `npm run test:heavy`. */
export function caseCount(few: number, all: number): number {
  return isFullSuite ? all : few;
}
