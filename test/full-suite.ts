import { test } from 'vitest';
import { isEveryWay } from './every-way.ts';

/** True in `npm run test:heavy`, which runs Vitest with `--mode full`. */
export const isFullSuite = process.env['FULL_SUITE'] === 'true';

/** The share of a random sample that the heavy run takes, unless EVERY_WAY is set. */
const HEAVY_SHARE = 1 / 12;

type SlowTest = Pick<typeof test, 'each'> & ((name: string, body: () => unknown, timeoutMs?: number) => void);

const ignore = (): void => undefined;

const uncollected: SlowTest = Object.assign(() => undefined, { each: () => ignore });

/** Declares a test that is too slow for `npm test`. Only `npm run test:heavy` collects it. */
export const heavyTest: SlowTest = isFullSuite ? test : uncollected;

/** Declares a long proof or statistical comparison, which is collected only before a release. */
export const releaseTest: SlowTest = isEveryWay ? heavyTest : uncollected;

/** Returns the size of a sample: `few` in `npm test`, `all` before a release, and a share of `all` in CI. */
export function caseCount(few: number, all: number): number {
  if (!isFullSuite) return few;
  return isEveryWay ? all : Math.max(few, Math.ceil(all * HEAVY_SHARE));
}

/** Returns every `stride`th case in `npm test`, and all cases in `npm run test:heavy`. */
export function sampleCases<Case>(cases: readonly Case[], stride: number): readonly Case[] {
  return isFullSuite ? cases : cases.filter((_, index) => index % stride === 0);
}

/** Returns the `pinned` seeds, which are known to trigger the behaviour. The heavy run samples the seeds 1 to `count`. */
export function testSeeds(pinned: readonly number[], count: number): readonly number[] {
  const sample = Array.from({ length: caseCount(0, count) }, (_, index) => index + 1);
  return [...new Set([...pinned, ...sample])];
}
