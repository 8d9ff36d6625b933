/**
 * True if EVERY_WAY is set, as before a release.
 * Tests then take whole random samples, every input method and every release, where CI takes a selection.
 */
export const isEveryWay = process.env['EVERY_WAY'] !== undefined;

/** The details of a browser test that runs only before a release: playwright.config.ts leaves out this tag. */
export const RELEASE_ONLY = { tag: '@release' };

/** Returns every `stride`th case, or all cases before a release. */
export function selectCases<Case>(cases: readonly Case[], stride: number): readonly Case[] {
  return isEveryWay ? cases : cases.filter((_, index) => index % stride === 0);
}
