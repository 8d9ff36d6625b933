import { test } from 'vitest';

/** True in `npm run test:heavy`, which runs Vitest with `--mode full`. Sampled tests then use all their cases. */
export const isFullSuite = process.env['FULL_SUITE'] === 'true';

type HeavyTest = Pick<typeof test, 'each'> & ((name: string, body: () => unknown, timeoutMs?: number) => void);

const ignore = (): void => undefined;

/** Declares a test that is too slow for `npm test`. Only `npm run test:heavy` collects it. */
export const heavyTest: HeavyTest = isFullSuite ? test : Object.assign(() => undefined, { each: () => ignore });

/** Returns the number of cases for a test: `few` in `npm test`, `all` in `npm run test:heavy`. */
export function caseCount(few: number, all: number): number {
  return isFullSuite ? all : few;
}

/** Returns every `stride`th case in `npm test`, and all cases in `npm run test:heavy`. */
export function sampleCases<Case>(cases: readonly Case[], stride: number): readonly Case[] {
  return isFullSuite ? cases : cases.filter((_, index) => index % stride === 0);
}

/** Returns the `pinned` seeds, which are known to trigger the behaviour. The heavy run adds the seeds 1 to `count`. */
export function testSeeds(pinned: readonly number[], count: number): readonly number[] {
  const sample = Array.from({ length: caseCount(0, count) }, (_, index) => index + 1);
  return [...new Set([...pinned, ...sample])];
}
