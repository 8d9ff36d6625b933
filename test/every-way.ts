/**
 * True if EVERY_WAY is set, as before a release.
 * Browser tests then try every input method and release, not a selection.
 */
export const isEveryWay = process.env['EVERY_WAY'] !== undefined;
