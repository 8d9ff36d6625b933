/** The environment variables that steer the tests: see docs/contributing/contributing.md. */

const LEVELS = ['quick', 'ci', 'release'] as const;
type TestLevel = (typeof LEVELS)[number];

const requested = process.env['TEST_LEVEL'] ?? 'quick';
const currentRank = LEVELS.indexOf(requested as TestLevel);
if (currentRank < 0) throw new Error(`TEST_LEVEL: expected one of ${LEVELS.join(', ')}; found "${requested}"`);

/** The share of a random sample that CI takes. */
const CI_SHARE = 1 / 24;
/** The share of the rest that the release level adds. */
const RELEASE_SHARE = 1 / 4;

/** `SAMPLES=full` asks for the whole of every sample, which takes too long for a release. */
export const HAS_FULL_SAMPLES = process.env['SAMPLES'] === 'full';

/** Returns whether the tests run at this level or a more thorough one. */
export function atLevel(level: TestLevel): boolean {
  return currentRank >= LEVELS.indexOf(level);
}

function readInteger(name: string): number | undefined {
  const text = process.env[name];
  if (text === undefined) return undefined;
  if (!/^\d+$/.test(text)) throw new Error(`${name}: expected a whole number; found "${text}"`);
  return Number(text);
}

/** Returns the seed at which a random sample starts. SEED overrides it. */
export function firstSeed(usual = 1): number {
  return readInteger('SEED') ?? usual;
}

/** Returns the size of a random sample, given its quick and its full size. SAMPLES overrides it. */
export function sampleSize(quick: number, full: number, ci = Math.ceil(full * CI_SHARE)): number {
  if (HAS_FULL_SAMPLES) return full;
  const override = readInteger('SAMPLES');
  if (override !== undefined) return override;

  const ciSize = Math.max(quick, ci);
  if (atLevel('release')) return ciSize + Math.ceil((full - ciSize) * RELEASE_SHARE);
  return atLevel('ci') ? ciSize : quick;
}

/** Returns the `pinned` seeds, which are known to trigger the behaviour, and up to `count` consecutive ones. */
export function sampleSeeds(pinned: readonly number[], count: number): readonly number[] {
  const sample = Array.from({ length: sampleSize(0, count) }, (_, index) => firstSeed() + index);
  return [...new Set([...pinned, ...sample])];
}

/** Returns all cases from the level `allFrom` upwards, and every `stride`th case below it. */
export function sampleCases<Case>(cases: readonly Case[], stride: number, allFrom: TestLevel = 'ci'): readonly Case[] {
  return atLevel(allFrom) ? cases : cases.filter((_, index) => index % stride === 0);
}

/** For cases that mostly repeat each other: returns every `stride`th one from `offset`, or all with `SAMPLES=full`. */
export function thinCases<Case>(cases: readonly Case[], stride: number, offset = 0): readonly Case[] {
  return HAS_FULL_SAMPLES ? cases : cases.filter((_, index) => index % stride === offset % stride);
}
