/**
 * True if EVERY_WAY is set, as before a release.
 * Tests then take whole random samples, every input method and every release, where CI takes a selection.
 */
export const isEveryWay = process.env['EVERY_WAY'] !== undefined;
