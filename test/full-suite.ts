/**
 * True in `npm run test:all`, which sets WHOLE. Randomized tests and tests with very many cases then run all of them
 * instead of a sample.
 */
export const isFullSuite = process.env['WHOLE'] !== undefined;

/** Returns the number of cases for a test: `few` in `npm test`, `all` in `npm run test:all`. */
export function caseCount(few: number, all: number): number {
  return isFullSuite ? all : few;
}
