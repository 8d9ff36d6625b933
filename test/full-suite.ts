/**
 * Tests that draw at random, or go through very many cases, take a sample in `npm test` and everything in
 * `npm run test:all`, which sets WHOLE.
 */
export const isFullSuite = process.env['WHOLE'] !== undefined;

/** How many cases a test takes: few in `npm test`, all in `npm run test:all`. */
export function caseCount(few: number, all: number): number {
  return isFullSuite ? all : few;
}
