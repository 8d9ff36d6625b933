/**
 * The listing in which a vote replaces a refusal, as replacements for rows of listings 1 and 2. Published links depend
 * on every character, so it must never change.
 */
export const LISTING_3_ROWS: ReadonlyMap<string, string> = new Map([
  ['  if voter in answered:', '  if voter in votes or (voter in answered and not voteGranted):'],
  ['  if voter in answered: @+p', '  if voter in votes or (voter in answered and not voteGranted): @+p'],
]);
